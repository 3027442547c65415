package dev.inorder.system.api;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import org.junit.jupiter.api.Tag;

@Tag("proof")
class SqliteUnhandledFlowsTest extends UnhandledFlowsContract {
  SqliteUnhandledFlowsTest() throws IOException {
    engine = Engine.SQLITE;
  }
}
