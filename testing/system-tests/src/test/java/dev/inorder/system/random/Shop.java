package dev.inorder.system.random;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Client.Reply;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import dev.inorder.system.random.Stage.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * A node that sends its own events to {@link Readers}, and what its operator does to it. A second
 * node reads its feed, so that {@code resume} can recover events.
 */
final class Shop implements AutoCloseable {
  private static final List<String> FLOWS = List.of("A", "B", "C");
  private static final String ALL_KINDS = "\"log.noted\",\"log.rare\"";
  private static final int SMALL_MESSAGE = 4_000;

  final Readers readers;

  /** What each reader must have processed in each flow. */
  final Map<String, List<String>> expected = new TreeMap<>();

  /** The payloads that the node has in each flow. */
  private final Map<String, List<String>> stored = new TreeMap<>();

  private final Optional<Database> database;
  private final Peer shop;
  private final Peer audit = new Peer("audit", Optional.empty(), List.of());
  private final ScratchTopic topic;
  private final Path folder;
  private final Random random;
  private int numbers;
  private int partitions = 4;

  Shop(Engine engine, Path folder, PostgresServer server, KafkaBroker broker, Random random) {
    server.query(Database.ROLES);
    this.database =
        Optional.of(new Database(server, "shop", "inbox"))
            .filter(ignored -> engine != Engine.SQLITE);
    this.shop = new Peer("shop", database, List.of());
    this.readers = new Readers(server.url());
    this.topic = new ScratchTopic(broker, "events");
    this.folder = folder;
    this.random = random;
  }

  void start() throws Exception {
    database.ifPresent(Database::create);
    for (var peer : List.of(shop, audit)) {
      peer.keepEverything();
      peer.addReplica(
          Surroundings.closed(StackTest.HOME, folder.resolve(peer.name)).forAShortLife());
    }
    shop.start(
        "kafka: %s\nupstreams: { shop: { from: beginning } }".formatted(topic.broker().address()));
    audit.start(
        "upstreams: { shop: { url: \"%s\", from: beginning } }".formatted(shop.anyProducerUrl()));
    shop.node().awaitStart();
    audit.node().awaitStart();
    succeed(() -> shop.producer().put("/flow-types/log", "{\"type\":\"log\"}"));
    readers.addWebhook(folder.resolve("receiver.log"));
    readers.addTopic(topic.create());
    database.ifPresent(readers::addForwarder);
    subscribe(ALL_KINDS);
  }

  void killWhileSending() throws Exception {
    for (int i = 0; i < 20; i++) {
      appendToEachFlow();
    }
    restart(() -> {});
  }

  void replayFlow() throws Exception {
    verify();
    replay(anyFlow());
  }

  /** The recovered events are sent again, with the time of the {@code resume}. */
  void restoreAndRecover() throws Exception {
    var restore = backUp();
    appendToEachFlow();
    appendToEachFlow();
    verify();
    restore.run();
  }

  /** The new events differ from the lost ones only in their payloads. */
  void restoreAndReuseSeqs() throws Exception {
    var restore = backUp();
    audit.node().process().kill();
    appendToEachFlow();
    awaitReaders();
    stored.values().forEach(List::removeLast);
    shop.node().process().kill();
    audit.node().start(Map.of());
    audit.node().awaitStart();
    restore.run();
    appendToEachFlow();
  }

  void replayMissAgainAfterRestore() throws Exception {
    verify();
    var flow = anyFlow();
    subscribe("\"log.noted\"");
    var missed = append(flow, "log.rare");
    appendToEachFlow();
    verify();
    subscribe(ALL_KINDS);
    var restore = backUp();
    replayMiss();
    requireNonNull(expected.get(flow)).add(missed);
    verify();
    restore.run();
    replayMiss();
  }

  void restoreQueuedReplay() throws Exception {
    verify();
    act("pause", Stage.SIGNATURE);
    replay(anyFlow());
    var restore = backUp();
    act("resume", Stage.SIGNATURE);
    verify();
    restore.run();
  }

  /** The skipped event is no history, so it arrives alone and after its successor. */
  void skipAndReplay() throws Exception {
    verify();
    var flow = anyFlow();
    limitMessages(SMALL_MESSAGE);
    var skipped = append(flow, "log.noted", "x".repeat(SMALL_MESSAGE));
    int seq = requireNonNull(stored.get(flow)).size();
    for (var name : readers.subscriptions()) {
      await(name + " skips")
          .until(
              () ->
                  shop.consumer()
                      .post(
                          "/subscriptions/%s/flows/%s/skip?source=shop".formatted(name, flow),
                          Stage.signed("\"seq\":" + seq)),
              reply -> reply.body().path("result").asText().equals("skipped"));
    }
    appendToEachFlow();
    verify();
    limitMessages(1 << 20);
    act("replay", Stage.signed("\"skipped\":true"));
    requireNonNull(expected.get(flow)).add(skipped);
  }

  /** The restore undoes a group's skip, so its events fail again, and arrive once retried. */
  void restoreSkippedGroup() throws Exception {
    verify();
    limitMessages(SMALL_MESSAGE);
    var large = new TreeMap<String, String>();
    FLOWS.forEach(flow -> large.put(flow, append(flow, "log.noted", "x".repeat(SMALL_MESSAGE))));
    awaitStatus("failing_flows", String.valueOf(FLOWS.size()));
    var restore =
        backUp(() -> {
          awaitStatus("skipped", "");
          limitMessages(1 << 20);
          act("retry", Stage.SIGNATURE);
        });
    for (var name : readers.subscriptions()) {
      shop.run("subscriptions", "pause", name, "--reason=test", "--timeout=120");
      var path = "/subscriptions/" + name;
      var group = shop.consumer().get(path + "/errors").body().at("/items/0/group").asText();
      var dryRun = Stage.signed("\"group\":\"%s\",\"dry_run\":true".formatted(group));
      var plan = shop.consumer().post(path + "/skip", dryRun).body().path("plan").asText();
      shop.run(
          "subscriptions", "skip", name, "--reason=test", "--group=" + group, "--plan=" + plan);
    }
    awaitStatus("skipped", String.valueOf(FLOWS.size()));
    act("resume", Stage.SIGNATURE);
    appendToEachFlow();
    verify();
    restore.run();
    large.forEach((flow, payload) -> requireNonNull(expected.get(flow)).add(payload));
  }

  /** After the restore, events that the readers have had are waiting again. */
  void replayBeforeKnownEvents() throws Exception {
    restoreKnownEvents(() -> replay(anyFlow()));
  }

  private void restoreKnownEvents(Task beforeResuming) throws Exception {
    verify();
    act("pause", Stage.SIGNATURE);
    appendToEachFlow();
    awaitApplied(shop);
    var restore = backUp(beforeResuming);
    act("resume", Stage.SIGNATURE);
    verify();
    restore.run();
  }

  /** The topic loses events that its reader has not read, and the operator follows the runbook. */
  void recreateTopic() throws Exception {
    verify();
    appendToEachFlow();
    awaitApplied(shop);
    awaitHandled("kafka");
    topic.delete();
    topic.create();
    partitions = 4;
    appendToEachFlow();
    await("the topic is held")
        .until(
            () -> shop.consumer().get("/subscriptions/kafka/topics").body(),
            topics -> topics.at("/items/0/change").asText().equals("recreated"));
    shop.run("subscriptions", "replay", "kafka", "--resend", "--reason=test", "--yes");
    shop.run("topics", "kafka", "--accept=recreated", "--reason=test");
  }

  /** Follows the manual's script. The events that were still waiting are no history. */
  void rebuildOverAKill() throws Exception {
    verify();
    rebuild();
    restart(() -> {});
  }

  /** After the restore, events that the readers have had are waiting, and send no mail again. */
  void rebuildBeforeKnownEvents() throws Exception {
    restoreKnownEvents(this::rebuild);
  }

  private void rebuild() throws Exception {
    for (var name : readers.subscriptions()) {
      shop.run("subscriptions", "pause", name, "--reason=test", "--timeout=120");
    }
    readers.empty();
    expected.values().forEach(List::clear);
    FLOWS.forEach(this::expectHistory);
    appendToEachFlow();
    for (var name : readers.subscriptions()) {
      shop.run(
          "subscriptions",
          "rebuild",
          name,
          "--reason=test",
          "--emptied",
          "--reader-done",
          "--marks-outdated");
    }
  }

  /** Follows the manual's steps, with events in flight and a kill during the hold. */
  void addPartition() throws Exception {
    verify();
    topic.grow(++partitions);
    appendToEachFlow();
    restart(() -> {});
    await("the topic is held")
        .until(
            () -> shop.consumer().get("/subscriptions/kafka/topics").body(),
            topics -> topics.at("/items/0/held").asBoolean());
    appendToEachFlow();
    readers.received("kafka");
    shop.run("topics", "kafka", "--accept=partitions", "--reason=test");
  }

  private void limitMessages(int bytes) {
    readers.limit(bytes);
    topic.limit(bytes);
  }

  void appendToEachFlow() {
    for (var flow : FLOWS) {
      expected.computeIfAbsent(flow, ignored -> new ArrayList<>()).add(append(flow, "log.noted"));
    }
  }

  /** Returns when both nodes have caught up, and requires the expected effects at each reader. */
  void verify() throws Exception {
    awaitApplied(audit);
    awaitReaders();
  }

  private void awaitReaders() throws Exception {
    awaitApplied(shop);
    for (var name : readers.subscriptions()) {
      awaitHandled(name);
      assertThat(readers.processed(name)).as(name).isEqualTo(expected);
    }
  }

  private void awaitHandled(String name) {
    await(name + " has no lag")
        .until(
            () -> shop.consumer().get("/subscriptions/" + name).body(),
            status -> status.path("lag").asLong(-1) == 0);
  }

  private void awaitApplied(Peer peer) {
    stored.forEach((flow, payloads) ->
        await("%s applies %s".formatted(peer, flow))
            .until(
                () -> peer.consumer().get("/projection/" + flow + "?source=shop").body(),
                projection -> projection.path("last_seq").asInt() == payloads.size()));
  }

  private String append(String flow, String kind) {
    return append(flow, kind, "");
  }

  /** The event ID follows from the seq, as it does in many applications. */
  private String append(String flow, String kind, String text) {
    var payloads = stored.computeIfAbsent(flow, ignored -> new ArrayList<>());
    payloads.add("{\"number\":%d,\"text\":\"%s\"}".formatted(++numbers, text));
    var body =
        "{\"event_id\":\"%s-%d\",\"kind\":\"%s\",\"payload\":%s}"
            .formatted(flow, payloads.size(), kind, payloads.getLast());
    succeed(() -> shop.producer().post("/flows/" + flow + "/advance", body));
    return payloads.getLast();
  }

  private void replay(String flow) {
    act("replay", Stage.signed("\"force\":true,\"flow_id\":\"" + flow + "\""));
    awaitStatus("to_replay", "");
    expectHistory(flow);
  }

  private void expectHistory(String flow) {
    requireNonNull(stored.get(flow))
        .forEach(payload -> requireNonNull(expected.get(flow)).add(payload + " as history"));
  }

  private void replayMiss() {
    awaitStatus("missed", "1");
    act("replay", Stage.signed("\"missed\":true"));
    awaitStatus("to_replay", "");
  }

  private Task backUp() {
    return backUp(() -> {});
  }

  /** Returns the task that restores the backup, and resumes as the manual says. */
  private Task backUp(Task beforeResuming) {
    var files = folder.resolve("backup-" + ++numbers).toString();
    var copy = database.map(Database::emptyCopy);
    copy.ifPresentOrElse(
        into -> shop.database().dumpInto(into, "--schema=outbox|inbox*"),
        () -> shop.run("backup", files));
    return () -> {
      restart(() ->
          copy.ifPresentOrElse(
              from -> shop.database().replaceWith(from), () -> shop.run("restore", "all", files)));
      shop.run("resume");
      beforeResuming.run();
      await("the subscriptions resume")
          .until(() -> {
            act("resume", Stage.SIGNATURE);
            return Stage.lagging(shop.consumer(), List.copyOf(readers.subscriptions())).isEmpty();
          });
    };
  }

  private void restart(Task meanwhile) throws Exception {
    shop.node().process().kill();
    meanwhile.run();
    shop.node().start(Map.of());
    shop.node().awaitStart();
  }

  private void subscribe(String kinds) {
    for (var name : readers.subscriptions()) {
      succeed(() -> shop.consumer().put("/subscriptions/" + name, readers.definition(name, kinds)));
    }
  }

  private void act(String action, String body) {
    for (var name : readers.subscriptions()) {
      succeed(() -> shop.consumer().post("/subscriptions/" + name + "/" + action, body));
    }
  }

  private void awaitStatus(String member, String value) {
    for (var name : readers.subscriptions()) {
      await("%s of %s".formatted(member, name))
          .until(
              () -> shop.consumer().get("/subscriptions/" + name),
              reply -> reply.status() == 200 && reply.body().path(member).asText().equals(value));
    }
  }

  private String anyFlow() {
    return FLOWS.get(random.nextInt(FLOWS.size()));
  }

  private static void succeed(Callable<Reply> request) {
    var reply = await("a response").until(request, each -> each.status() != 503);
    assertThat(reply.status()).as("%s", reply.body()).isBetween(200, 299);
  }

  private static ConditionFactory await(String what) {
    return Awaitility.await(what)
        .atMost(Duration.ofSeconds(Long.getLong("inorder.timeout", 240)))
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsInstanceOf(Exception.class);
  }

  @Override
  public void close() throws Exception {
    try (shop;
        audit) {
      readers.close();
    }
  }
}
