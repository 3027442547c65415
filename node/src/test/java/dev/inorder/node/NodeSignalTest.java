package dev.inorder.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.HangTimeout;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** SIGTERM to a node in a process of its own. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class NodeSignalTest {
  private final PostgresServer server =
      PostgresServer.with("fsync=off", "shared_preload_libraries=pg_stat_statements");

  @TempDir Path folder;

  @SuppressWarnings("NullAway.Init")
  private Process node;

  @AfterEach
  void kill() {
    try (server) {
      node.destroyForcibly().onExit().join();
    }
  }

  @Test
  void jumpOfTheInboxSequenceCostsOneQueryAndTheNodeStopsCleanly() throws Exception {
    server.query("CREATE EXTENSION pg_stat_statements");
    start();
    append(1);
    await().until(() -> checks() > 0);
    int before = checks();

    server.query("SELECT setval('inbox_orders.inbox_position_seq', 1000000000000)");
    append(2);
    await().until(() -> checks() > before);

    assertThat(terminate()).as(log()).isZero();
    assertThat(checks()).isEqualTo(before + 1);
  }

  @Test
  void nodeWhoseDatabaseHangsNamesTheStepAndExitsAtTheDeadline() throws Exception {
    start();
    try (var lock = TableLock.block(server.url())) {
      server.signal("STOP");
      try {
        assertThat(terminate()).as(log()).isEqualTo(1);
      } finally {
        server.signal("CONT");
      }
    }

    assertThat(log())
        .contains("node did not stop within 15 s; it was waiting for thread \"main\" (Node.close");
  }

  private void start() throws IOException {
    RunningNode.defineOrders(folder);
    Files.writeString(
        folder.resolve("inorder.yaml"),
        """
        name: orders
        ports: { producer: 0, consumer: 0, console: 0 }
        database: "%s&socketTimeout=0"
        upstreams: { orders: { from: beginning } }
        """
            .formatted(server.url()));
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var classes = System.getProperty("java.class.path");
    node =
        new ProcessBuilder(
                java, "-XX:TieredStopAtLevel=1", "-cp", classes, NodeMain.class.getName())
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    await().until(() -> log().contains("is ready") || !node.isAlive());
    assertThat(log()).contains("is ready");
    await().until(() -> !server.query("SELECT to_regclass('inbox_orders.effect')").isEmpty());
  }

  private void append(int seq) {
    server.query("SELECT outbox.append('A', 'order.noted')");
    await().until(() -> server.query("SELECT count(*) FROM inbox_orders.effect").equals("" + seq));
  }

  /** How often it has looked for events that another replica left unapplied. */
  private int checks() {
    return Integer.parseInt(
        server.query(
            "SELECT coalesce(sum(calls), 0) FROM pg_stat_statements WHERE query ~ 'AS received WHERE'"));
  }

  private int terminate() throws InterruptedException {
    node.destroy();
    assertThat(node.waitFor(HangTimeout.VALUE.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return node.exitValue();
  }

  private String log() throws IOException {
    return Files.readString(folder.resolve("log"));
  }
}
