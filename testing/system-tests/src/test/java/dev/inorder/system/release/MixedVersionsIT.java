package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The real services of 0.3 together with the current ones. */
@Tag("proof")
class MixedVersionsIT {
  private static final String FLOWS = Release.V0_3.file("nodes/flows").toString();
  private static final String SOURCE = "?source=library";

  private static Path releasedHome = Path.of("");

  @TempDir Path folder;
  private final List<AutoCloseable> running = new ArrayList<>();

  enum Version {
    RELEASED,
    CURRENT
  }

  @BeforeAll
  static void buildRelease() throws IOException, InterruptedException {
    releasedHome = ReleaseBuild.of(Release.V0_3);
  }

  @AfterEach
  void stop() throws Exception {
    for (var process : running.reversed()) {
      process.close();
    }
  }

  static List<Set<Service>> releasedServices() {
    return List.of(
        Set.of(Service.RELAY),
        Set.of(Service.RELAY, Service.CONSUMER),
        Set.of(Service.RELAY, Service.PRODUCER));
  }

  @ParameterizedTest
  @MethodSource("releasedServices")
  void releasedRelayDeliversEventsTimeoutsAndErasures(Set<Service> released) {
    var producerProcess =
        start(Service.PRODUCER, released, Map.of("PRODUCER_PORT", "0", "PRODUCER_FLOWS", FLOWS));
    var consumerProcess =
        start(Service.CONSUMER, released, Map.of("CONSUMER_PORT", "0", "CONSUMER_FLOWS", FLOWS));
    var producer = new Client(producerProcess.url());
    var consumer = new Client(consumerProcess.url());
    start(
        Service.RELAY,
        released,
        Map.of(
            "RELAY_PORT", "0",
            "RELAY_PRODUCER_URL", producer.url().toString(),
            "RELAY_CONSUMER_URL", consumer.url().toString()));

    deliverEventsTimeoutAndErasure(producer, consumer, "");
  }

  @ParameterizedTest
  @EnumSource
  void readerFollowsAProducerOfTheOtherVersion(Version ofReader) {
    var ofProducer = ofReader == Version.RELEASED ? Version.CURRENT : Version.RELEASED;
    var library = startNode("library", ofProducer, "flows: " + FLOWS);
    var billing = startNode("billing", ofReader, upstream(library));
    library.awaitStart();
    billing.awaitStart();

    deliverEventsTimeoutAndErasure(library.producer(), billing.consumer(), SOURCE);
    parkAndRelease(library.producer(), billing.consumer());

    var late = startNode("late", ofReader, upstream(library));
    await().untilAsserted(() -> assertFlow(late.consumer(), "loan:gone" + SOURCE, "2 @erased"));
  }

  /** Each reader replica fetches from the producer replica of its own version. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void releasedReplicasKeepWorkingBesideUpgradedOnes() throws Exception {
    var libraryKeys = "flows: %s\ndatabase: %s".formatted(FLOWS, ReleasedData.newDatabase());
    var billingUrl = ReleasedData.newDatabase();
    var billingKeys =
        "database: %s\nsubscriptions: {charge: {kinds: [loan.*], from: beginning}}\n"
            .formatted(billingUrl);
    var oldLibrary = startNode("library", Version.RELEASED, libraryKeys);
    var oldBilling = startNode("billing", Version.RELEASED, billingKeys + upstream(oldLibrary));
    oldLibrary.awaitStart();
    oldBilling.awaitStart();
    append(oldLibrary.producer(), "loan:a", "opened");
    Handled.takeOnly(billingUrl, "charge", "a 1");

    var library = startNode("library", Version.CURRENT, libraryKeys);
    var billing = startNode("billing", Version.CURRENT, billingKeys + upstream(library));
    library.awaitStart();
    billing.awaitStart();
    var expected = new StringJoiner(",");
    for (int seq = 2; seq <= 7; seq++) {
      append((seq % 2 == 0 ? oldLibrary : library).producer(), "loan:a", "noted");
      expected.add("a " + seq);
    }
    Handled.takeOnly(billingUrl, "charge", expected.toString());
    assertFlow(oldBilling.consumer(), "loan:a" + SOURCE, "7 open");
    assertThat(
            billing
                .consumer()
                .post("/subscriptions/charge/replay", WebhookReceiver.OPERATOR)
                .status())
        .isEqualTo(200);
    Handled.takeOnly(billingUrl, "charge", "a 1," + expected);
    assertThat(billing.consumer().get("/missed").body().path("items")).isEmpty();
    assertThat(erase(library.producer(), "loan:a")).isEqualTo("erasing");
    await().until(() -> erase(oldLibrary.producer(), "loan:a"), "erased"::equals);

    oldBilling.close();
    append(oldLibrary.producer(), "loan:b", "opened");
    oldLibrary.close();
    Handled.takeOnly(billingUrl, "charge", "b 1");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void releasedReplicaLeavesKafkaToAnUpgradedOne() throws Exception {
    var broker = KafkaBroker.begin();
    running.add(broker);
    var topic = new ScratchTopic(broker, "shop.loan").create();
    var library = startNode("library", Version.CURRENT, "flows: " + FLOWS);
    var url = ReleasedData.newDatabase();
    var keys =
        "database: %s\n%s\nsubscriptions:\n  charge: {from: beginning}\n"
            .formatted(url, upstream(library));
    var released = startNode("billing", Version.RELEASED, keys);
    released.awaitStart();
    var withKafka = keys + "  events: {kafka: {topic: 'shop.{type}'}}\nkafka: " + broker.address();
    try (var current = startNode("billing", Version.CURRENT, withKafka)) {
      current.awaitStart();
    }

    append(library.producer(), "loan:a", "opened");
    Handled.takeOnly(url, "charge", "a 1");
    await()
        .until(
            () -> released.consumer().get("/subscriptions/events").body(),
            status ->
                status.path("state").asText().equals("down") && status.path("lag").asInt() == 1);

    startNode("billing", Version.CURRENT, withKafka).awaitStart();
    append(library.producer(), "loan:a", "noted");
    await()
        .untilAsserted(() ->
            assertThat(topic.records())
                .extracting(record -> ScratchTopic.header(record, "ce_type"))
                .containsExactly("loan.opened", "loan.noted"));
  }

  /** The current nodes only migrate, so every row is written by a released replica. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void releasedReplicasLoseNothingToSequencesThatAreTunedAfterTheUpgrade() throws Exception {
    var libraryUrl = ReleasedData.newDatabase();
    var libraryKeys = "flows: %s\ndatabase: %s".formatted(FLOWS, libraryUrl);
    var billingUrl = ReleasedData.newDatabase();
    var billingKeys =
        "database: %s\nsubscriptions: {charge: {kinds: [loan.*], from: beginning}}\n"
            .formatted(billingUrl);
    var library = startNode("library", Version.RELEASED, libraryKeys);
    var billing = startNode("billing", Version.RELEASED, billingKeys + upstream(library));
    library.awaitStart();
    billing.awaitStart();
    try (var newLibrary = startNode("library", Version.CURRENT, libraryKeys);
        var newBilling = startNode("billing", Version.CURRENT, billingKeys + upstream(library))) {
      newLibrary.awaitStart();
      newBilling.awaitStart();
    }

    int flow = 0;
    for (var change :
        List.of(
            "SELECT setval('%s', 100)",
            "SELECT setval('%s', 50)", "ALTER SEQUENCE %s CACHE 20", "ALTER SEQUENCE %s RESTART")) {
      execute(libraryUrl, change.formatted("outbox.outbox_position_seq"));
      execute(billingUrl, change.formatted("inbox_library.effect_position_seq"));
      for (int i = 0; i < 3; i++) {
        append(library.producer(), "loan:" + ++flow, "opened");
        Handled.takeOnly(billingUrl, "charge", flow + " 1");
      }
    }
  }

  /**
   * Only the released replica runs from the restore until it has stopped or passed the next event.
   */
  @ParameterizedTest
  @CsvSource({"false, CURRENT", "true, CURRENT", "false, RELEASED", "true, RELEASED"})
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void subscriptionThatIsLostUnderAReleasedReplicaMissesItsEvents(boolean isWhole, Version ofBackup)
      throws Exception {
    var libraryUrl = ReleasedData.newDatabase();
    var library =
        startNode(
            "library", Version.CURRENT, "flows: %s\ndatabase: %s".formatted(FLOWS, libraryUrl));
    var url = ReleasedData.newDatabase();
    var keys =
        "database: %s\nsubscriptions: {charge: {from: beginning}}\n%s"
            .formatted(url, upstream(library));
    var released = startNode("billing", Version.RELEASED, keys);
    released.awaitStart();
    library.awaitStart();
    await().until(() -> library.producer().get("/readers/billing").status() == 200);
    var server = PostgresServer.shared();
    var database = "--dbname=" + url.substring("jdbc:".length());
    Runnable backUp =
        () ->
            server.client(
                "pg_dump",
                database,
                isWhole ? "--schema=inbox*|outbox" : "--schema=inbox",
                "--format=custom",
                "--file=lost");
    backUp.run();
    try (var billing = startNode("billing", Version.CURRENT, keys)) {
      billing.awaitStart();
      if (ofBackup == Version.CURRENT) {
        backUp.run();
      }
      assertThat(billing.consumer().put("/subscriptions/lost", "{}").status()).isEqualTo(201);
      append(library.producer(), "loan:a", "opened");
      Handled.takeOnly(url, "charge", "a 1");
      var change = Release.rows(url, "SELECT max(at) FROM inbox_library.kind_change").getFirst();
      await()
          .until(() ->
              Release.rows(libraryUrl, "SELECT bookmark FROM outbox.reader")
                  .getFirst()
                  .endsWith(change));
    }

    if (isWhole) {
      var name = Release.rows(url, "SELECT current_database()").getFirst();
      execute(server.url(), "DROP DATABASE " + name + " WITH (FORCE)");
      execute(server.url(), "CREATE DATABASE " + name);
    } else {
      execute(url, "ALTER SCHEMA inbox RENAME TO old");
    }
    server.client("pg_restore", database, "--single-transaction", "lost");
    append(library.producer(), "loan:a", "noted");
    if (!isWhole && ofBackup == Version.CURRENT) {
      await()
          .untilAsserted(() ->
              assertThat(released.consumer().get("/health/ready").body().toString())
                  .contains("upgrade_this_replica"));
    } else {
      Handled.takeOnly(url, "charge", isWhole ? "a 1,a 2" : "a 2");
      await()
          .until(
              () -> Release.rows(url, "SELECT 1 FROM inbox_library.subscription_feed").size() == 1);
    }

    var billing = startNode("billing", Version.CURRENT, keys);
    billing.awaitStart();
    var consumer = billing.consumer();
    await().untilAsserted(() -> assertFlow(consumer, "loan:a" + SOURCE, "2 open"));
    assertThat(consumer.put("/subscriptions/lost", "{}").status()).isEqualTo(201);

    await().until(() -> consumer.get("/subscriptions/lost").body().path("missed").asInt() == 2);
    assertThat(consumer.get("/missed").body().findValuesAsText("subscription"))
        .containsOnly("lost");
    if (isWhole && ofBackup == Version.CURRENT) {
      assertThat(
              Release.rows(
                  url,
                  "SELECT 1 FROM inbox_library.restored_type WHERE type = '@built-in' AND incarnation LIKE 'rollback %' AND at > 0"))
          .as("rollbacks that raise the alert")
          .hasSize(1);
    }
    consumer.post("/subscriptions/lost/replay", WebhookReceiver.OPERATOR);
    Handled.takeOnly(url, "lost", "a 1,a 2");
  }

  private static void execute(String url, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private static void deliverEventsTimeoutAndErasure(
      Client producer, Client consumer, String source) {
    var timed =
        "{type: ticket, initial: open, states: {open: {on: {drawn: open, expired: void}, after: {1s: expired}}, void: {final: true}}}";
    assertThat(producer.put("/flow-types/ticket", timed).status()).isEqualTo(201);
    if (source.isEmpty()) {
      assertThat(consumer.put("/flow-types/ticket", timed).status()).isEqualTo(201);
    }
    append(producer, "ticket:timed", "drawn");
    append(producer, "loan:kept", "opened");
    append(producer, "loan:kept", "lent");
    append(producer, "loan:gone", "opened");
    await().untilAsserted(() -> assertFlow(consumer, "loan:kept" + source, "2 lent"));
    await().untilAsserted(() -> assertFlow(consumer, "ticket:timed" + source, "2 void"));
    await()
        .until(() -> producer.get("/flows/loan:kept").body().at("/ledgers/applied").asInt() == 2);

    await().until(() -> erase(producer, "loan:gone"), "erased"::equals);
    assertFlow(consumer, "loan:gone" + source, "2 @erased");
    assertThat(consumer.get("/inbox" + source).body().toString())
        .contains("about loan:kept")
        .doesNotContain("about loan:gone");
  }

  /** A parked flow is reported and fetched apart from the cursor. */
  private static void parkAndRelease(Client producer, Client reader) {
    var foreign =
        """
        {"event_id":"foreign","flow_id":"loan:kept","seq":3,"kind":"loan.opened","schema":1,"payload":{}}
        """;
    assertThat(reader.post("/inbox" + SOURCE, foreign).word()).isEqualTo("accepted");
    append(producer, "loan:kept", "expired");
    await().until(() -> reader.get("/parked/loan:kept" + SOURCE).status() == 200);
    await().until(() -> producer.get("/flows/loan:kept").body().toString().contains("foreign"));
    assertThat(reader.post("/inbox/foreign/evict" + SOURCE, WebhookReceiver.OPERATOR).status())
        .isEqualTo(200);
    await().untilAsserted(() -> assertFlow(reader, "loan:kept" + SOURCE, "3 closed"));
    await()
        .until(() -> producer.get("/flows/loan:kept").body().at("/ledgers/applied").asInt() == 3);
  }

  private static void append(Client producer, String flow, String event) {
    var body =
        "{\"kind\":\"%s.%s\",\"payload\":{\"note\":\"about %s\"}}"
            .formatted(flow.substring(0, flow.indexOf(':')), event, flow);
    var reply = producer.post("/flows/" + flow + "/advance?event_id=new", body);
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(201);
  }

  private static String erase(Client producer, String flow) {
    return producer.post("/flows/" + flow + "/erase", WebhookReceiver.OPERATOR).word();
  }

  private static void assertFlow(Client consumer, String flow, String seqAndState) {
    var body = consumer.get("/projection/" + flow).body();
    assertThat(body.path("last_seq") + " " + body.path("state").asText()).isEqualTo(seqAndState);
  }

  private static String upstream(NodeProcess library) {
    return "upstreams: {library: {url: '%s', from: beginning}}".formatted(library.producer().url());
  }

  private RunningService start(
      Service service, Set<Service> released, Map<String, String> settings) {
    var version = released.contains(service) ? Version.RELEASED : Version.CURRENT;
    var process =
        RunningService.start(
            service,
            surroundings(version, folder).with(settings),
            line -> log(service.word(), version, line));
    running.add(process);
    return process;
  }

  private NodeProcess startNode(String name, Version version, String keys) {
    var surroundings = surroundings(version, folder.resolve(name + "-" + version));
    var node = new NodeProcess(name, surroundings, line -> log(name, version, line));
    running.add(node);
    node.configure(keys);
    node.start(Map.of());
    return node;
  }

  private static Surroundings surroundings(Version version, Path in) {
    var home = version == Version.RELEASED ? releasedHome : StackTest.HOME;
    return Surroundings.closed(home, in).forAShortLife();
  }

  private static void log(String name, Version version, String line) {
    System.out.println(version + " " + name + " | " + line);
  }
}
