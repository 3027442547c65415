package dev.inorder.producer.store;

import dev.inorder.scratch.Engine;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class SqliteBacklogDispatchTest extends BacklogDispatchContract {
  SqliteBacklogDispatchTest(@TempDir Path folder) {
    super(StoreFolder.open(Engine.SQLITE, folder));
  }
}
