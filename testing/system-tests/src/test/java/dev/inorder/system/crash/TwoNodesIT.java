package dev.inorder.system.crash;

import static dev.inorder.system.StackTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.client.Outbox;
import dev.inorder.client.Worker;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.CodePaths;
import dev.inorder.system.StackTest;
import dev.inorder.system.handlers.Jdbc;
import dev.inorder.system.handlers.Receiver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The node payments reads the node orders, and both are killed while events are in flight. */
class TwoNodesIT {
  private static final int FLOWS = 5;
  private static final int EVENTS = 20;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<NodeProcess> nodes = new ArrayList<>();
  @TempDir Path folder;

  private interface Append {
    void append(String flow, int seq) throws Exception;
  }

  @AfterEach
  void stopNodes() {
    nodes.forEach(NodeProcess::close);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void everyAppendedEventIsTakenOnceAndInOrder() throws Exception {
    var orders = PostgresServer.newDatabase("template1");
    var payments = new HikariDataSource();
    var paymentsUrl = PostgresServer.newDatabase("template1");
    payments.setJdbcUrl(paymentsUrl);
    start("database: \"%s\"".formatted(orders), "database: \"%s\"".formatted(paymentsUrl), "");
    try (payments;
        var shop = DriverManager.getConnection(orders);
        var bank = payments.getConnection()) {
      Jdbc.run(bank, "CREATE TABLE handled (position serial, event text)");
      shop.setAutoCommit(false);
      var insert = "INSERT INTO handled (event) VALUES (?)";
      try (var worker =
          Worker.builder(
                  payments,
                  "billing",
                  (tx, event) -> Jdbc.run(tx, insert, event.flowId() + " " + event.seq()))
              .start()) {
        appendAroundKills(
            (flow, seq) -> {
              new Outbox().append(shop, flow, "order.abandoned", "{}");
              shop.rollback();
              assertThat(new Outbox().append(shop, flow, "order.changed", "{}")).isEqualTo(seq);
              shop.commit();
            },
            () -> Jdbc.run(bank, "SELECT event FROM handled ORDER BY position"));
        // Each rollback has left a hole in the positions, which is the general path's work.
        await()
            .untilAsserted(() -> {
              new Outbox().append(shop, "last", "order.changed", "{}");
              shop.commit();
              assertThat(nodes.stream().flatMap(node -> CodePaths.takenBy(node).stream()))
                  .contains("feed fast", "feed general", "upstream fast");
            });
      }
    }
  }

  /** SQLite has neither {@code append} nor {@code take}, and a webhook may repeat a request. */
  @Test
  void onSqliteEveryAdvanceReachesTheWebhookInOrder() throws Exception {
    var received = new CopyOnWriteArrayList<String>();
    int port = FreePort.find();
    try (var receiver =
        new Receiver(port, folder.resolve("received"), body -> received.add(nameOf(body)))) {
      start("", "", "," + Receiver.webhook(port));
      appendAroundKills(
          (flow, seq) -> {
            var event =
                """
                {"event_id":"%s-%d","kind":"order.changed","payload":{}}\
                """
                    .formatted(flow, seq);
            var reply = nodes.getFirst().producer().post("/flows/" + flow + "/advance", event);
            assertThat(reply.status()).isEqualTo(201);
          },
          () -> received.stream().distinct().toList());
    }
  }

  private void appendAroundKills(Append append, Callable<List<String>> handled) throws Exception {
    for (int seq = 1; seq <= EVENTS; seq++) {
      for (int flow = 0; flow < FLOWS; flow++) {
        append.append("order:" + flow, seq);
      }
      if (seq == EVENTS / 4) {
        await().until(() -> !handled.call().isEmpty());
      } else if (seq == EVENTS / 2) {
        nodes.forEach(node -> node.process().kill());
        startNodes();
      }
    }
    await().until(() -> handled.call().stream().distinct().count() == FLOWS * EVENTS);
    var all = handled.call();
    for (int flow = 0; flow < FLOWS; flow++) {
      var prefix = "order:" + flow + " ";
      assertThat(all)
          .filteredOn(event -> event.startsWith(prefix))
          .isEqualTo(IntStream.rangeClosed(1, EVENTS).mapToObj(seq -> prefix + seq).toList());
    }
  }

  private void start(String ordersKeys, String paymentsKeys, String webhook) throws IOException {
    var flows = Files.writeString(folder.resolve("order.yaml"), "type: order");
    var orders = node("orders");
    orders.configure("%s\nflows: %s".formatted(ordersKeys, flows));
    node("payments")
        .configure(
            """
            %s
            upstreams: { orders: { url: "%s", from: beginning } }
            subscriptions: { billing: { "from": "beginning" %s } }
            """
                .formatted(paymentsKeys, orders.producer().url(), webhook));
    startNodes();
  }

  private void startNodes() {
    nodes.forEach(node -> node.start(Map.of()));
    nodes.forEach(NodeProcess::awaitStart);
  }

  private NodeProcess node(String name) {
    var surroundings = Surroundings.closed(StackTest.HOME, folder.resolve(name)).forAShortLife();
    nodes.add(new NodeProcess(name, surroundings, line -> System.out.println(name + " | " + line)));
    return nodes.getLast();
  }

  private static String nameOf(String webhookBody) {
    try {
      var event = JSON.readTree(webhookBody).path("event");
      return event.path("flow_id").asText() + " " + event.path("seq");
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(webhookBody, e);
    }
  }
}
