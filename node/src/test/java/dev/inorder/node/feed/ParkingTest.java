package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A flow that the inbox cannot take stops no other, and continues after the operator's action. */
@Tag("proof")
class ParkingTest extends Network {
  private static final String RIVAL =
      "{'event_id':'rival','flow_id':'A','seq':1,'kind':'order.noted','schema':1,'payload':{}}";

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void damagedRowParksItsFlowUntilItIsRepaired(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.placed", "cut", 1, 2, 3);
    orders.append("order.placed", "flipped", 1, 2, 3);
    orders.append("order.placed", "sound", 1);
    var originals =
        Stream.of("cut-2", "flipped-2")
            .map(id -> orders.producer("/outbox/" + id).path("event"))
            .toList();
    orders.stop();
    orders.inOutbox("UPDATE outbox SET body = substr(body, 1, 20) WHERE event_id = 'cut-2'");
    orders.inOutbox(
        "UPDATE outbox SET body = replace(body, '\"n\":1', '\"n\":7') WHERE event_id = 'flipped-2'");
    var payments = reader(engine, "payments", orders.restart(), BEGINNING);

    eventually(() -> assertThat(payments.handled("orders", "sound")).hasSize(1));
    assertThat(payments.consumer("/parked?source=orders").findValuesAsText("reason"))
        .containsExactly("damaged", "diverged");
    assertThat(payments.consumer("/health/ready").path("parked_flows").asInt()).isEqualTo(2);
    eventually(() ->
        assertThat(orders.producer("/readers/payments").findValuesAsText("cause"))
            .containsExactly("parked", "parked"));
    assertThat(orders.producer("/flows/cut").at("/ledgers/accepted").asInt()).isEqualTo(1);
    assertThat(orders.producer("/flows/sound").at("/ledgers/applied").asInt()).isEqualTo(1);
    assertThat(orders.producer("/overview?show=attention").path("items")).hasSize(2);

    for (var event : originals) {
      var repair = SIGNED.replace("}", ",'event':" + event + "}");
      assertThat(
              orders
                  .producer(
                      "POST", "/outbox/" + event.path("event_id").asText() + "/repair", repair)
                  .status())
          .isEqualTo(200);
    }
    eventually(() ->
        assertThat(payments.handled("orders", "cut")).containsExactly("cut-1", "cut-2", "cut-3"));
    eventually(() ->
        assertThat(payments.handled("orders", "flipped"))
            .containsExactly("flipped-1", "flipped-2", "flipped-3"));
    eventually(() ->
        assertThat(orders.producer("/readers/payments").path("stalled_flows").asInt()).isZero());
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void lastEventWithDamagedFlowIdAndBodyParksItsFlow(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.noted", "A", 1, 2);
    orders.inOutbox(
        "UPDATE outbox SET flow_id = 'Z', body = substr(body, 1, 20) WHERE event_id = 'A-2'");

    var payments = reader(engine, "payments", orders, BEGINNING);

    eventually(() ->
        assertThat(payments.consumer("/health/ready").path("parked_flows").asInt()).isEqualTo(1));
    assertThat(payments.consumer("/parked/A?source=orders").path("seq").asInt()).isEqualTo(2);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void damagedSeqKeepsNoEventFromAReaderThatStartsNow(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, "from: now");
    payments.stop();
    orders.append("order.noted", "A", 1, 2);
    orders.inOutbox("UPDATE outbox SET seq = 7 WHERE event_id = 'A-1'");
    payments.restart();
    eventually(() ->
        assertThat(payments.consumer("/health/ready").path("parked_flows").asInt()).isEqualTo(1));

    orders.inOutbox("UPDATE outbox SET seq = 1 WHERE event_id = 'A-1'");

    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("A-1", "A-2"));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void overfullFlowIsFetchedBySeqOnceItCanBeApplied(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = node(engine, "payments");
    payments.variables.putAll(Map.of("CONSUMER_FLOW_LIMIT", "3", "CONSUMER_APPLY", "manual"));
    payments.start(upstreams(orders.asUpstream(BEGINNING)));
    orders.append("order.noted", "A", 1, 2, 3, 4, 5, 6);
    orders.append("order.noted", "B", 1);

    eventually(
        () -> assertThat(orders.producer("/flows/B").at("/ledgers/accepted").asInt()).isEqualTo(1));
    assertThat(payments.consumer("/parked/A?source=orders").path("reason").asText())
        .isEqualTo("inbox_full");
    assertThat(orders.producer("/flows/A").path("ledgers").toString())
        .isEqualTo("{\"committed\":6,\"accepted\":3,\"applied\":0}");
    assertThat(payments.consumer("POST", "/parked/A/acknowledge?source=orders", SIGNED).status())
        .isEqualTo(409);

    payments.variables.remove("CONSUMER_APPLY");
    payments.restart();
    eventually(() ->
        assertThat(payments.handled("orders", "A"))
            .containsExactly("A-1", "A-2", "A-3", "A-4", "A-5", "A-6"));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void evictedEventIsFetchedAgainThoughItIsTheLastOfItsFlow(Engine engine) throws Exception {
    var orders = orders(engine);
    var payments = node(engine, "payments");
    payments.variables.put("CONSUMER_APPLY", "manual");
    payments.start(upstreams(orders.asUpstream(BEGINNING)));
    assertThat(orders.advance("A", "", "order.noted", "A-1").status()).isEqualTo(201);
    eventually(() ->
        assertThat(payments.consumer("POST", "/inbox/A-1/evict?source=orders", SIGNED).status())
            .isEqualTo(200));

    eventually(() ->
        assertThat(payments.consumer("GET", "/inbox/A-1?source=orders", "").status())
            .isEqualTo(200));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void acknowledgedConflictContinuesTheFlowAndIsNeverReportedAsApplied(Engine engine)
      throws Exception {
    var orders = orders(engine);
    var payments = reader(engine, "payments", orders, BEGINNING);
    assertThat(payments.consumer("POST", "/inbox?source=orders", RIVAL).status()).isEqualTo(202);
    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("rival"));
    orders.append("order.noted", "A", 1, 2);
    eventually(() ->
        assertThat(payments.consumer("/parked/A?source=orders").path("reason").asText())
            .isEqualTo("sequence_conflict"));
    assertThat(payments.consumer("GET", "/inbox/A-2?source=orders", "").status()).isEqualTo(404);

    assertThat(payments.consumer("/parked?source=orders").findValuesAsText("action"))
        .containsExactly("acknowledge");
    assertThat(payments.consumer("POST", "/parked/A/acknowledge?source=orders", SIGNED).status())
        .isEqualTo(200);

    eventually(() -> assertThat(payments.handled("orders", "A")).containsExactly("rival", "A-2"));
    assertThat(orders.producer("GET", "/flows/A?wait=applied:2&timeout_ms=30000", "").status())
        .isEqualTo(200);
    var first = orders.producer("GET", "/flows/A?wait=applied:1&timeout_ms=0", "");
    assertThat(first.status()).isEqualTo(202);
    assertThat(first.json().path("acknowledged").asBoolean()).isTrue();

    orders.producer("DELETE", "/readers/payments", Network.FORCED);
    orders.append("order.noted", "B", 1);
    eventually(() ->
        assertThat(orders.producer("/flows/A").at("/readers/0/acknowledged_seqs").toString())
            .isEqualTo("[1]"));
  }

  /** Only the SQL function {@code append} commits a payload that its schema forbids. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void voidConcernsOneReaderAndSurvivesItsRestore() throws Exception {
    var orders =
        node(Engine.POSTGRES, "orders")
            .define("order", "events: { noted: { 1: { required: [n] } } }")
            .start("");
    var payments = reader(Engine.SQLITE, "payments", orders, BEGINNING);
    var shipping = reader(Engine.SQLITE, "shipping", orders, BEGINNING);
    var restore = backUp(payments);
    orders.inOutbox("SELECT append('A', 'order.noted', '{}', event_id => 'A-1')");
    orders.append("order.noted", "A", 2);
    eventually(() ->
        assertThat(payments.consumer("POST", "/inbox/A-1/void?source=orders", SIGNED).status())
            .isEqualTo(200));
    eventually(() ->
        assertThat(orders.producer("/flows/A").at("/readers/0/voided_seqs").toString())
            .isEqualTo("[1]"));

    restore.call();

    eventually(() ->
        assertThat(payments.consumer("/projection/A?source=orders").path("last_seq").asInt())
            .isEqualTo(2));
    eventually(() ->
        assertThat(orders.producer("/flows/A/explain").path("why").asText())
            .contains("shipping", "invalid_payload"));
    assertThat(shipping.handled("orders", "A")).isEmpty();
  }

  @Test
  void acknowledgedEventThatIsEvictedIsReplacedByTheProducers() throws Exception {
    var orders = orders(Engine.SQLITE);
    var payments = node(Engine.SQLITE, "payments");
    payments.variables.put("CONSUMER_APPLY", "manual");
    payments
        .start(upstreams(orders.asUpstream(BEGINNING)))
        .consumer("POST", "/inbox?source=orders", RIVAL);
    orders.append("order.noted", "A", 1);
    eventually(() -> {
      var remedies = payments.consumer("/parked/A?source=orders").at("/explanation/remedies");
      assertThat(remedies.findValuesAsText("action")).containsExactly("evict", "acknowledge");
      assertThat(remedies.findValuesAsText("event_id")).containsExactly("rival");
    });
    eventually(() ->
        assertThat(
                payments.consumer("POST", "/parked/A/acknowledge?source=orders", SIGNED).status())
            .isEqualTo(200));

    assertThat(payments.consumer("POST", "/inbox/rival/evict?source=orders", SIGNED).status())
        .isEqualTo(200);

    eventually(() ->
        assertThat(payments.consumer("GET", "/inbox/A-1?source=orders", "").status())
            .isEqualTo(200));
  }
}
