package dev.inorder.system.api;

import dev.inorder.scratch.Engine;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.scratch.PostgresServer#isInstalled")
class PostgresSecondSourceCommandsTest extends SecondSourceCommandsContract {
  PostgresSecondSourceCommandsTest() {
    engine = Engine.POSTGRES;
  }
}
