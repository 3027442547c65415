package dev.inorder.node.feed;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Readers with more stalled flows than one fetch can list, and behind proxies with limits. */
@Tag("proof")
class StalledReaderTest extends Network {
  private static final String APPLIED = "?wait=applied&timeout_ms=30000";

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void healthyFlowsAreReportedExpiredAndErasedBesideManyParkedOnes(Engine engine) throws Exception {
    var orders = node(engine, "orders").define("order", "").start("");
    appendTo(orders, 600, i -> "P" + i, "");
    orders.inOutbox("UPDATE outbox SET body = substr(body, 1, 20) WHERE flow_id LIKE 'P%'");
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.start("retention: 1s");

    advanceUntilApplied(orders, "old");
    orders.append("order.noted", "gone", 1);
    orders.producer("POST", "/flows/gone/erase", SIGNED);
    orders.append("order.noted", "newest", 1);

    eventually(() ->
        assertThat(
                orders.producer("POST", "/flows/gone/erase", SIGNED).json().path("result").asText())
            .isEqualTo("erased"));
    eventually(
        () -> assertThat(orders.producer("GET", "/outbox/old-1", "").status()).isEqualTo(404));
    assertThat(mail.handled("orders", "old")).containsExactly("old-1");
    eventually(() -> {
      assertThat(orders.producer("/retention").at("/held/0/events").asInt()).isEqualTo(600);
      assertThat(orders.producer("/readers/mail").path("stalled_flows").asInt()).isEqualTo(600);
    });
    assertThat(applied(orders, "P99")).isZero();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void pageOfManyHealthyFlowsBesideManyParkedOnesDoesNotStopTheReader(Engine engine)
      throws Exception {
    var orders = orders(engine);
    appendTo(orders, 600, i -> "P" + i, "");
    orders.inOutbox("UPDATE outbox SET body = substr(body, 1, 20) WHERE flow_id LIKE 'P%'");
    reader(engine, "mail", orders, BEGINNING);
    advanceUntilApplied(orders, "before");

    appendTo(orders, 200, i -> "H" + i, "");

    eventually(() -> assertThat(applied(orders, "H199")).isEqualTo(1));
    advanceUntilApplied(orders, "after");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void progressBesideManyWaitingFlowsFollowsARestoreOfEitherService(Engine engine)
      throws Exception {
    var orders = orders(engine);
    var mail = manualReader(engine).start(upstreams(orders.asUpstream(BEGINNING)));
    appendTo(orders, 1_000, i -> "W" + i, "");
    applyAndAwait(orders, mail, "W0");
    var restoreReader = backUp(mail);
    var restoreProducer = backUp(orders);
    applyAndAwait(orders, mail, "W999");

    restoreProducer.call();
    // Only PostgreSQL notices a restore that has lost no event.
    orders.producer("POST", "/epoch", SIGNED);
    appendTo(orders, 600, i -> "A" + i, "");
    applyAndAwait(orders, mail, "A7");
    eventually(() -> assertThat(applied(orders, "W999")).isEqualTo(1));
    assertThat(applied(orders, "A599")).isZero();
    assertThat(applied(orders, "W998")).isZero();

    restoreReader.call();
    eventually(() -> assertThat(applied(orders, "W999")).isZero());
    eventually(() -> assertThat(applied(orders, "W0")).isEqualTo(1));
    assertThat(applied(orders, "A7")).isZero();
    assertThat(applied(orders, "W999")).isZero();
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void voidAmongManyBlockedFlowsIsReported() throws Exception {
    int blocked = Integer.getInteger("inorder.blocked", 5_000);
    var orders =
        node(Engine.POSTGRES, "orders")
            .define("order", "events: { noted: { 1: { required: [n] } } }")
            .start("");
    for (int from = 0; from < blocked; from += 1_000) {
      orders.inOutbox(
          "SELECT append('B' || i, 'order.noted', '{}', event_id => 'B' || i) FROM generate_series(%d, %d) AS i"
              .formatted(from, from + 999));
    }
    var mail = reader(Engine.POSTGRES, "mail", orders, BEGINNING);

    advanceUntilApplied(orders, "H");
    assertThat(orders.rows("SELECT count(*) FROM outbox.reader_flow WHERE applied = 0"))
        .containsExactly("" + blocked);
    eventually(() ->
        assertThat(mail.consumer("POST", "/inbox/B999/void?source=orders", SIGNED).status())
            .isEqualTo(200));
    eventually(() -> assertThat(applied(orders, "B999")).isEqualTo(1));
    assertThat(applied(orders, "B998")).isZero();
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void otherReplicasOfBothServicesGoOnWithTheReport() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var otherOrders =
        node("orders", orders.database()).define("order", "").define("refund", "").start("");
    appendTo(orders, 600, i -> "W" + i, "");
    var mail = manualReader(Engine.POSTGRES).start(upstreams(orders.asUpstream(BEGINNING)));
    applyAndAwait(orders, mail, "W0");
    var otherMail = node("mail", mail.database());
    otherMail.variables.putAll(mail.variables);
    otherMail.start(upstreams(otherOrders.asUpstream(BEGINNING)));

    appendTo(orders, 600, i -> "X" + i, "");
    mail.stop();

    applyAndAwait(orders, otherMail, "X599");
    assertThat(orders.rows("SELECT count(*) FROM outbox.reader_flow WHERE applied = 0"))
        .containsExactly("1198");
  }

  @Test
  void reportShrinksToTheBodyLimitOfAProxyAndProgressGoesOn() throws Exception {
    var orders = orders(Engine.SQLITE);
    IntFunction<String> longId = i -> "é".repeat(250) + i;
    appendTo(orders, 500, longId, "");
    try (var proxy = new FeedProxy(orders)) {
      var mail = manualReader(Engine.SQLITE).start(proxy.upstreams());
      orders.append("order.noted", "A", 1);
      applyAndAwait(orders, mail, "A");
      assertThat(proxy.largestBody.get()).isBetween(100_000, 256 * 1024);

      proxy.bodyLimit = 16 * 1024;
      orders.append("order.noted", "B", 1);
      applyAndAwait(orders, mail, "B");

      proxy.bodyLimit = 700;
      orders.append("order.noted", "C", 1);
      apply(mail, "C");
      assertThat(mail.upstream().path("state").asText()).isEqualTo("reading");
    }
  }

  @Test
  void producerThatIsTooOldIsRefusedUntilItIsUpgraded() throws Exception {
    var orders = orders(Engine.SQLITE);
    appendTo(orders, 1, i -> "W" + i, "");
    try (var proxy = new FeedProxy(orders)) {
      proxy.ignoresCopies = true;
      var mail = node(Engine.SQLITE, "mail").start(proxy.upstreams());
      eventually(
          () -> assertThat(mail.upstream().toString()).contains("is too old", "upgrade them"));
      assertThat(applied(orders, "W0")).isZero();

      proxy.ignoresCopies = false;

      eventually(() -> assertThat(mail.handled("orders", "W0")).hasSize(1));
    }
  }

  @Test
  void backlogArrivesInSmallerPagesAfterATimeout() throws Exception {
    var orders = orders(Engine.SQLITE);
    appendTo(orders, 12, i -> "L" + i, "x".repeat(100_000));
    try (var proxy = new FeedProxy(orders)) {
      proxy.responseLimit = 450_000;

      var mail = node(Engine.SQLITE, "mail").start(proxy.upstreams());

      eventually(() -> assertThat(mail.handled("orders", "L11")).hasSize(1));
    }
  }

  private TestNode manualReader(Engine engine) throws Exception {
    var reader = node(engine, "mail");
    reader.variables.put("CONSUMER_APPLY", "manual");
    return reader;
  }

  /** Appends one event to each of so many flows. */
  private static void appendTo(TestNode orders, int flows, IntFunction<String> id, String text) {
    var advances =
        IntStream.range(0, flows)
            .mapToObj(id)
            .map(flow ->
                "{'flow_id':'%s','event_id':'%<s','kind':'order.noted','payload':{'t':'%s'}}"
                    .formatted(flow, text))
            .collect(joining(",", "{'advances':[", "]}"));
    assertThat(
            orders.producer("POST", "/flows/advance", advances).json().findValuesAsText("result"))
        .hasSize(flows)
        .containsOnly("committed");
  }

  private static void applyAndAwait(TestNode orders, TestNode reader, String flow) {
    apply(reader, flow);
    eventually(() -> assertThat(applied(orders, flow)).isEqualTo(1));
  }

  private static void apply(TestNode reader, String flow) {
    eventually(() -> {
      reader.consumer("POST", "/projection/" + flow + "/apply?source=orders", "{}");
      assertThat(reader.consumer("/projection/" + flow + "?source=orders").path("last_seq").asInt())
          .isEqualTo(1);
    });
  }

  private static int applied(TestNode orders, String flow) {
    return orders.producer("/flows/" + flow).at("/ledgers/applied").asInt(-1);
  }

  /** On a busy machine, the stalled flows before it can outlast the longest wait of one request. */
  private static void advanceUntilApplied(TestNode orders, String flow) {
    assertThat(orders.advance(flow, "", "order.noted", flow + "-1").status()).isEqualTo(201);
    eventually(() ->
        assertThat(
                orders
                    .advance(flow, APPLIED, "order.noted", flow + "-1")
                    .json()
                    .path("reached")
                    .asText())
            .isEqualTo("applied"));
  }
}
