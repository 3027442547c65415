package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Retention with readers. A flow Z is appended last, because the newest event always stays. */
@Tag("proof")
class RetentionTest extends Network {
  private static final String SHORT = "retention: 1s\n";
  private static final String STATES =
      """
      initial: new
      states:
        new: { on: { placed: placed } }
        placed: { on: { noted: placed, paid: paid } }
        paid: { final: true }
      projection: merge
      """;

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void absentReaderHoldsEventsAndLateReaderStartsAtTheBases(Engine engine) throws Exception {
    var orders = deleting(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    mail.stop();
    orders.append("order.placed", "open", 1);
    orders.append("order.noted", "open", 2);
    orders.append("order.placed", "done", 1);
    orders.append("order.paid", "done", 2);
    orders.append("refund.made", "Z", 1);

    eventually(() ->
        assertThat(orders.producer("/retention").at("/held/0").toString())
            .contains("\"by\":\"reader\",\"name\":\"mail\",\"events\":4", "\"flow_id\":\"open\""));
    assertThat(orders.producer("/outbox").path("items")).hasSize(5);
    mail.restart();
    awaitBase(orders, "open", 2);
    awaitBase(orders, "done", 2);
    assertThat(orders.producer("/outbox").findValuesAsText("event_id")).containsExactly("Z-1");

    var late = reader(engine, "late", orders, BEGINNING);
    orders.append("order.paid", "open", 3);
    eventually(() -> assertThat(late.handled("orders", "open")).containsExactly("open-3"));
    eventually(() ->
        assertThat(mail.handled("orders", "open")).containsExactly("open-1", "open-2", "open-3"));
    var done = late.consumer("/projection/done?source=orders");
    assertThat(done.path("state").asText()).isEqualTo("paid");
    assertThat(done.has("data_error")).isTrue();
    assertThat(late.handled("orders", "done")).isEmpty();
    assertThat(late.consumer("/retention?source=orders").path("started_at_base").asInt())
        .isEqualTo(2);
    var retried =
        orders.producer(
            "POST",
            "/flows/done/advance",
            "{'event_id':'done-1','expected_seq':0,'kind':'order.placed'}");
    assertThat(retried.status()).isEqualTo(412);
    assertThat(retried.json().path("base_seq").asInt()).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void restoredReaderBlocksBegunFlowUntilItsBaseIsVoided(Engine engine) throws Exception {
    var orders = deleting(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    orders.append("order.placed", "A", 1);
    eventually(() -> assertThat(mail.handled("orders", "A")).hasSize(1));
    var restore = backUp(mail);
    orders.append("order.noted", "A", 2, 3);
    orders.append("refund.made", "Z", 1);
    awaitBase(orders, "A", 3);

    restore.call();
    orders.append("order.paid", "A", 4);
    eventually(() ->
        assertThat(orders.producer("/flows/A").at("/readers/0").toString())
            .contains("\"applied\":1", "history_gone"));
    var blocked = mail.consumer("/projection/A?source=orders").path("blocked");
    assertThat(blocked.path("seq").asInt()).isEqualTo(2);
    assertThat(
            mail.consumer(
                    "POST",
                    "/inbox/%s/void?source=orders".formatted(blocked.path("event_id").asText()),
                    SIGNED)
                .status())
        .isEqualTo(200);

    eventually(
        () -> assertThat(orders.producer("/flows/A").at("/ledgers/applied").asInt()).isEqualTo(4));
    assertThat(mail.consumer("/projection/A?source=orders").path("state").asText())
        .isEqualTo("paid");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void pausedSubscriptionHoldsEachSourceAndLateCopiesStayDuplicates(Engine engine)
      throws Exception {
    var orders = orders(engine);
    var shop = node(engine, "shop").define("order", "").start("");
    var mail =
        node(engine, "mail")
            .start(SHORT + upstreams(orders.asUpstream(BEGINNING), shop.asUpstream(BEGINNING)));
    mail.consumer("POST", "/subscriptions/all/pause", SIGNED);
    for (var source : List.of(orders, shop)) {
      source.append("order.noted", "A", 1, 2);
      source.append("order.noted", "Z", 1);
    }
    for (var source : List.of("orders", "shop")) {
      eventually(() ->
          assertThat(mail.consumer("/retention?source=" + source).at("/held/0").toString())
              .contains("\"by\":\"subscription\",\"name\":\"all\",\"events\":2"));
    }

    mail.consumer("POST", "/subscriptions/all/resume", SIGNED);
    for (var source : List.of(orders, shop)) {
      var query = "?source=" + source.name;
      eventually(() ->
          assertThat(mail.consumer("/projection/A" + query).at("/base/seq").asInt()).isEqualTo(2));
      var copy =
          mail.consumer(
              "POST", "/inbox" + query, source.producer("/outbox/A-1").path("event").toString());
      assertThat(copy.json().path("result").asText()).as("%s", copy).isEqualTo("duplicate");
      assertThat(mail.consumer("/inbox" + query).findValuesAsText("event_id"))
          .containsExactly("Z-1");
      assertThat(mail.consumer("/effects" + query).findValuesAsText("event_id"))
          .containsExactly("Z-1");
      source.append("order.noted", "A", 3);
      eventually(
          () -> assertThat(mail.handled(source.name, "A")).containsExactly("A-1", "A-2", "A-3"));
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void twoReplicasDeleteEachEventOnceAndItsRunsWithIt() throws Exception {
    var orders = deleting(Engine.POSTGRES);
    node("orders", orders.database()).define("order", STATES).define("refund", "").start(SHORT);
    var keys = SHORT + upstreams(orders.asUpstream(BEGINNING));
    var mail = node(Engine.POSTGRES, "mail").start(keys);
    var replica = node("mail", mail.database()).start(keys);
    eventually(() -> assertThat(orders.producer("/readers").path("items")).hasSize(1));
    for (int i = 1; i < 60; i++) {
      orders.append("refund.made", "F" + i % 7, i);
    }
    // The newest accepted and the newest applied event both stay. This makes them the same one.
    eventually(() ->
        assertThat(
                Stream.of(mail, replica)
                    .flatMap(each -> each.webhooks().stream())
                    .map(body -> body.at("/event/event_id"))
                    .distinct())
            .hasSize(59));
    orders.append("refund.made", "F0", 60);

    eventually(() ->
        assertThat(orders.producer("/retention").path("deleted_events").asInt()).isEqualTo(59));
    eventually(() ->
        assertThat(mail.consumer("/retention?source=orders").path("deleted_events").asInt())
            .isEqualTo(59));
    orders.inOutbox("DO $$ BEGIN ASSERT (SELECT count(*) FROM feed_run) = 1; END $$");
  }

  private TestNode deleting(Engine engine) throws Exception {
    return node(engine, "orders").define("order", STATES).define("refund", "").start(SHORT);
  }
}
