package dev.inorder.system.workers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.handlers.ContractWorker;
import dev.inorder.system.handlers.Handler;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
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
    startAndHoldAtSeq5(adapters().getFirst());
    var script =
        """
        "$CHECKOUT/inorder" subscriptions show %1$s --consumer %2$s
        "$CHECKOUT/inorder" explain %1$sA --consumer %2$s --producer %3$s
        """
            .formatted(name, consumer.url(), node.app.producer().url());

    assertThat(Packages.run(folder, script, Map.of()))
        .containsPattern("(?i)running flow.*\\n%sA +\\d +1 +app".formatted(name))
        .containsPattern("A worker is handling seq \\d now, on attempt 1");
  }
}
