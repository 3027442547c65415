package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A producer delivers to one consumer, which another one can replace but not join. */
abstract class TwoConsumersContract extends InProcessStack {
  private static final Pattern OFFERS =
      Pattern.compile("http_requests_seconds_count\\{[^}]*\"/outbox/pairing\"[^}]*} (\\d+)");

  @Test
  void secondConsumerIsRefusedAndStaysSoWhileTheFirstIsDown() throws IOException {
    startRelay();
    commitAndAwait("A", consumer);
    var second = consumerOn(newDatabase());
    var sameProducer =
        engine == Engine.POSTGRES ? keep(Served.producer(folder, 1000, settings)) : producer;
    var refused = keep(Served.relay(sameProducer.port(), second.port()));
    commitAndAwait("B", consumer);
    awaitRefusal(refused, consumer, second);

    shutDown(consumer);
    commit("C");
    // Two relays offer once a second each, so this outlasts the timeout for a new consumer.
    long before = offers(sameProducer);
    await().atMost(Duration.ofSeconds(60)).until(() -> offers(sameProducer) > before + 14);
    consumer = restarted(consumer, firstDatabase());

    awaitText(consumer, "/projection/C", "\"last_seq\":1");
    assertThat(flows(second, "/inbox")).isEmpty();
    assertNothingLost();
    assertCheckPasses();
  }

  @Test
  void newConsumerReplacesALostOneWhichIsRefusedWhenItComesBack() throws IOException {
    var firstRelay = startRelay();
    commitAndAwait("A", consumer);
    shutDown(consumer);
    var second = consumerOn(newDatabase());
    keep(Served.relay(producer.port(), second.port()));
    awaitText(second, "/projection/A", "\"last_seq\":1");

    consumer = restarted(consumer, firstDatabase());
    // Until its next offer, the first relay may still deliver; only its receipts are refused.
    awaitRefusal(firstRelay, second, consumer);
    commitAndAwait("B", second);

    assertThat(flows(consumer, "/inbox")).containsOnly("A");
    awaitText(producer, "/metrics", "inorder_consumer_displaced 1");
  }

  @Test
  void emptiedConsumerIsRefilledByBothOfItsRelays() {
    var relays = List.of(startRelay(), startRelay());
    commitAndAwait("A", consumer);
    shutDown(consumer);
    consumer = restarted(consumer, newDatabase());
    commitAndAwait("B", consumer);
    awaitText(consumer, "/projection/A", "\"last_seq\":1");
    // A relay whose delivery failed is ready again after two empty claims at the latest.
    await().atMost(Duration.ofSeconds(90)).until(() -> relays.stream().allMatch(this::isReady));
    assertThat(get(producer, "/metrics")).contains("inorder_consumer_displaced 0");
  }

  @Test
  @Tag("proof")
  void refusedConsumerTakesOverOnceTheFirstHasNoRelay() throws IOException {
    var first = startRelay();
    commitAndAwait("A", consumer);
    var second = consumerOn(newDatabase());
    var relay = keep(Served.relay(producer.port(), second.port()));
    awaitRefusal(relay, consumer, second);

    shutDown(first);

    await().atMost(Duration.ofSeconds(90)).until(() -> flows(second, "/projection").contains("A"));
    awaitText(relay, "/health/ready", "200 ");
    awaitText(producer, "/metrics", "inorder_consumer_displaced 1");
  }

  private boolean isReady(Served relay) {
    return get(relay, "/health/ready").startsWith("200");
  }

  void assertCopyIsRefused(Served copy) throws IOException {
    awaitRefusal(keep(Served.relay(producer.port(), copy.port())), consumer, copy);
    commitAndAwait("Z", consumer);
    assertThat(flows(copy, "/inbox")).containsOnly("A");
    assertNothingLost();
  }

  private void awaitRefusal(Served relay, Served paired, Served other) throws IOException {
    awaitText(
        relay,
        "/health/ready",
        "503 ",
        "delivers to consumer %s at http://127.0.0.1:%d".formatted(id(paired), paired.port()),
        "consumer %s at http://127.0.0.1:%d".formatted(id(other), other.port()),
        "RELAY_CONSUMER_URL");
    awaitText(relay, "/metrics", "inorder_relay_failing{side=\"producer\"} 1");
  }

  void assertNothingLost() {
    assertThat(get(producer, "/metrics")).contains("inorder_events_lost_total 0.0");
  }

  private void commit(String flow) {
    assertThat(
            advance(flow, flow + 1, "reserved", ",\"expected_seq\":0,\"payload\":{\"amount\":3}"))
        .startsWith("201");
  }

  void commitAndAwait(String flow, Served at) {
    commit(flow);
    awaitText(at, "/projection/" + flow, "\"last_seq\":1");
    awaitText(producer, "/flows/" + flow, "\"accepted\":1", "\"applied\":1");
  }

  private long offers(Served at) {
    return OFFERS
        .matcher(get(at, "/metrics"))
        .results()
        .mapToLong(count -> Long.parseLong(count.group(1)))
        .sum();
  }

  String id(Served service) throws IOException {
    return new ObjectMapper()
        .readTree(get(service, "/progress/consumer").substring(4))
        .required("consumer")
        .asText();
  }

  String firstDatabase() {
    return settings.getOrDefault("CONSUMER_DB", "");
  }

  String newDatabase() {
    return engine == Engine.POSTGRES
        ? PostgresServer.newPlace()
        : folder.resolve(UUID.randomUUID() + ".db").toString();
  }

  Served consumerOn(String database) {
    return consumerOn(database, 0);
  }

  Served restarted(Served stopped, String database) {
    return consumerOn(database, stopped.port());
  }

  Served consumerOn(String database, int port) {
    var own = new HashMap<>(settings);
    own.putAll(Map.of("CONSUMER_DB", database, "CONSUMER_PORT", Integer.toString(port)));
    return keep(Served.consumer(folder, 1000, own));
  }
}
