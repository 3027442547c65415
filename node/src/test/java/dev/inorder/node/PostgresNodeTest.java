package dev.inorder.node;

import static dev.inorder.fixtures.Takes.confirming;
import static dev.inorder.node.RunningNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.DatabaseUnusable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class PostgresNodeTest {
  private static final PostgresServer SERVER =
      PostgresServer.with("fsync=off", "shared_preload_libraries=pg_stat_statements");

  private static final String STATEMENTS =
      """
      SELECT coalesce(sum(calls), 0) FROM pg_stat_statements
      WHERE dbid = (SELECT oid FROM pg_database WHERE datname = 'orders')\
      """;

  private static final List<String> SAGA = List.of("orders", "payments", "shipping");

  @TempDir Path folder;
  private final List<RunningNode> nodes = new ArrayList<>();

  @AfterEach
  void closeNodes() {
    nodes.forEach(RunningNode::close);
  }

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  @Test
  void secondNodeInADatabaseIsRefusedUntilItHasItsOwnSchemas() throws Exception {
    SERVER.query("CREATE DATABASE shared");
    RunningNode.defineOrders(folder);
    var database = "\nports: 0\ndatabase: " + url("shared");
    var first = start("name: one" + database);

    assertThatThrownBy(() -> start("name: two" + database + "&currentSchema=two"))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContainingAll("the service one", "{ outbox: two_outbox, inbox: two_inbox }");
    assertThatThrownBy(() -> start("name: two" + database + "\nschemas: { outbox: two_outbox }"))
        .hasMessageContaining("the service one");

    var second =
        start("name: two" + database + "\nschemas: { outbox: two_outbox, inbox: two_inbox }");
    assertThat(List.of(first.place("A"), second.place("A"))).containsOnly(201);
    assertThat(json(start("name: one" + database).producer("/outbox")).path("items")).hasSize(1);
  }

  @Test
  void loginInTheDatabaseFileIsReadAgainButAnotherAddressIsNot() throws Exception {
    SERVER.query("CREATE ROLE rotating LOGIN");
    SERVER.query("CREATE DATABASE rotating OWNER rotating");
    SERVER.rotatePassword("rotating", "first");
    var url = "postgres://rotating:%s@127.0.0.1:" + SERVER.port() + "/rotating";
    var file = Files.writeString(folder.resolve("url"), url.formatted("first"));
    RunningNode.defineOrders(folder);
    var node = start("name: one\nports: 0\ndatabase_file: url");

    for (var text : List.of(url.formatted("second"), "", url.formatted("third") + "_elsewhere")) {
      Files.writeString(file, text);
      SERVER.rotatePassword("rotating", "second");

      await().until(() -> node.place(UUID.randomUUID().toString()) == 201);
    }
  }

  /** Each node reads both others, and has a webhook and a subscription for SQL workers. */
  @Test
  void sagaStaysWithinItsConnectionsAndIdleStatementsAndWakesUp() throws Exception {
    SERVER.query("CREATE EXTENSION pg_stat_statements");
    RunningNode.defineOrders(folder);
    var ports = SAGA.stream().map(ignored -> FreePort.find()).toList();
    for (var name : SAGA) {
      SERVER.query("CREATE DATABASE " + name);
      start(sagaFile(name, ports));
    }

    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      var placed =
          IntStream.range(0, 150)
              .mapToObj(i -> clients.submit(() -> nodes.get(i % 3).place("A" + i)))
              .toList();
      for (var status : placed) {
        assertThat(status.get()).isEqualTo(201);
      }
    }
    awaitTaken(100);
    // The pools keep idle connections for minutes, so this is their peak.
    assertThat(connections()).isBetween(6, 24);

    await().until(PostgresNodeTest::statementsPerSecond, rate -> rate <= 23);

    assertThat(nodes.getLast().place("B")).isEqualTo(201);
    awaitTaken(1);
  }

  private static String sagaFile(String name, List<Integer> ports) {
    var text =
        new StringBuilder(
            """
            name: %s
            database: %s
            ports: { producer: %d, consumer: 0, console: 0 }
            subscriptions:
              take: { from: beginning }
              hook:
                kinds: [order.shipped]
                webhook: { url: "http://127.0.0.1:%3$d/unused", secrets: [whsec_%4$s] }
            upstreams:
            """
                .formatted(name, url(name), ports.get(SAGA.indexOf(name)), "A".repeat(32)));
    SAGA.stream()
        .filter(other -> !other.equals(name))
        .map(other ->
            "  %s: { url: %d, from: beginning }\n".formatted(other, ports.get(SAGA.indexOf(other))))
        .forEach(text::append);
    return text.toString();
  }

  private static void awaitTaken(int events) {
    var take = "--command=" + confirming("SELECT event_id FROM inbox.take('take', 1000)");
    var database = "--dbname=" + url("orders").substring("jdbc:".length());
    List<String> taken = new ArrayList<>();
    await()
        .until(() -> {
          taken.addAll(SERVER.client("psql", database, "-qAtX", take).lines().toList());
          return taken.size() >= events;
        });
    assertThat(taken).hasSize(events).doesNotHaveDuplicates();
  }

  /** Over ten seconds, which holds a fetch of each reader. BEGIN and COMMIT count too. */
  private static double statementsPerSecond() throws InterruptedException {
    long start = System.nanoTime();
    long before = Long.parseLong(SERVER.query(STATEMENTS));
    Thread.sleep(Duration.ofSeconds(10));
    long after = Long.parseLong(SERVER.query(STATEMENTS));
    double rate = (after - before) * 1e9 / (System.nanoTime() - start);
    System.out.printf("statements/s: %.1f%n", rate);
    return rate;
  }

  private static int connections() {
    return Integer.parseInt(
        SERVER.query(
            "SELECT count(*) FROM pg_stat_activity WHERE datname IN ('orders', 'payments', 'shipping') AND backend_type = 'client backend'"));
  }

  private static String url(String database) {
    return SERVER.url().replace("/postgres?", "/" + database + "?");
  }

  private RunningNode start(String text) throws IOException {
    nodes.add(RunningNode.start(folder, text));
    return nodes.getLast();
  }
}
