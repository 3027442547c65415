package dev.inorder.consumer.progress;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.Store;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.fixtures.Engine;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
class SqlChangesTest extends ChangesContract {
  private final SqlStores stores;

  SqlChangesTest(@TempDir Path folder) {
    this.stores = new SqlStores(Engine.SQLITE, folder);
  }

  @Override
  protected Store open(InstantSource clock, InboxLimits limits) {
    return stores.open(clock, limits);
  }
}
