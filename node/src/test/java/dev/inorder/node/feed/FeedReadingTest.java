package dev.inorder.node.feed;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What readers get, and what the producer knows of them. */
@Tag("proof")
class FeedReadingTest extends Network {
  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void everyReaderHandlesEveryEventAndALateOneGetsTheHistory(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    orders.append("order.placed", "A", 1, 2);

    assertThat(
            orders
                .advance("A", "?wait=applied&timeout_ms=30000", "order.paid", "A-3")
                .json()
                .path("reached")
                .asText())
        .isEqualTo("applied");
    assertThat(payments.consumer("/projection/A?source=orders").path("last_seq").asInt())
        .isEqualTo(3);

    var shipping = reader(engine, "shipping", orders, BEGINNING);
    for (var reader : List.of(payments, shipping)) {
      eventually(
          () -> assertThat(reader.handled("orders", "A")).containsExactly("A-1", "A-2", "A-3"));
    }
    assertThat(shipping.webhooks().getFirst().path("committed_at"))
        .isEqualTo(orders.producer("/outbox/A-1").path("committed_at"));
    eventually(() ->
        assertThat(orders.producer("/flows/A").path("readers").findValuesAsText("applied"))
            .containsExactly("3", "3"));
    assertThat(orders.producer("/readers").findValuesAsText("lag")).containsExactly("0", "0");
    assertThat(orders.producer("/flows/A/explain").path("holder").asText()).isEqualTo("caller");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void deadReaderShowsItsLagAndHoldsOnlyWaitsForAll(Engine engine) throws Exception {
    var orders = orders(engine);
    reader(engine, "payments", orders, BEGINNING);
    reader(engine, "shipping", orders, BEGINNING).stop();

    assertThat(
            orders
                .advance(
                    "A", "?wait=applied&reader=payments&timeout_ms=30000", "order.placed", "A-1")
                .status())
        .isEqualTo(201);
    assertThat(orders.advance("A", "?wait=accepted&timeout_ms=50", "order.paid", "A-2").status())
        .isEqualTo(202);
    assertThat(orders.advance("A", "?wait=applied&reader=nobody", "order.paid", "A-3").status())
        .isEqualTo(400);
    assertThat(orders.producer("/readers/shipping").path("lag").asInt()).isEqualTo(2);
    assertThat(orders.producer("/overview?show=to_send").findValuesAsText("reader"))
        .containsExactly("shipping");
    eventually(() ->
        assertThat(orders.producer("/metrics").asText())
            .contains("inorder_reader_lag{reader=\"shipping\"} 2.0", "inorder_outbox_backlog 2.0"));

    assertThat(orders.producer("DELETE", "/readers/shipping", "{}").status()).isEqualTo(400);
    assertThat(orders.producer("DELETE", "/readers/shipping", Network.FORCED).status())
        .isEqualTo(200);
    assertThat(orders.producer("GET", "/flows/A?wait=applied:2&timeout_ms=30000", "").status())
        .isEqualTo(200);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void fromNowHandsOnOnlyLaterEventsOfAFlowMetMidway(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.placed", "old", 1);
    orders.append("order.placed", "A", 1, 2);
    var late = reader(engine, "late", orders, "from: now");
    orders.append("order.paid", "A", 3, 4);
    orders.append("order.placed", "B", 1);

    eventually(() -> assertThat(late.handled("orders", "A")).containsExactly("A-3", "A-4"));
    eventually(() -> assertThat(late.handled("orders", "B")).containsExactly("B-1"));
    eventually(
        () -> assertThat(late.consumer("/subscriptions/all").path("lag").asInt(-1)).isZero());
    assertThat(late.consumer("GET", "/projection/old?source=orders", "").status()).isEqualTo(404);
    assertThat(orders.producer("/flows/old").has("readers")).isFalse();
    assertThat(orders.producer("/flows/old/explain").path("why").asText())
        .contains("no reader reads");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void wideningTheFilterBackfillsTheNewType(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, "from: beginning, types: [order]");
    orders.append("refund.asked", "R", 1);
    orders.append("order.placed", "A", 1);
    eventually(() -> assertThat(payments.handled("orders", "A")).hasSize(1));
    assertThat(payments.consumer("/flow-types?source=orders").findValuesAsText("type"))
        .containsExactly("order");
    assertThat(payments.handled("orders", "R")).isEmpty();

    payments.start(upstreams(orders.asUpstream(BEGINNING)));
    orders.append("refund.paid", "R", 2);

    eventually(() -> assertThat(payments.handled("orders", "R")).containsExactly("R-1", "R-2"));
    assertThat(payments.consumer("/effects?source=orders").path("items")).hasSize(3);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void filterTypeThatTheProducerLacksIsNamedUntilItIsRegistered(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, "from: beginning, types: [order, refunds]");
    assertThat(CommandRun.at(payments, "upstreams").ok()).contains("has no flow type refunds;");

    orders.define("refunds", "").restart();

    eventually(() -> {
      var upstream = payments.upstream();
      assertThat(upstream.path("state").asText()).isEqualTo("reading");
      assertThat(upstream.has("unknown_types")).isFalse();
    });
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void ownFeedAndAnUpstreamKeepEqualIdsAndTypesApart(Engine engine) throws Exception {
    var orders = orders(engine);
    var shop =
        node(engine, "web-shop")
            .define(
                "order",
                "initial: new\nstates: { new: { on: { opened: open } }, open: { final: true } }")
            .start(upstreams(orders.asUpstream(BEGINNING), "web-shop: { from: beginning }"));
    orders.append("order.placed", "A", 1, 2);
    shop.append("order.opened", "A", 1);

    eventually(() -> assertThat(shop.handled("orders", "A")).containsExactly("A-1", "A-2"));
    eventually(() -> assertThat(shop.handled("web-shop", "A")).containsExactly("A-1"));
    assertThat(shop.consumer("/projection/A?source=web-shop").path("state").asText())
        .isEqualTo("open");
    var id = orders.producer("/epoch").path("source").asText();
    assertThat(shop.consumer("/projection/A?source=" + id).path("last_seq").asInt()).isEqualTo(2);
    assertThat(shop.consumer("/inbox?source=order").path("detail").asText())
        .contains("orders, web-shop");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void largeAndManyEventsArriveOverSeveralPages(Engine engine) throws Exception {
    var orders = orders(engine);
    var advances =
        IntStream.range(0, 1_000)
            .mapToObj(i ->
                "{'flow_id':'F%d','event_id':'e%%s-%d','kind':'order.noted','payload':{'t':'%s'}}"
                    .formatted(i % 7, i, "x".repeat(i % 100 == 0 ? 200_000 : 1)))
            .collect(joining(",", "{'advances':[", "]}"));
    for (var batch : List.of("a", "b")) {
      assertThat(orders.producer("POST", "/flows/advance", advances.replace("%s", batch)).status())
          .isEqualTo(200);
    }
    var payments = reader(engine, "payments", orders, BEGINNING);

    eventually(() ->
        assertThat(payments.consumer("/overview?source=orders").at("/events/applied").asInt())
            .isEqualTo(2_000));
    assertThat(payments.consumer("/parked?source=orders").path("items")).isEmpty();
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void anotherReplicaTakesOverTheCursor() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var first = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    var second = node("payments", first.database()).start(upstreams(orders.asUpstream(BEGINNING)));
    assertThat(
            orders.advance("A", "?wait=applied&timeout_ms=30000", "order.placed", "A-1").status())
        .isEqualTo(201);

    second.stop();

    assertThat(orders.advance("A", "?wait=applied&timeout_ms=30000", "order.paid", "A-2").status())
        .isEqualTo(201);
    assertThat(first.consumer("/effects?source=orders").findValuesAsText("event_id"))
        .containsExactly("A-1", "A-2");
  }

  @Test
  void nodeRefusesUntypedEventsAndRelays() throws Exception {
    var orders = orders(Engine.SQLITE);

    var untyped =
        orders.producer(
            "POST",
            "/flows/A/advance",
            "{'event_id':'A1','expected_seq':0,'kind':'reserved','payload':{'amount':1}}");
    assertThat(untyped.status()).isEqualTo(400);
    assertThat(untyped.json().path("detail").asText()).contains("has no relay");
    assertThat(
            orders
                .producer("POST", "/outbox/claims", "{'max':1,'wait_ms':0}")
                .json()
                .path("detail")
                .asText())
        .contains("PRODUCER_RELAY");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void archivedEventsStayInTheFeed(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.noted", "A", 1, 2, 3);
    orders.stop();
    var columns = "position, event_id, flow_id, seq, committed_at, history, body";
    orders.inOutbox(
        "INSERT INTO typed_archive (%s) SELECT %<s FROM outbox WHERE seq < 3".formatted(columns));
    orders.inOutbox("DELETE FROM outbox WHERE seq < 3");

    var payments = reader(engine, "payments", orders.restart(), BEGINNING);

    eventually(
        () -> assertThat(payments.handled("orders", "A")).containsExactly("A-1", "A-2", "A-3"));
  }
}
