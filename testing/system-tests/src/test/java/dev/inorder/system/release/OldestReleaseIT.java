package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static dev.inorder.system.release.Build.CURRENT;
import static dev.inorder.system.release.Build.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.storage.Database;
import dev.inorder.storage.OldestRelease;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.sqlite.SqliteDatabase;
import dev.inorder.system.handlers.Receiver;
import dev.inorder.system.handlers.ReceiverLog;
import dev.inorder.system.handlers.ReceiverLog.Entry;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the real previous release does once a database needs a newer one, and what a restore undoes.
 */
@Tag("proof")
class OldestReleaseIT {
  private static final String ENGINES = "dev.inorder.fixtures.Engine#all";
  private static final String HAS_POSTGRES = "dev.inorder.fixtures.PostgresServer#isInstalled";
  private static final OldestRelease FEATURE = new OldestRelease(ReleaseNumber.CURRENT, "labels");

  @TempDir Path folder;
  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private String url = "";

  @AfterEach
  void stop() {
    nodes.forEach(NodeProcess::close);
  }

  @ParameterizedTest
  @MethodSource(ENGINES)
  void previousReleaseRefusesAfterAFirstUseAndStartsOnAnEarlierBackup(Engine engine)
      throws Exception {
    var node = node(engine);
    start(node, CURRENT.home());
    append(node, 1);
    var backup = folder.resolve("backup").toString();
    if (engine == Engine.SQLITE) {
      CURRENT.run(folder, "backup", backup, "--node=" + node.file());
    } else {
      PostgresServer.shared().client("pg_dump", dbname(), "--format=custom", "--file=oldest");
    }
    node.close();

    try (var database = openConsumer(node)) {
      use(database);
    }
    assertThatThrownBy(() -> start(node, PREVIOUS.home())).hasMessage("node did not start");
    assertThat(node.process().ended().join()).isEqualTo(1);
    assertThat(log).anyMatch(line -> line.contains("was written by a newer version"));
    start(node, CURRENT.home());
    assertThat(log).anyMatch(line -> line.endsWith("and needs " + FEATURE));
    append(node, 2);
    node.close();

    if (engine == Engine.SQLITE) {
      PREVIOUS.run(folder, "restore", "consumer", backup, "--node=" + node.file());
    } else {
      PostgresServer.shared().client("pg_restore", dbname(), "--clean", "oldest");
    }
    start(node, PREVIOUS.home());
    awaitApplied(node, engine == Engine.SQLITE ? 2 : 1);
  }

  /** The record of the upgrade must go back with the tables that it describes. */
  @Test
  @EnabledIf(HAS_POSTGRES)
  void dumpFromBeforeTheUpgradeIsUpgradedAgain() {
    var node = node(Engine.POSTGRES);
    start(node, PREVIOUS.home());
    append(node, 1);
    node.close();
    PostgresServer.shared().client("pg_dump", dbname(), "--format=custom", "--file=earlier");
    start(node, CURRENT.home());
    node.close();
    PostgresServer.shared()
        .client("psql", dbname(), "--command=DROP SCHEMA outbox, inbox, inbox_shop CASCADE");
    PostgresServer.shared().client("pg_restore", dbname(), "earlier");

    log.clear();
    start(node, CURRENT.home());

    awaitApplied(node, 1);
    assertThat(log).filteredOn(line -> line.contains("migrating the database")).hasSize(3);
  }

  @Test
  @EnabledIf(HAS_POSTGRES)
  void firstUseWaitsForARunningPreviousReleaseAndStopsOneThatItMissed() {
    var previous = node(Engine.POSTGRES);
    start(previous, PREVIOUS.home());
    start(node(Engine.POSTGRES), CURRENT.home());
    var replica = "a replica of Inorder " + Release.latest().number();

    try (var database = openConsumer(previous)) {
      await()
          .untilAsserted(() ->
              assertThatThrownBy(() ->
                      database.write(tx -> {
                        database.requireRelease(tx, FEATURE);
                        throw new IllegalStateException("no replica was found");
                      }))
                  .hasMessageContainingAll(FEATURE.toString(), replica));
      assertThat(log).noneMatch(line -> line.contains("a replica of"));

      database.write(tx -> {
        FEATURE.record(tx, ConsumerSchema.POSTGRES);
        return true;
      });
    }

    await().until(() -> previous.consumer().get("/health/ready").status() == 503);
    await().until(() -> log.stream().anyMatch(line -> line.contains("it needs " + FEATURE)));
  }

  /** Each release stores a Kafka subscription in a form of its own. */
  @ParameterizedTest
  @MethodSource(ENGINES)
  void adjacentReleasesPublishEachOthersKafkaSubscriptions(Engine engine) {
    try (var broker = KafkaBroker.begin()) {
      var topic = new ScratchTopic(broker, "shop").create();
      var node = node(engine, "kafka: " + broker.address());
      int seq = 0;
      for (var build : List.of(CURRENT, PREVIOUS, CURRENT)) {
        start(node, build.home());
        append(node, ++seq);
        node.consumer()
            .put(
                "/subscriptions/s" + seq,
                "{\"from\":\"beginning\",\"kafka\":{\"topic\":\"shop\"}}");
        // Every subscription so far has published every event.
        int records = seq * seq;
        await().until(() -> topic.records().size() >= records);
        node.close();
      }
    }
  }

  @Test
  @EnabledIf(HAS_POSTGRES)
  void previousReleaseDeliversWhatFollowsAGroupsSkipAndABulkRetry() throws Exception {
    var isRepaired = new AtomicBoolean();
    int port = FreePort.find();
    var previous = node(Engine.POSTGRES);
    var current = node(Engine.POSTGRES);
    try (var ignored =
        new Receiver(port, folder.resolve("receiver.log"), body -> isRepaired.get())) {
      start(previous, PREVIOUS.home());
      previous.consumer().put("/subscriptions/s", "{" + Receiver.webhook(port) + "}");
      for (int seq = 1; seq <= 3; seq++) {
        append(previous, seq);
      }
      awaitFailure(previous, 1);
      start(current, CURRENT.home());
      var group =
          "\"group\":"
              + current.consumer().get("/subscriptions/s/errors").body().at("/items/0/group");
      act(current, "pause", "");
      var plan = act(current, "skip", group + ",\"dry_run\":true,").path("plan");
      assertThat(act(current, "skip", group + ",\"plan\":" + plan + ",").path("done").asInt())
          .isEqualTo(1);
      act(current, "resume", "");
      current.close();
      awaitFailure(previous, 2);

      start(current, CURRENT.home());
      act(current, "pause", "");
      assertThat(act(current, "retry", "").path("done").asInt()).isEqualTo(1);
      current.close();
      isRepaired.set(true);
      act(previous, "resume", "");

      await()
          .untilAsserted(() ->
              assertThat(ReceiverLog.read(folder.resolve("receiver.log")))
                  .filteredOn(Entry::isAcknowledgement)
                  .extracting(Entry::seq)
                  .containsExactly(2L, 3L));
    }
  }

  private static void awaitFailure(NodeProcess node, int seq) {
    await()
        .until(
            () -> node.consumer().get("/subscriptions/s").body(),
            status -> status.at("/last_error/seq").asInt() == seq);
  }

  private static JsonNode act(NodeProcess node, String action, String members) {
    var body = "{" + members + WebhookReceiver.OPERATOR.substring(1);
    var reply = node.consumer().post("/subscriptions/s/" + action, body);
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(200);
    return reply.body();
  }

  private static void use(Database database) {
    database.write(tx -> {
      database.requireRelease(tx, FEATURE);
      return true;
    });
  }

  private static void append(NodeProcess node, int seq) {
    var event = "{\"kind\":\"log.noted\",\"payload\":{}}";
    assertThat(node.producer().post("/flows/log:a/advance?event_id=new", event).word())
        .isEqualTo("committed");
    awaitApplied(node, seq);
  }

  private static void awaitApplied(NodeProcess node, int seq) {
    await()
        .until(
            () -> node.consumer().get("/projection/log:a?source=shop").body(),
            flow -> flow.path("last_seq").asInt() == seq);
  }

  private Database openConsumer(NodeProcess node) {
    var clock = InstantSource.system();
    return url.isEmpty()
        ? SqliteDatabase.open(
            node.file().resolveSibling("data/shop/consumer.db"),
            ConsumerSchema.SQLITE,
            clock,
            ignored -> {})
        : PostgresDatabase.open(
            Release.in(url).consumer(), ConsumerSchema.POSTGRES, clock, ignored -> {});
  }

  private String dbname() {
    return "--dbname=" + url.substring("jdbc:".length());
  }

  private static void start(NodeProcess node, Path home) {
    node.startFrom(home);
    node.awaitStart();
  }

  /** On PostgreSQL, a test's nodes are replicas of each other. */
  private NodeProcess node(Engine engine, String... keys) {
    if (engine == Engine.POSTGRES && url.isEmpty()) {
      url = ReleasedData.newDatabase();
    }
    var node =
        new NodeProcess(
            "shop",
            CURRENT.in(folder.resolve("replica-" + nodes.size())),
            line -> {
              System.out.println(line);
              log.add(line);
            });
    nodes.add(node);
    node.configure(
        "flows: %s\nupstreams: {shop: {from: beginning}}\n%s\n%s"
            .formatted(
                Release.latest().file("flows"),
                url.isEmpty() ? "" : "database: " + url,
                String.join("\n", keys)));
    return node;
  }
}
