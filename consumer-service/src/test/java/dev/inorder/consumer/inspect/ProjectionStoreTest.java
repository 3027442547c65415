package dev.inorder.consumer.inspect;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.Store;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.fixtures.Engine;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ProjectionStoreTest extends ProjectionsContract {
  private final SqlStores stores;

  ProjectionStoreTest(Engine engine, @TempDir Path folder) {
    this.stores = new SqlStores(engine, folder);
  }

  @Override
  protected Store open(InstantSource clock, InboxLimits limits) {
    return stores.open(clock, limits);
  }
}
