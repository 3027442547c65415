package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static dev.inorder.system.release.Build.CURRENT;
import static dev.inorder.system.release.Build.PREVIOUS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Takes;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.RunningService;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The real services of the previous release together with the current ones. */
@Tag("proof")
class MixedVersionsIT {
  private static final String FLOWS = Release.latest().file("nodes/flows").toString();
  private static final String SOURCE = "?source=library";

  @TempDir Path folder;
  private final List<AutoCloseable> running = new ArrayList<>();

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
  void readerFollowsAProducerOfTheOtherVersion(Build ofReader) {
    var ofProducer = ofReader == PREVIOUS ? CURRENT : PREVIOUS;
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
    var oldLibrary = startNode("library", PREVIOUS, libraryKeys);
    var oldBilling = startNode("billing", PREVIOUS, billingKeys + upstream(oldLibrary));
    oldLibrary.awaitStart();
    oldBilling.awaitStart();
    append(oldLibrary.producer(), "loan:a", "opened");
    ReleasedData.execute(billingUrl, Takes.ADOPT_DONE);
    Handled.takeOnly(billingUrl, "charge", "a 1");

    var library = startNode("library", CURRENT, libraryKeys);
    var billing = startNode("billing", CURRENT, billingKeys + upstream(library));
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
                .post("/subscriptions/charge/replay", WebhookReceiver.FORCED)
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
  void releasedReplicaPublishesForASubscriptionThatAnUpgradedOneHasStored() throws Exception {
    var broker = KafkaBroker.begin();
    running.add(broker);
    var topic = new ScratchTopic(broker, "shop.loan").create();
    var library = startNode("library", CURRENT, "flows: " + FLOWS);
    var keys =
        "database: %s\nkafka: %s\n%s"
            .formatted(ReleasedData.newDatabase(), broker.address(), upstream(library));
    var released = startNode("billing", PREVIOUS, keys);
    released.awaitStart();
    try (var current = startNode("billing", CURRENT, keys)) {
      current.awaitStart();
      var definition = "{\"from\":\"beginning\",\"kafka\":{\"topic\":\"shop.{type}\"}}";
      assertThat(current.consumer().put("/subscriptions/events", definition).status())
          .isEqualTo(201);
    }

    append(library.producer(), "loan:a", "opened");
    await().until(() -> !topic.records().isEmpty());
    await()
        .until(() ->
            released.consumer().get("/subscriptions/events").body().path("lag").asInt(1) == 0);

    released.close();
    startNode("billing", CURRENT, keys).awaitStart();
    append(library.producer(), "loan:a", "noted");
    await()
        .untilAsserted(() ->
            assertThat(topic.records())
                .extracting(record -> ScratchTopic.header(record, "ce_type"))
                .containsExactly("loan.opened", "loan.noted"));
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
    var build = released.contains(service) ? PREVIOUS : CURRENT;
    var process =
        RunningService.start(
            service, build.in(folder).with(settings), line -> log(service.word(), build, line));
    running.add(process);
    return process;
  }

  private NodeProcess startNode(String name, Build build, String keys) {
    var surroundings = build.in(folder.resolve(name + "-" + build));
    var node = new NodeProcess(name, surroundings, line -> log(name, build, line));
    running.add(node);
    node.configure(keys);
    node.start(Map.of());
    return node;
  }

  private static void log(String name, Build build, String line) {
    System.out.println(build + " " + name + " | " + line);
  }
}
