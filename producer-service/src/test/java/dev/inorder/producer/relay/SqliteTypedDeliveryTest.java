package dev.inorder.producer.relay;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class SqliteTypedDeliveryTest extends TypedDeliveryContract {
  SqliteTypedDeliveryTest(@TempDir Path folder) throws IOException {
    super(Engine.SQLITE, folder);
  }
}
