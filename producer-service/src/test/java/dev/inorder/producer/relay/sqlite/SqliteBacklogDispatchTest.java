package dev.inorder.producer.relay.sqlite;

import dev.inorder.fixtures.Engine;
import dev.inorder.producer.StoreFolder;
import dev.inorder.producer.relay.BacklogDispatchContract;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
class SqliteBacklogDispatchTest extends BacklogDispatchContract {
  SqliteBacklogDispatchTest(@TempDir Path folder) {
    super(StoreFolder.open(Engine.SQLITE, folder));
  }
}
