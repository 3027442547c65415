package dev.inorder.node.feed;

import static dev.inorder.node.feed.CommandRun.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Deleted events that a reader lacks. A flow Z is appended last, because the newest event always
 * stays.
 */
@Tag("proof")
class MissedEventsTest extends Network {
  private static final String SHORT = "retention: 1s\n";

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void firstReaderGetsEverythingAndALaterOneRecordsWhatItMissed(Engine engine) throws Exception {
    var orders = deleting(engine);
    orders.append("order.noted", "A", 1, 2);
    orders.append("order.noted", "E", 1);
    at(orders, "erase E --reason=r").ok();
    orders.append("order.noted", "Z", 1);
    awaitBase(orders, "E", 1);
    eventually(() ->
        assertThat(orders.producer("/retention").at("/held/0").toString())
            .contains("\"by\":\"no_reader\",\"events\":2"));

    var first = reader(engine, "first", orders, BEGINNING);
    eventually(() -> assertThat(first.handled("orders", "A")).containsExactly("A-1", "A-2"));
    awaitBase(orders, "A", 2);
    var late = reader(engine, "late", orders, BEGINNING);

    awaitMissed(late, "all deleted_at_producer A 1-2");
    eventually(() ->
        assertThat(late.consumer("/projection/E").path("erasure").asText()).isEqualTo("erased"));
    orders.append("order.noted", "A", 3);
    eventually(() -> assertThat(late.handled("orders", "A")).containsExactly("A-3"));
    eventually(() ->
        assertThat(late.consumer("/metrics").asText())
            .containsPattern("inorder_events_missed\\{.*} 2"));
    awaitMissed(first);
    awaitMetric(orders, "inorder_flows_truncated 0.0");
    for (var command : List.of("subscriptions", "explain A", "check")) {
      assertThat(at(late, command).ok()).contains("missed up to 2 events");
    }
    var shown = at(late, "subscriptions show all");
    assertThat(shown.ok()).contains("cannot be replayed").doesNotContain("--missed");
    assertThat(at(late, "subscriptions replay all --missed --dry-run").ok())
        .contains("not replayed: up to 2 events");
    assertThat(shown.paste("subscriptions acknowledge").ok()).startsWith("acknowledged: 2 events");
    awaitMissed(late);
    assertThat(at(late, "subscriptions replay all --flow=A --kinds=order.* --reason=r --yes").ok())
        .contains("replaying: 1 event", "up to 2 events", "All are queued");
    assertThat(at(late, "check").ok()).doesNotContain("missed");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void lateSubscriptionMissesDeletedEventsOnlyIfItWantsThem(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = node(engine, "mail").start(SHORT + upstreams(orders.asUpstream(BEGINNING)));
    orders.append("order.noted", "A", 1, 2);
    orders.append("order.noted", "Z", 1);
    eventually(
        () -> assertThat(mail.consumer("/projection/A").at("/base/seq").asInt()).isEqualTo(2));

    subscribe(mail, "fresh", "'kinds':['order.*'],'from':'now'");
    subscribe(mail, "other", "'kinds':['refund.*'],'from':'beginning'");
    subscribe(mail, "late", "'kinds':['order.noted'],'from':'beginning'");

    awaitMissed(mail, "late deleted_at_consumer A 1-2");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void addedKindMissesDeletedEventsOnlyIfOneHadThatKind(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = node(engine, "mail").start(SHORT + upstreams(orders.asUpstream(BEGINNING)));
    for (var name : List.of("new", "old", "wider")) {
      subscribe(mail, name, "'kinds':['order.placed'],'from':'beginning'");
    }
    subscribe(mail, "widest", "'kinds':['order.placed','order.noted'],'from':'beginning'");
    orders.append("order.placed", "A", 1);
    orders.append("order.noted", "A", 2);
    orders.append("order.placed", "Z", 1);
    eventually(
        () -> assertThat(mail.consumer("/projection/A").at("/base/seq").asInt()).isEqualTo(2));

    subscribe(mail, "new", "'kinds':['order.placed','order.refunded'],'from':'beginning'");
    subscribe(mail, "old", "'kinds':['order.placed','order.noted'],'from':'beginning'");
    subscribe(mail, "wider", "'kinds':['order.*'],'from':'beginning'");
    subscribe(mail, "widest", "'kinds':['order.*'],'from':'beginning'");

    orders.append("order.placed", "Z", 2);
    awaitPassed(mail, 5, 4);
    awaitMissedInAnyOrder(mail, "old deleted_at_consumer A 1-2", "wider deleted_at_consumer A 1-2");

    // Beyond the limit of noted kinds, any kind may have been deleted.
    mail.inSource(
        "orders",
        """
        WITH RECURSIVE counted (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM counted WHERE n < 999)
        INSERT INTO deleted_kind SELECT 'other.k' || n FROM counted RETURNING kind\
        """);
    subscribe(mail, "new", "'kinds':['order.placed','order.lost'],'from':'beginning'");
    eventually(() -> assertThat(missed(mail)).contains("new deleted_at_consumer A 1-2"));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void addedKindMissesWhatABaseStoodForUnlessThatWasMissedAlready(Engine engine) throws Exception {
    var orders = deleting(engine);
    reader(engine, "first", orders, BEGINNING);
    orders.append("order.noted", "A", 1, 2);
    orders.append("refund.made", "Z", 1);
    awaitBase(orders, "A", 2);
    var mail = node(engine, "mail").start(upstreams(orders.asUpstream(BEGINNING)));
    eventually(() -> assertThat(mail.handled("orders", "Z")).contains("Z-1"));
    subscribe(mail, "early", "'kinds':['order.placed'],'from':'beginning'");
    subscribe(mail, "refunds", "'kinds':['refund.*'],'from':'beginning'");
    subscribe(mail, "late", "'kinds':['order.placed'],'from':'now'");
    subscribe(mail, "later", "'kinds':['order.placed'],'from':'now'");
    awaitPassed(mail, 5, 2);
    var both = "'kinds':['order.placed','order.noted'],'from':'beginning'";

    subscribe(mail, "late", both);
    awaitMissedInAnyOrder(
        mail,
        "all deleted_at_producer A 1-2",
        "early deleted_at_producer A 1-2",
        "late deleted_at_producer A 1-2");
    for (var name : List.of("all", "early", "late")) {
      at(mail, "subscriptions acknowledge %s --reason=r".formatted(name)).ok();
    }
    mail.start(SHORT + upstreams(orders.asUpstream(BEGINNING)));
    eventually(() ->
        assertThat(mail.inSource("orders", "SELECT kind FROM deleted_kind"))
            .containsExactly("order.@base"));
    for (var name : List.of("early", "refunds", "later")) {
      subscribe(mail, name, both);
    }

    orders.append("refund.made", "Z", 2);
    awaitPassed(mail, 5, 3);
    awaitMissedInAnyOrder(
        mail, "refunds deleted_at_consumer A 1-2", "later deleted_at_consumer A 1-2");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void restoredReaderBlocksANewerFlowAndMissesAnErasedOneAndAnAddedKind(Engine engine)
      throws Exception {
    var orders = deleting(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    subscribe(mail, "refunds", "'kinds':['refund.asked']");
    var restore = engine == Engine.SQLITE ? backUpByCommand(mail) : backUp(mail);
    orders.append("order.noted", "A", 1, 2);
    orders.append("order.noted", "E", 1);
    at(orders, "erase E --reason=r").ok();
    orders.append("refund.made", "Z", 1);
    awaitBase(orders, "A", 2);
    awaitBase(orders, "E", 1);

    restore.call();

    eventually(() ->
        assertThat(mail.consumer("/projection/A").at("/blocked/reason").asText())
            .isEqualTo("history_gone"));
    awaitMissed(mail, "all erased E 1-1");
    orders.append("refund.asked", "Z", 2);
    // The restore of each source pauses it. Once it has the next event, it is past the first.
    eventually(() -> {
      mail.consumer("POST", "/subscriptions/refunds/resume", SIGNED);
      assertThat(mail.handled("orders", "Z")).contains("Z-2");
    });
    at(mail, "explain A").paste("void").ok();
    subscribe(mail, "refunds", "'kinds':['refund.*'],'from':'now'");
    awaitMissed(mail, "all erased E 1-1", "refunds kind_absent Z 1-1");
    assertThat(at(mail, "subscriptions show refunds").paste("subscriptions replay").ok())
        .contains("1 event");
    if (engine == Engine.SQLITE && PostgresServer.isInstalled()) {
      migrate(mail);
      awaitMissed(mail.restart(), "all erased E 1-1", "refunds kind_absent Z 1-1");
    }
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void readerFromNowMissesTheBaseOfAFlowThatBeganAfterItsStart(Engine engine) throws Exception {
    var orders = deleting(engine);
    var mail = reader(engine, "mail", orders, "from: now, types: [refund]");
    orders.append("order.noted", "A", 1, 2, 3);
    orders.append("refund.made", "Z", 1);
    awaitBase(orders, "A", 3);

    mail.start(upstreams(orders.asUpstream("from: now")));

    awaitMissed(mail, "all deleted_at_producer A 1-3");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void manuallyDeletedLastEventIsCountedUntilTheNextOneShowsTheGap(Engine engine) throws Exception {
    var orders = orders(engine);
    orders.append("order.noted", "A", 1, 2);
    orders.append("order.noted", "Z", 1);
    orders.stop();
    orders.inOutbox("DELETE FROM outbox WHERE event_id = 'A-2'");

    awaitMetric(orders.restart(), "inorder_flows_truncated 1.0");
    reader(Engine.SQLITE, "mail", orders, BEGINNING);
    eventually(
        () -> assertThat(orders.producer("/flows/A").at("/readers/0/applied").asInt()).isOne());
    orders.append("order.noted", "A", 3);
    awaitMetric(orders, "inorder_flows_truncated 0.0");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void erasureBetweenSubscribeAndTheConsumersStartIsMissed() throws Exception {
    var orders = deleting(Engine.POSTGRES);
    var mail = node(Engine.POSTGRES, "mail").start("");
    mail.stop();
    mail.rows("UPDATE inbox.own_name SET lacks_source = 0 RETURNING name");
    mail.rows("SELECT inbox.subscribe('early', '{*}')");
    orders.append("order.noted", "E", 1);
    at(orders, "erase E --reason=r").ok();
    orders.append("order.noted", "Z", 1);
    awaitBase(orders, "E", 1);

    mail.start(upstreams(orders.asUpstream(BEGINNING)));

    awaitMissed(mail, "early erased E 1-1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void overwrittenFileCountsAsRestoredAndARestartedOneDoesNot(boolean isOwn) throws Exception {
    var orders = deleting(Engine.SQLITE);
    var mail =
        isOwn
            ? orders.start(SHORT + upstreams("orders: { from: beginning }"))
            : reader(Engine.SQLITE, "mail", orders, BEGINNING);
    eventually(() -> assertThat(mail.upstream().path("state").asText()).isEqualTo("reading"));
    var restore = backUpInPlace(mail);
    orders.append("order.noted", "A", 1, 2);
    orders.append("refund.made", "Z", 1);
    awaitBase(orders, "A", 2);
    mail.restart();
    orders.append("refund.asked", "Z", 2);
    eventually(() -> assertThat(mail.handled("orders", "Z")).contains("Z-2"));
    assertThat(mail.inSource("orders", "SELECT type FROM restored_type")).isEmpty();

    restore.call();

    eventually(() ->
        assertThat(mail.consumer("/projection/A").at("/blocked/reason").asText())
            .isEqualTo("history_gone"));
    assertThat(orders.producer("/readers/" + mail.name).path("copies")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void kindThatAnOverwrittenFileLostIsMissedThoughNoEventFollowedTheBackup(boolean isOwn)
      throws Exception {
    var orders = orders(Engine.SQLITE);
    var mail =
        isOwn
            ? orders.start(upstreams("orders: { from: beginning }"))
            : reader(Engine.SQLITE, "mail", orders, BEGINNING);
    subscribe(mail, "s", "'kinds':['order.*']");
    orders.append("refund.made", "A", 1);
    awaitPassed(mail, 2, 1);
    var restore = backUpInPlace(mail);
    subscribe(mail, "s", "'kinds':['order.*','refund.*'],'from':'now'");
    eventually(() -> assertThat(mail.inSource("orders", "SELECT at FROM kind_change")).hasSize(3));
    var change = mail.inSource("orders", "SELECT max(at) FROM kind_change").getFirst();
    eventually(() ->
        assertThat(orders.inOutbox("SELECT bookmark FROM reader").getFirst()).endsWith(change));

    restore.call();
    orders.append("refund.made", "B", 1);
    awaitPassed(mail, 2, 2);
    subscribe(mail, "s", "'kinds':['order.*','refund.*'],'from':'now'");

    awaitMissed(mail, "s kind_absent B 1-1");
    eventually(() ->
        assertThat(mail.consumer("/metrics").asText()).contains("inorder_inbox_rollbacks 1.0"));
  }

  private static void awaitPassed(TestNode node, int subscriptions, int position) {
    eventually(() ->
        assertThat(
                node.inSource(
                    "orders", "SELECT 1 FROM subscription_feed WHERE position = " + position))
            .hasSize(subscriptions));
  }

  private TestNode deleting(Engine engine) throws Exception {
    return node(engine, "orders").define("order", "").define("refund", "").start(SHORT);
  }

  private Callable<TestNode> backUpByCommand(TestNode node) {
    var backup = folder.resolve("backup");
    at(node, "backup " + backup).exit(0);
    return () -> {
      node.stop();
      at(node, "restore consumer " + backup).exit(0);
      return node.restart();
    };
  }

  private static void subscribe(TestNode node, String name, String members) {
    var url = node.consumer("/subscriptions/all").at("/webhook/url").asText();
    var reply =
        node.consumer(
            "PUT",
            "/subscriptions/" + name,
            "{%s,'webhook':{'url':'%s','secrets':['whsec_%s']}}"
                .formatted(members, url, "A".repeat(32)));
    assertThat(reply.status()).as("%s", reply).isIn(200, 201);
  }

  private static void awaitMissed(TestNode node, String... expected) {
    eventually(() -> assertThat(missed(node)).containsExactly(expected));
  }

  /** Subscriptions that change together record their misses in any order. */
  private static void awaitMissedInAnyOrder(TestNode node, String... expected) {
    eventually(() -> assertThat(missed(node)).containsExactlyInAnyOrder(expected));
  }

  private static Stream<String> missed(TestNode node) {
    return node.consumer("/missed").path("items").valueStream().flatMap(MissedEventsTest::ranges);
  }

  private static Stream<String> ranges(JsonNode incident) {
    return incident
        .path("flows")
        .valueStream()
        .map(flow ->
            "%s %s %s %s-%s"
                .formatted(
                    incident.path("subscription").asText(),
                    incident.path("cause").asText(),
                    flow.path("flow_id").asText(),
                    flow.path("first_seq"),
                    flow.path("last_seq")));
  }
}
