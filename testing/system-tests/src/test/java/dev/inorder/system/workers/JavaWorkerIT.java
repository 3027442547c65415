package dev.inorder.system.workers;

import dev.inorder.system.handlers.ContractWorker;
import dev.inorder.system.handlers.Handler;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class JavaWorkerIT extends WorkerContract {
  @Override
  List<Adapter> adapters() {
    return List.of(new Adapter("JDBC", Handler.java(ContractWorker.class), 143));
  }

  @Override
  boolean seesOtherConnections() {
    return false;
  }

  @Test
  void commandsShowTheRunningHandler(@TempDir Path folder) throws SQLException {
    assertThatCommandsShowTheRunningHandler(folder);
  }
}
