package dev.inorder.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.StopDeadline;
import dev.inorder.nodeapi.NodeHost;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class GuestStopTest {
  @Test
  void closeGivesUpAtTheDeadlineAndTheStopEndsWhileTheLockIsHeld() throws Exception {
    var url = PostgresServer.newDatabase("template1");
    Map<String, Object> file = Map.of("name", "orders", "database", url + "&socketTimeout=0");
    var host = new NodeHost(file, Optional.empty(), Optional.empty(), false, name -> false);
    var node = (GuestNode) new GuestSetup(host).start();
    node.applicationStarted();

    try (var lock = TableLock.block(url)) {
      assertThatThrownBy(() -> node.close(new StopDeadline(Duration.ofSeconds(1))))
          .isInstanceOf(StopDeadline.Missed.class)
          .hasMessageContaining("waiting for thread \"inorder stop\" (Node.close > ");

      await()
          .untilAsserted(() ->
              assertThat(Thread.getAllStackTraces().keySet())
                  .noneMatch(thread -> thread.getName().equals("inorder stop")));
    }
  }
}
