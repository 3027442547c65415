package dev.inorder.system.crash;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.storage.service.Storage;
import dev.inorder.system.Processes;
import dev.inorder.system.SampleFlow;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Events go by a real broker, and everything on their way fails once. */
@Tag("proof")
@Processes({})
class KafkaIT extends StackTest {
  private static final int FLOWS = TestSize.of(60, 24);

  private static KafkaBroker broker;

  private final String topic = "events-" + UUID.randomUUID();
  private final List<SampleFlow> flows = new ArrayList<>();
  private final Map<String, String> databases = new HashMap<>();

  @BeforeAll
  static void startBroker() {
    broker = KafkaBroker.begin();
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  /** A relay that was killed is missed as soon as the broker allows. */
  @Override
  public Surroundings surroundings() {
    var client = folder.resolve("kafka.properties");
    try {
      Files.writeString(client, "session.timeout.ms=6000");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return super.surroundings()
        .with(
            Map.ofEntries(
                Map.entry("RELAY_TRANSPORT", "kafka"),
                Map.entry("RELAY_KAFKA", broker.address()),
                Map.entry("RELAY_TOPIC", topic),
                Map.entry("RELAY_KAFKA_PROPERTIES", client.toString()),
                Map.entry("PRODUCER_LEASE_MS", "6000")));
  }

  @Override
  public Storage storage(Service service) {
    var url = databases.get(service.prefix() + "DB");
    return url == null ? super.storage(service) : Storage.of(url);
  }

  /** The other tests here run on SQLite. */
  static List<Engine> engines() {
    return TestSize.of(Engine.all(), List.of(Engine.all().getLast()));
  }

  @ParameterizedTest
  @MethodSource("engines")
  @Processes({Service.CONSUMER, Service.RELAY})
  void whateverFailsOnTheWayEveryStepIsAppliedOnceAndInOrder(Engine engine) throws Exception {
    databases.putAll(databases(engine));
    stack.start(Service.PRODUCER, databases);
    stack.start(Service.CONSUMER, databases);
    SampleFlow.registerTypes(producer(), consumer());
    stack.start(Service.RELAY);
    try (var meddler = new TopicMeddler(broker.address(), topic)) {
      var first = commit().getFirst();
      await().until(() -> isWhole(first));

      meddler.growTo(7);
      var another = new Client(stack.startAnotherRelay().url());
      var inFlight = commit().getFirst();
      await().until(() -> accepted(inFlight) > 0);
      stack.kill(Service.RELAY);
      meddler.repeatBackwards();

      commit();
      broker.kill();
      awaitHealth(another, "request to the broker failed");
      commit();
      broker.start();
      stack.kill(Service.CONSUMER);
      var last = commit().getLast();
      await()
          .until(() ->
              explain(last)
                  .path("why")
                  .asText()
                  .contains(
                      "in flight on a durable transport. Delivery to the consumer is failing: "));
      assertThat(accepted(last)).isZero();
      stack.start(Service.CONSUMER, databases);

      await().until(() -> flows.stream().allMatch(this::isWhole));
      await().until(() -> meddler.left() == 0);
    }
    assertThat(flows).allSatisfy(flow -> flow.assertApplied(consumer()));
    assertThat(faults()).isEmpty();
    assertThat(consumerTables().count("effect")).isEqualTo(SampleFlow.eventsOf(flows));
  }

  @Test
  @Processes({Service.PRODUCER, Service.CONSUMER})
  void replayOfTheTopicAfterRetentionAndErasureStoresNothing() throws Exception {
    stack.start(Service.PRODUCER, Map.of("PRODUCER_RETENTION", "1s"));
    stack.start(Service.CONSUMER, Map.of("CONSUMER_RETENTION", "1s"));
    SampleFlow.registerTypes(producer(), consumer());
    stack.start(Service.RELAY);
    var person = "/flows/person:1";
    var marker = "erase-me@example.com";
    var advance =
        "{\"event_id\":\"p1\",\"kind\":\"order.placed\",\"payload\":{\"total\":1,\"mail\":\"%s\"}}"
            .formatted(marker);
    assertThat(producer().post(person + "/advance", advance).status()).isEqualTo(201);
    assertThat(
            producer()
                .post(person + "/erase", "{\"actor\":\"ann\",\"reason\":\"a request\"}")
                .status())
        .isEqualTo(200);
    commit();
    await().until(() -> producer().get(person).body().path("erasure").asText().equals("erased"));
    await().until(() -> flows.stream().allMatch(this::isWhole));
    var kept = "WHERE flow_id <> 'person:1'";
    await().until(() -> producerTables().count("outbox " + kept) <= 1);
    await().until(() -> consumerTables().count("inbox " + kept) <= 2);
    var totals = "SELECT accepted, applied FROM ledgers";
    var before = consumerTables().rows(totals);

    try (var meddler = new TopicMeddler(broker.address(), topic)) {
      meddler.repeatBackwards();
      await().until(() -> meddler.left() == 0);
    }

    assertThat(consumerTables().rows(totals)).isEqualTo(before);
    assertThat(faults()).isEmpty();
    for (var file : List.of("producer.db", "producer.db-wal", "consumer.db", "consumer.db-wal")) {
      assertThat(Files.readString(folder.resolve(file), ISO_8859_1).contains(marker))
          .as("the marker is in %s", file)
          .isFalse();
    }
  }

  /** The consumer has an old event that the producer lacks, as after an unnoticed rollback. */
  @Test
  void seqThatIsUsedAgainAfterItsEventWasDeletedIsQuarantined() {
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER, Map.of("CONSUMER_RETENTION", "1s"));
    List.of(producer(), consumer())
        .forEach(each -> each.put("/flow-types/log", "{\"type\":\"log\"}"));
    stack.start(Service.RELAY);
    note("first");
    await().until(() -> consumer().get("/projection/first").body().path("last_seq").asInt() == 1);
    consumer()
        .post(
            "/inbox?committed_at=" + Timestamp.of(Instant.now().minusSeconds(3600)),
            """
            {"flow_id":"reused","event_id":"lost","seq":1,"schema":1,"kind":"log.noted","payload":{}}
            """);
    await().until(() -> consumer().get("/projection/reused").body().path("last_seq").asInt() == 1);
    note("newest");
    await().until(() -> consumer().get("/projection/reused").body().has("base"));

    note("reused");

    await()
        .untilAsserted(() ->
            assertThat(producer().get("/flows/reused").body().toString())
                .contains("sequence_conflict", "\"applied\":0"));
  }

  @Test
  void aRelayThatDoesNotReachTheConsumerLeavesTheTopicToOneThatDoes() {
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER);
    SampleFlow.registerTypes(producer(), consumer());
    // That of somebody else, who answers, and never with what is asked for.
    var producer = producer().url().toString();
    stack.start(Service.RELAY, Map.of("RELAY_CONSUMER_URL", producer));
    stack.startAnotherRelay().url();
    commit();
    await().atMost(Duration.ofMinutes(2)).until(() -> flows.stream().allMatch(this::isWhole));
  }

  @Test
  void consumerProtocolAndGzipWorkAndATopicLimitIsReportedUntilItIsRaised() throws Exception {
    var relay = startWith("group.protocol=consumer\ncompression.type=gzip");
    awaitHealth(relay, "\"ready\"");
    try (var meddler = new TopicMeddler(broker.address(), topic)) {
      meddler.set("max.message.bytes", "100");
      advanceUntilHealth(relay, "max.message.bytes");
      meddler.set("max.message.bytes", "1000000");
      await().until(() -> consumerTables().count("effect") == producerTables().count("outbox"));
      awaitHealth(relay, "\"ready\"");
    }
  }

  @Test
  void settingThatPreventsWritesIsNamedByReadiness() throws Exception {
    advanceUntilHealth(startWith("max.request.size=100"), "max.request.size");
  }

  @Test
  void settingThatCanNeverWorkIsNamedAtTheStart() {
    assertThatThrownBy(() -> startWith("delivery.timeout.ms=1"))
        .hasMessageContaining("sets delivery.timeout.ms=1");
  }

  private void note(String flow) {
    var body = "{\"event_id\":\"%s\",\"kind\":\"log.noted\"}".formatted(flow);
    assertThat(producer().post("/flows/" + flow + "/advance", body).status()).isEqualTo(201);
  }

  private Client startWith(String properties) throws IOException {
    Files.writeString(folder.resolve("kafka.properties"), properties);
    return stack.startAll().client(Service.RELAY);
  }

  /** A broker applies a changed setting some time after it has confirmed the change. */
  private void advanceUntilHealth(Client relay, String text) {
    await()
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(() -> {
          advance(Step.of(UUID.randomUUID().toString(), AMOUNT).getFirst());
          assertThat(relay.get("/health/ready").body().toString()).contains(text);
        });
  }

  private static void awaitHealth(Client relay, String text) {
    await()
        .untilAsserted(
            () -> assertThat(relay.get("/health/ready").body().toString()).contains(text));
  }

  private static Map<String, String> databases(Engine engine) {
    return switch (engine) {
      case SQLITE -> Map.of();
      case POSTGRES ->
          Map.of(
              "PRODUCER_DB", PostgresServer.newPlace(), "CONSUMER_DB", PostgresServer.newPlace());
    };
  }

  /** Commits many flows at once, all their steps. */
  private List<SampleFlow> commit() {
    var added = SampleFlow.range(flows.size(), flows.size() + FLOWS);
    flows.addAll(added);
    var advances = new StringJoiner(",", "{\"advances\":[", "]}");
    added.forEach(flow -> flow.requests().forEach(request -> advances.add(request.batchItem())));
    var results = producer().post("/flows/advance", advances.toString()).body().path("results");
    assertThat(results)
        .hasSize(Math.toIntExact(SampleFlow.eventsOf(added)))
        .allMatch(result -> result.path("status").asInt() == 201);
    return added;
  }

  private boolean isWhole(SampleFlow flow) {
    var ledgers = producer().get("/flows/" + flow.id().encoded()).body().path("ledgers");
    return ledgers.path("accepted").asInt() == flow.length()
        && ledgers.path("applied").asInt() == flow.length();
  }

  private int accepted(SampleFlow flow) {
    return producer()
        .get("/flows/" + flow.id().encoded())
        .body()
        .path("ledgers")
        .path("accepted")
        .asInt();
  }

  private JsonNode explain(SampleFlow flow) {
    return producer().get("/flows/" + flow.id().encoded() + "/explain").body();
  }
}
