package dev.inorder.node.feed;

import static dev.inorder.fixtures.Takes.confirming;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;

/** A reader accepts, applies and queues in one transaction, or falls back to separate ones. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
@Tag("proof")
class FastPathTest extends Network {
  private static final String POSTGRES = "dev.inorder.fixtures.PostgresServer#isInstalled";
  private static final String TAKE = confirming("SELECT event_id FROM inbox.take('stock')");
  private static final String WRITERS =
      """
      SELECT count(*) || ' rows by ' || count(DISTINCT xmin::text) FROM (
        SELECT xmin, flow_id FROM %1$s.inbox_log UNION ALL SELECT xmin, flow_id FROM %1$s.inbox_pending
        UNION ALL SELECT xmin, flow_id FROM %1$s.effect UNION ALL SELECT xmin, flow_id FROM %1$s.subscription_event
        WHERE subscription = (SELECT id FROM inbox.subscription WHERE name = 'stock')
      ) AS written WHERE flow_id = '%2$s'
      """;

  private int probes;

  @Test
  @EnabledIf(POSTGRES)
  void oneTransactionWritesAllRowsAndWakesWorkersInEachSourceAlsoAfterARestore() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var shop = node(Engine.SQLITE, "shop").define("order", "").start("");
    var mail =
        node(Engine.POSTGRES, "mail")
            .start(upstreams(orders.asUpstream(BEGINNING), shop.asUpstream(BEGINNING)));
    subscribe(mail, "'order.*'");
    var restore = backUp(mail);
    awaitWakeUp(orders, mail);
    awaitWakeUp(shop, mail);

    restore.call();

    assertThat(take(mail, probes)).doesNotHaveDuplicates();
    awaitWakeUp(orders, mail);
    awaitWakeUp(shop, mail);
    assertThat(mail.rows("SELECT name FROM inbox.subscription WHERE paused_at IS NOT NULL"))
        .doesNotContain("stock");
  }

  /** Each page is followed by 80 ms without one, so a slow machine can only have fewer. */
  @Test
  @EnabledIf(POSTGRES)
  void ownEventsWithoutASubscriberShareTheirPages() throws Exception {
    var shop =
        node(Engine.POSTGRES, "shop")
            .define("audit", "")
            .start(upstreams("shop: { from: beginning }"));
    long start = System.nanoTime();

    shop.append("audit.noted", "A", IntStream.rangeClosed(1, 60).boxed().toArray());

    eventually(() -> assertThat(shop.rows("SELECT seq FROM inbox_shop.effect")).hasSize(60));
    long millis = Duration.ofNanos(System.nanoTime() - start).toMillis();
    assertThat(shop.rows("SELECT DISTINCT xmin::text FROM inbox_shop.inbox_log"))
        .hasSizeLessThanOrEqualTo((int) (millis / 80) + 1);
  }

  @Test
  @EnabledIf(POSTGRES)
  void kindsThatAnotherReplicaChangesApplyToTheNextEvent() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var idle = node(Engine.POSTGRES, "mail").start(upstreams("mail: { from: beginning }"));
    var mail = node("mail", idle.database()).start(upstreams(orders.asUpstream(BEGINNING)));
    subscribe(idle, "'order.placed'");
    awaitFastPath(orders, mail);

    eventually(() ->
        assertThat(idle.consumer("GET", "/overview?source=orders", "").status()).isEqualTo(200));
    for (int i = 0; i < 10; i++) {
      subscribe(idle, "'order.k%d'".formatted(i));
      orders.append("order.k" + (i - 1), "A", "unwanted" + i);
      orders.append("order.k" + i, "A", i);
      assertThat(take(mail, 1)).containsExactly("A-" + i);
    }
  }

  @Test
  @EnabledIf(POSTGRES)
  void workerThatHoldsAFlowDelaysNeitherTheReaderNorOtherFlows() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var mail = reader(Engine.POSTGRES, "mail", orders, BEGINNING);
    subscribe(mail, "'order.*'");
    awaitFastPath(orders, mail);
    orders.append("order.placed", "A", 1);
    try (var worker = DriverManager.getConnection(mail.database().orElseThrow());
        var take = worker.prepareStatement(TAKE)) {
      worker.setAutoCommit(false);
      eventually(() -> assertThat(take.executeQuery().next()).isTrue());
      orders.append("order.noted", "A", 2, 3);
      orders.append("order.placed", "B", 1);

      assertThat(take(mail, 1)).containsExactly("B-1");
      worker.rollback();
    }
    assertThat(take(mail, 3)).containsExactly("A-1", "A-2", "A-3");
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void flowThatCannotBeWrittenStopsNoOther(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    mail.inSource("orders", "CREATE UNIQUE INDEX obstacle ON effect (flow_id)");

    orders.append("order.noted", "A", 1, 2);
    orders.append("order.noted", "B", 1);

    eventually(() -> assertThat(mail.handled("orders", "B")).containsExactly("B-1"));
    assertThat(orders.producer("/flows/A").at("/ledgers/applied").asInt(2)).isLessThan(2);
    mail.inSource("orders", "DROP INDEX obstacle");
    eventually(() -> assertThat(mail.handled("orders", "A")).containsExactly("A-1", "A-2"));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void eventThatFillsAGapReleasesThoseBehindIt(Engine engine) throws Exception {
    var orders = orders(engine);
    var mail = reader(engine, "mail", orders, BEGINNING);
    mail.consumer(
        "POST",
        "/inbox?source=orders",
        "{'event_id':'A-2','flow_id':'A','seq':2,'kind':'order.noted','schema':1,'payload':{}}");
    eventually(() ->
        assertThat(mail.consumer("/projection/A?source=orders").path("progress").asText())
            .isEqualTo("gap"));

    orders.append("order.noted", "A", 1);

    eventually(() -> assertThat(mail.handled("orders", "A")).containsExactly("A-1", "A-2"));
  }

  @Test
  @EnabledIf(POSTGRES)
  void pageCountsAsAppliedOnlyOnceTheStandbyHasIt() throws Exception {
    var orders = orders(Engine.SQLITE);
    try (var primary = PostgresServer.with();
        var standby = primary.synchronousStandby()) {
      var mail =
          node("mail", Optional.of(primary.url())).start(upstreams(orders.asUpstream(BEGINNING)));
      subscribe(mail, "'order.*'");
      awaitFastPath(orders, mail);
      orders.append("order.noted", "A", 1);
      eventually(
          () -> assertThat(orders.producer("/flows/A").at("/ledgers/applied").asInt()).isOne());
      standby.crash();
      orders.append("order.noted", "A", 2);
      // A cancelled wait makes the commit visible on the primary alone.
      eventually(() -> {
        primary.query(
            "SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
        assertThat(mail.upstream().path("state").asText()).isEqualTo("failing");
      });
      assertThat(orders.producer("/flows/A").at("/ledgers/applied").asInt()).isOne();

      eventually(() ->
          assertThat(
                  mail.rows(
                      "SELECT effect.xmin = inbox_log.xmin FROM inbox_orders.effect JOIN inbox_orders.inbox_log USING (event_id) WHERE event_id = 'A-2'"))
              .as("accepted and applied by one transaction")
              .containsExactly("t"));

      primary.crash();
      mail.stop();
      standby.start();
      standby.promote();
      mail.useDatabase(standby.url());
      assertThat(mail.rows("SELECT event_id FROM inbox_orders.effect WHERE flow_id = 'A'"))
          .containsExactly("A-1");
      assertThat(take(mail.restart(), 2)).containsExactly("A-1", "A-2");
      mail.stop();
    }
  }

  private static void subscribe(TestNode node, String kinds) {
    var reply =
        node.consumer(
            "PUT", "/subscriptions/stock", "{'from':'beginning','kinds':[%s]}".formatted(kinds));
    assertThat(reply.status()).as("%s", reply).isIn(200, 201);
  }

  private void awaitWakeUp(TestNode source, TestNode reader) throws SQLException {
    awaitFastPath(source, reader);
    try (var listener = DriverManager.getConnection(reader.database().orElseThrow());
        var statement = listener.createStatement()) {
      statement.execute("LISTEN inorder_inbox");
      awaitFastPath(source, reader);
      eventually(() ->
          assertThat(listener.unwrap(PGConnection.class).getNotifications())
              .extracting(PGNotification::getParameter)
              .contains("stock"));
    }
  }

  /** Appends and handles flows until one takes the fast path, for which the runner must be idle. */
  private void awaitFastPath(TestNode source, TestNode reader) {
    eventually(() -> {
      var flow = "probe" + probes++;
      source.append("order.placed", flow, 1);
      eventually(() ->
          assertThat(reader.rows("SELECT flow_id FROM inbox.peek('stock')")).containsExactly(flow));
      var writers = reader.rows(WRITERS.formatted("inbox_" + source.name, flow));
      take(reader, 1);
      assertThat(writers).containsExactly("3 rows by 1");
    });
  }

  private static List<String> take(TestNode node, int events) {
    List<String> taken = new ArrayList<>();
    eventually(() -> {
      taken.addAll(node.rows(TAKE));
      assertThat(taken).hasSizeGreaterThanOrEqualTo(events);
    });
    return taken;
  }
}
