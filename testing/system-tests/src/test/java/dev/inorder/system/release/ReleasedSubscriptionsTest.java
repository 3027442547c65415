package dev.inorder.system.release;

import static dev.inorder.fixtures.kafka.ScratchTopic.header;
import static dev.inorder.system.StackTest.await;
import static dev.inorder.system.StackTest.runCommand;
import static dev.inorder.system.release.WebhookReceiver.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.api.ServedNode;
import dev.inorder.system.command.RecordedSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The current node on a release's misses, skips, unfinished replays and Kafka subscriptions; see
 * the node {@code branch} in src/test/released/README.md.
 */
@Tag("proof")
class ReleasedSubscriptionsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NODE = "branch";

  /** These events are in the notation of {@link Handled}. */
  private static final String WAITING = "last 2,waiting 1,waiting 2";

  private static final String MISSED = "first 2,held 2";
  private static final String HANDLED = "based 2,first 1,held 1,last 1," + MISSED;
  private static final String STORED = HANDLED + "," + WAITING;
  private static final String RELEASED_CLUSTER = "cmVsZWFzZS0wLjUtZGF0YQ";

  @TempDir Path folder;
  @AutoClose private final KafkaBroker broker = KafkaBroker.begin();
  @AutoClose private final WebhookReceiver receiver = new WebhookReceiver();
  private final ScratchTopic topic = new ScratchTopic(broker, "branch.loan").create();
  private final ScratchTopic tagged = new ScratchTopic(broker, "tagged").create();

  ReleasedSubscriptionsTest() throws IOException {}

  static List<Release> releases() {
    return Release.since(Release.V0_4);
  }

  static Stream<Arguments> releasesAndEngines() {
    return Release.onEachEngine(releases());
  }

  @ParameterizedTest
  @MethodSource("releasesAndEngines")
  void subscriptionsContinueAfterAnUpgrade(Release release, Engine engine) throws Exception {
    var nodes = new ReleasedNodes(release, engine, folder);
    nodes.install(NODE);
    try (var node = start(nodes)) {
      if (hasDecisions(release)) {
        acceptTheOtherCluster(node.consumer());
        awaitQueued(node.consumer(), "mirror");
      }
      nodes.replayRecording(NODE, node.consumer());
      finishSubscriptions(node.consumer(), release, engine);
      if (engine == Engine.POSTGRES) {
        if (hasDecisions(release)) {
          finishRebuild(node.consumer(), "totals");
        }
        Handled.takeOnly(nodes.inbox(NODE), "totals", STORED);
      }
      newTopicGetsTheReleasedRecords(node.consumer(), release.recording("kafka/records", engine));
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void subscriptionsContinueFromABackup(Release release) throws Exception {
    var nodes = new ReleasedNodes(release, Engine.SQLITE, folder);
    var backup = folder.resolve("backup");
    release.copy("nodes/backup", backup);
    runCommand("restore", "all", backup.toString(), "--node=" + nodes.copyFile(NODE));
    try (var node = start(nodes)) {
      var consumer = node.consumer();
      runCommand("resume", "--producer=" + node.producer().url(), "--consumer=" + consumer.url());
      resume(consumer, "events");
      resume(consumer, "stock");
      if (hasDecisions(release)) {
        resume(consumer, "tagged");
        resume(consumer, "mail");
        acceptTheOtherCluster(consumer);
      }
      finishSubscriptions(consumer, release, Engine.SQLITE);
    }
  }

  private ServedNode start(ReleasedNodes nodes) throws SQLException {
    receiver.redirect(nodes.inbox(NODE));
    receiver.repair();
    return nodes.start(NODE, Map.of("KAFKA", broker.address()));
  }

  private void finishSubscriptions(Client consumer, Release release, Engine engine)
      throws IOException {
    onlyWaitingEventsArePublished(consumer);
    missesAreReplayedOrAcknowledged(consumer);
    if (hasDecisions(release)) {
      ownHeadersArePublished();
      skipsAreListedUntilTheyAreReplayed(consumer);
      resentEventsAreNoHistory(consumer);
      finishRebuild(consumer, "report");
      receiver.awaitOnly(consumer, "report", STORED);
      Handled.assertOnceInOrder(receiver.historyAt("/report"), HANDLED);
    } else {
      awaitQueued(consumer, "report");
      resume(consumer, "report");
      receiver.awaitOnly(consumer, "report", STORED);
    }
    retriesKeepTheirIdsAndBodies(release.webhookRequests(engine));
  }

  /** Whether the fixture has skips, resends, rebuilds and remembered topics. */
  private static boolean hasDecisions(Release release) {
    return release.compareTo(Release.V0_5) >= 0;
  }

  /** This test's broker is not the one that the release has remembered. */
  private void acceptTheOtherCluster(Client consumer) {
    for (var held : Map.of("events", topic, "tagged", tagged).entrySet()) {
      var path = "/subscriptions/%s/topics".formatted(held.getKey());
      var status =
          await()
              .until(
                  () -> consumer.get(path).body().at("/items/0"),
                  item -> item.path("held").asBoolean());
      assertThat(status.path("topic").asText()).isEqualTo(held.getValue().name());
      assertThat(status.at("/remembered/cluster_id").asText()).isEqualTo(RELEASED_CLUSTER);
      assertThat(held.getValue().records()).isEmpty();
      operate(consumer, path + "/accept", "\"change\":\"cluster\"");
    }
  }

  private void ownHeadersArePublished() {
    await()
        .untilAsserted(() ->
            assertThat(tagged.records())
                .map(record -> header(record, "id") + " " + header(record, "eventType"))
                .containsExactlyInAnyOrder(
                    "last2 loan.noted", "waiting1 loan.opened", "waiting2 loan.noted"));
  }

  /** A skipped event is not history. */
  private void skipsAreListedUntilTheyAreReplayed(Client consumer) {
    receiver.awaitOnly(consumer, "mail", WAITING);
    assertThat(skips(consumer)).containsExactlyInAnyOrder("loan:first 2 anna", "loan:last 1 anna");

    operate(consumer, "/subscriptions/mail/replay", "\"skipped\":true,\"flow_id\":\"loan:first\"");
    receiver.awaitOnly(consumer, "mail", WAITING + ",first 2");
    assertThat(receiver.historyAt("/mail")).isEmpty();
    assertThat(skips(consumer)).containsExactly("loan:last 1 anna");
  }

  private void resentEventsAreNoHistory(Client consumer) {
    awaitQueued(consumer, "mirror");
    resume(consumer, "mirror");
    receiver.awaitOnly(consumer, "mirror", WAITING + ",held 1,held 2");
    assertThat(receiver.historyAt("/mirror")).isEmpty();
  }

  /** Only a forced resume ends a rebuild's pause. */
  private static void finishRebuild(Client consumer, String name) {
    awaitQueued(consumer, name);
    var path = "/subscriptions/" + name + "/resume";
    assertThat(consumer.post(path, OPERATOR).status()).isEqualTo(409);
    operate(consumer, path, "\"force\":true");
  }

  private static void awaitQueued(Client consumer, String name) {
    await().until(() -> !consumer.get("/subscriptions/" + name).body().has("to_replay"));
  }

  private void onlyWaitingEventsArePublished(Client consumer) {
    await().until(() -> consumer.get("/subscriptions/events").body().path("lag").asInt(1) == 0);
    assertThat(topic.records())
        .map(record -> header(record, "id") + " after " + header(record, "ce_previoussequence"))
        .containsExactlyInAnyOrder(
            "last2 after 0000000000000001",
            "waiting1 after 0000000000000000",
            "waiting2 after 0000000000000001")
        .containsSubsequence("waiting1 after 0000000000000000", "waiting2 after 0000000000000001");
  }

  private void missesAreReplayedOrAcknowledged(Client consumer) {
    receiver.awaitOnly(consumer, "stock", WAITING);
    assertThat(misses(consumer))
        .containsExactlyInAnyOrder("kind_absent 2", "deleted_at_consumer 1");

    operate(consumer, "/subscriptions/stock/replay", "\"missed\":true");
    receiver.awaitOnly(consumer, "stock", WAITING + "," + MISSED);
    assertThat(misses(consumer)).containsExactly("deleted_at_consumer 1");

    operate(consumer, "/subscriptions/stock/acknowledge", "\"events\":1");
    assertThat(misses(consumer)).isEmpty();
  }

  /** A receiver that has handled the release's attempt must recognise the next one as a repeat. */
  private void retriesKeepTheirIdsAndBodies(Path requests) throws IOException {
    for (var line : Files.readAllLines(requests)) {
      var request = JSON.readTree(line);
      var released = (ObjectNode) JSON.readTree(request.path("body").asText());
      var retry = receiver.body(request.path("path").asText(), request.path("id").asText());
      assertThat(RecordedSession.differences("", released.without("attempt"), retry)).isEmpty();
    }
  }

  /** The records of loan:based differ, because retention has since deleted its first event. */
  private void newTopicGetsTheReleasedRecords(Client consumer, Path file) throws IOException {
    var copy = new ScratchTopic(broker, "copy").create();
    var definition = "{\"from\":\"beginning\",\"kafka\":{\"topic\":\"copy\"}}";
    assertThat(consumer.put("/subscriptions/copy", definition).status()).isEqualTo(201);
    await().until(() -> copy.records().size() >= STORED.split(",").length);
    var published = JSON.createObjectNode();
    copy.records().forEach(record -> published.set(header(record, "id"), json(record)));

    var released = JSON.createObjectNode();
    for (var line : Files.readAllLines(file)) {
      var record = JSON.readTree(line);
      if (!record.path("key").asText().equals("loan:based")) {
        released.set(record.at("/headers/id").asText(), record);
      }
    }
    assertThat(released).hasSize(5);
    assertThat(RecordedSession.differences("", released, published)).isEmpty();
  }

  private static JsonNode json(ConsumerRecord<String, String> record) {
    var json = JSON.createObjectNode().put("key", record.key()).put("value", record.value());
    var headers = json.putObject("headers");
    record.headers().forEach(each -> headers.put(each.key(), header(record, each.key())));
    return json;
  }

  private static List<String> misses(Client consumer) {
    return consumer
        .get("/missed")
        .body()
        .path("items")
        .valueStream()
        .map(miss -> miss.path("cause").asText() + " " + miss.path("events"))
        .toList();
  }

  private static List<String> skips(Client consumer) {
    return consumer
        .get("/subscriptions/mail/skipped")
        .body()
        .path("items")
        .valueStream()
        .map(skip ->
            "%s %s %s"
                .formatted(
                    skip.path("flow_id").asText(), skip.path("seq"), skip.path("actor").asText()))
        .toList();
  }

  private static void resume(Client consumer, String name) {
    assertThat(consumer.post("/subscriptions/" + name + "/resume", OPERATOR).status())
        .isEqualTo(200);
  }

  private static void operate(Client consumer, String path, String member) {
    var response = consumer.post(path, OPERATOR.replace("}", "," + member + "}"));
    assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
  }
}
