package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Check, resume and migrate for readers, after retention or an erasure has deleted events. */
@Tag("proof")
class ReaderRecoveryTest extends Network {
  private static final String RETENTION = "retention: 1s\n";
  private static final String MARKER = "ann@personal.example";

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void resumeTakesTheLowestBaseAndThenRealEvents(Engine engine) throws Exception {
    var orders = orders(engine);
    var reading = upstreams(orders.asUpstream(BEGINNING));
    var payments = node(engine, "payments").start(RETENTION + reading);
    var shipping = node(Engine.SQLITE, "shipping").start(RETENTION + reading);
    orders.append("order.noted", "A", 1);
    var restore = backUp(orders);
    orders.append("order.noted", "A", 2);
    orders.append("order.noted", "B", 1);
    awaitInboxBase(shipping, "A", 2);
    shipping.start(reading);
    orders.append("order.noted", "A", 3, 4);
    orders.append("order.noted", "B", 2);
    awaitInboxBase(payments, "A", 4);
    eventually(() -> assertThat(shipping.handled("orders", "B")).hasSize(2));
    assertThat(check(payments, orders).ok()).contains("consumer: 5 deleted");

    restore.call();
    assertThat(check(payments, orders).exit(1)).contains("A: the consumer has applied 4 events");
    awaitAhead(orders, payments);
    awaitAhead(orders, shipping);
    assertThat(at(orders, "resume --timeout=0").ok()).contains("Recovered 1 flows from a base");

    assertThat(orders.producer("/outbox?flow_id=A").findValuesAsText("kind"))
        .containsExactly("order.noted", "order.@base", "order.noted", "order.noted");
    var late = reader(Engine.SQLITE, "late", orders, BEGINNING);
    eventually(() ->
        assertThat(late.consumer("/projection/A?source=orders").at("/blocked/reason").asText())
            .isEqualTo("history_gone"));
    check(late, orders).ok();
    check(payments, orders).ok();
    assertThat(check(shipping, orders).ok()).contains("producer: 1 deleted");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void checkPassesForAReaderThatStartedAtABase(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    for (int seq = 1; seq <= 3; seq++) {
      orders.append("order.noted", "A", seq);
      awaitHandled(payments, "A-" + seq);
    }
    orders.start(RETENTION);
    eventually(() -> assertThat(orders.producer("/flows/A").at("/base/seq").asInt()).isEqualTo(2));
    orders.start("");
    var late = reader(engine, "late", orders, BEGINNING);
    awaitHandled(late, "A-3");

    assertThat(check(payments, orders).ok()).contains("producer: 2 deleted", "3 in the inbox");
    assertThat(check(late, orders).ok()).contains("consumer: 2 deleted");
    late.stop();
    late.inSource("orders", "DELETE FROM effect WHERE seq = 2");
    assertThat(check(late, orders).exit(1)).contains("applied out of order: A 3");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void erasedPayloadIsGoneAgainAfterRestoringEitherNode(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    appendMarker(orders, payments);
    var restoreOrders = backUp(orders);
    var restorePayments = backUp(payments);
    assertThat(stored(orders)).contains(MARKER);
    assertThat(stored(payments)).contains(MARKER);
    beginErasure(orders, payments);
    check(payments, orders).ok();
    payments.consumer("POST", "/subscriptions/all/resume", SIGNED);
    assertErased(orders, payments);

    restoreOrders.call();
    awaitAhead(orders, payments);
    assertThat(at(orders, "resume --timeout=0").ok()).contains("1 events", "1 flows from a base");
    assertErased(orders, payments);

    restorePayments.call();
    assertErased(orders, payments);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void migrationKeepsBasesCountersAndPendingErasures() throws Exception {
    var orders = orders(Engine.SQLITE).start(RETENTION);
    var reading = upstreams(orders.asUpstream(BEGINNING));
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING).start(RETENTION + reading);
    orders.append("order.noted", "B", 1, 2);
    appendMarker(orders, payments);
    awaitInboxBase(payments, "B", 2);
    eventually(() -> assertThat(orders.producer("/flows/B").at("/base/seq").asInt()).isEqualTo(2));
    orders.start("");
    payments.start(reading);
    beginErasure(orders, payments);

    migrate(orders);
    migrate(payments);

    orders.restart();
    payments.restart();
    // The moved file could be put back, so the erasure waits for it too.
    eventually(() -> assertThat(orders.producer("/readers/payments").path("copies")).hasSize(1));
    orders.producer(
        "DELETE",
        "/readers/" + orders.producer("/readers/payments").at("/copies/0/name").asText(),
        Network.FORCED);
    assertThat(check(payments, orders).ok()).contains("1 pending");
    assertThat(payments.consumer("/projection/A?source=orders").path("erasure").asText())
        .isEqualTo("erasing");
    payments.consumer("POST", "/subscriptions/all/resume", SIGNED);
    assertErased(orders, payments);
    assertThat(orders.producer("/retention").path("deleted_events").asInt()).isEqualTo(4);
    assertThat(payments.consumer("/retention?source=orders").path("deleted_events").asInt())
        .isEqualTo(4);
    orders.append("order.noted", "B", 3);
    awaitHandled(payments, "B-3");
    check(payments, orders).ok();
  }

  @Test
  void resumeContinuesAFlowWhoseLastEventOnlyTheReaderStillHas() throws Exception {
    var orders = orders(Engine.SQLITE).start(RETENTION);
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    orders.append("order.noted", "A", 1);
    orders.append("order.noted", "B", 1);
    awaitBase(orders, "A", 1);
    var restore = backUp(orders);
    orders.append("order.noted", "A", 2);
    awaitHandled(payments, "A-2");
    restore.call();
    awaitAhead(orders, payments);

    assertThat(at(orders, "resume --timeout=0").ok()).contains("1 events from reader payments");
  }

  private static void appendMarker(TestNode orders, TestNode reader) {
    var advance = "{'event_id':'A-1','kind':'order.noted','payload':{'mail':'" + MARKER + "'}}";
    orders.producer("POST", "/flows/A/advance", advance);
    awaitHandled(reader, "A-1");
  }

  /** The erasure of A waits for a paused subscription. */
  private static void beginErasure(TestNode orders, TestNode reader) {
    assertThat(reader.consumer("POST", "/subscriptions/all/pause", SIGNED).status()).isEqualTo(200);
    orders.append("order.noted", "A", 2);
    assertThat(orders.producer("POST", "/flows/A/erase", SIGNED).status()).isEqualTo(200);
    eventually(() ->
        assertThat(reader.consumer("/projection/A?source=orders").path("erasure").asText())
            .isEqualTo("erasing"));
  }

  private static void assertErased(TestNode orders, TestNode reader) throws IOException {
    eventually(() -> {
      assertThat(reader.consumer("/projection/A?source=orders").path("erasure").asText())
          .isEqualTo("erased");
      assertThat(orders.producer("/flows/A").path("erasure").asText()).isEqualTo("erased");
    });
    check(reader, orders).ok();
    assertThat(stored(orders) + stored(reader)).doesNotContain(MARKER);
  }

  /** Its dump, or every byte of its files. */
  private static String stored(TestNode node) throws IOException {
    if (node.database().isPresent()) {
      var uri = node.database().get().substring("jdbc:".length());
      return PostgresServer.shared().client("pg_dump", "--dbname=" + uri);
    }
    // Closing a file would drop this process's locks on it.
    node.stop();
    var bytes = new StringBuilder();
    try (var files = Files.list(node.folder.resolve("data/" + node.name))) {
      for (var file : files.toList()) {
        bytes.append(Files.readString(file, ISO_8859_1));
      }
    }
    node.restart();
    return bytes.toString();
  }

  private static CommandRun check(TestNode reader, TestNode upstream) {
    return at(reader, "check --source=orders --producer-db=" + producerDb(upstream));
  }

  private static void awaitInboxBase(TestNode reader, String flow, int seq) {
    var path = "/projection/" + flow + "?source=orders";
    eventually(() -> assertThat(reader.consumer(path).at("/base/seq").asInt()).isEqualTo(seq));
  }

  private static void awaitHandled(TestNode reader, String event) {
    eventually(() -> assertThat(reader.handled("orders", event.substring(0, 1))).contains(event));
  }

  private static void awaitAhead(TestNode orders, TestNode reader) {
    eventually(() ->
        assertThat(orders.producer("/readers/" + reader.name).path("ahead").asBoolean()).isTrue());
  }
}
