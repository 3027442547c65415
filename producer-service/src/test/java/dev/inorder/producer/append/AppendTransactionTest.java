package dev.inorder.producer.append;

import static dev.inorder.producer.append.AppendFixture.column;
import static java.sql.Connection.TRANSACTION_READ_COMMITTED;
import static java.sql.Connection.TRANSACTION_REPEATABLE_READ;
import static java.sql.Connection.TRANSACTION_SERIALIZABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.Digest;
import dev.inorder.fixtures.PgBouncer;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.append.AppendFixture.Call;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code append} promises inside an application's transaction. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class AppendTransactionTest {
  private static final Call LINE = Call.of("L", "log.line");

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Path folder;
  private final AppendFixture fixture;

  AppendTransactionTest(@TempDir Path folder) throws SQLException {
    this.folder = folder;
    this.fixture = new AppendFixture(folder);
  }

  @AfterEach
  void close() throws SQLException {
    fixture.close();
    threads.close();
  }

  @Test
  void rollbackLeavesNoEventAndNoHole() throws SQLException {
    var app = fixture.begin();
    assertThat(fixture.bySql(app, LINE.id("lost"))).isEqualTo("1");
    app.rollback();
    assertThat(fixture.column("SELECT 1 FROM flow UNION SELECT 1 FROM flow_type_event")).isEmpty();

    fixture.bySql(app, LINE.id("a"));
    var savepoint = app.setSavepoint();
    fixture.bySql(app, LINE.id("lost"));
    app.rollback(savepoint);
    assertThat(fixture.bySql(app, LINE.id("b"))).isEqualTo("2");
    app.commit();

    assertThat(claimed(fixture.claim())).containsExactly("a", "b");
  }

  @Test
  void refusalRollsBackTheBusinessChange() throws SQLException {
    fixture.column("CREATE TABLE orders (id integer)");
    var app = fixture.begin();
    column(app, "INSERT INTO orders VALUES (1)");

    assertThat(fixture.bySql(app, Call.of("order:1", "order.paid"))).startsWith("IN422");
    column(app, "COMMIT");
    assertThat(fixture.column("SELECT id FROM orders")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      ints = {TRANSACTION_READ_COMMITTED, TRANSACTION_REPEATABLE_READ, TRANSACTION_SERIALIZABLE})
  void concurrentSqlAndHttpAppendsGetConsecutiveNumbers(int isolation) throws Exception {
    assertConsecutive(fixture, fixture.url, isolation);
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PgBouncer#isInstalled")
  void appendsWorkThroughATransactionPooler() throws Exception {
    try (var server = PostgresServer.with("fsync=off");
        var pooler = new PgBouncer(server, "default_pool_size = 2");
        var pooled = new AppendFixture(folder, server.place())) {
      assertConsecutive(pooled, pooler.url() + "&prepareThreshold=0", TRANSACTION_READ_COMMITTED);
    }
  }

  /** The SQL writers go on until the HTTP ones are done, so those must win against them. */
  private void assertConsecutive(AppendFixture on, String url, int isolation) throws Exception {
    var isOver = new AtomicBoolean();
    List<Future<List<String>>> writers = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      var app = on.begin(url, isolation);
      writers.add(threads.submit(() -> appendUntil(isOver, on, app)));
    }
    Callable<List<String>> http =
        () -> IntStream.range(0, 15).mapToObj(ignored -> on.byHttp(LINE)).toList();
    writers.addAll(threads.invokeAll(List.of(http, http)));
    isOver.set(true);
    List<String> seqs = new ArrayList<>();
    for (var writer : writers) {
      seqs.addAll(writer.get());
    }

    assertThat(seqs)
        .hasSizeGreaterThan(30)
        .containsExactlyInAnyOrderElementsOf(
            on.column("SELECT generate_series(1, " + seqs.size() + ")"));
    var history = "";
    for (var body : on.column("SELECT body FROM outbox ORDER BY position")) {
      history = Digest.of(history + body).value();
    }
    assertThat(on.column("SELECT history FROM flow")).containsExactly(history);
  }

  /** Rolls back every fifth append, and retries serialisation failures. */
  private static List<String> appendUntil(AtomicBoolean isOver, AppendFixture on, Connection app)
      throws SQLException {
    List<String> seqs = new ArrayList<>();
    for (int i = 1; !isOver.get() || seqs.isEmpty(); i++) {
      var result = on.bySql(app, LINE);
      if (result.startsWith("40001") || i % 5 == 0) {
        app.rollback();
        continue;
      }
      try {
        app.commit();
        seqs.add(result);
      } catch (SQLException e) {
        assertThat(e.getSQLState()).isEqualTo("40001");
      }
    }
    return seqs;
  }

  @Test
  void neighbouringFlowsDoNotConflictAtSerializable() throws SQLException {
    fixture.bySql(LINE);
    var first = fixture.begin(fixture.url, TRANSACTION_SERIALIZABLE);
    var second = fixture.begin(fixture.url, TRANSACTION_SERIALIZABLE);

    for (var seq : List.of("1", "2")) {
      assertThat(fixture.bySql(first, Call.of("a", "log.line"))).isEqualTo(seq);
      assertThat(fixture.bySql(second, Call.of("b", "log.line"))).isEqualTo(seq);
    }
    first.commit();
    second.commit();
  }

  @ParameterizedTest
  @ValueSource(strings = {"log.line", "order.placed"})
  void concurrentRetryWaitsAndReturnsTheSameSeq(String kind) throws Exception {
    var call = Call.of("F", kind).id("once");

    assertThat(race(call, call)).isEqualTo("1");
    assertThat(race(Call.of("G", kind).id("twice"), Call.of("H", kind).id("twice")))
        .startsWith("IN409");
    assertThat(fixture.column("SELECT flow_id || seq FROM flow"))
        .containsExactlyInAnyOrder("F1", "G1");
  }

  @Test
  void waitingAppendIsJudgedByTheCommittedState() throws Exception {
    assertThat(race(LINE, LINE.id("second"))).isEqualTo("2");
    assertThat(race(LINE, LINE.expecting(2))).startsWith("IN412");
    var placed = Call.of("order:1", "order.placed");
    assertThat(race(placed, placed)).contains("IN422", "in state placed");
  }

  /** Returns the result of the second append, which waits for the first one's commit. */
  private String race(Call first, Call second) throws Exception {
    var winner = fixture.begin();
    var loser = fixture.begin();
    fixture.bySql(winner, first);
    var result = threads.submit(() -> fixture.bySql(loser, second));
    fixture.awaitBlockedBy(winner);
    winner.commit();
    var seq = result.get();
    column(loser, "COMMIT");
    return seq;
  }

  @Test
  void openTransactionDelaysOnlyItsOwnFlows() throws SQLException {
    fixture.bySql(Call.of("slow", "log.line").id("s1"));
    var app = fixture.begin();
    fixture.bySql(app, Call.of("slow", "log.line").id("s2"));
    fixture.bySql(app, Call.of("order:1", "order.placed").id("first of its kind"));
    fixture.column("SET lock_timeout = '5s'");

    assertThat(fixture.bySql(Call.of("order:2", "order.placed").id("a"))).isEqualTo("1");
    fixture.bySql(app, Call.of("order:1", "order.paid").id("another first"));
    assertThat(fixture.byHttp(Call.of("order:2", "order.paid").id("b"))).isEqualTo("2");
    var claim = fixture.claim();
    assertThat(claimed(claim)).containsExactly("s1", "a", "b");
    fixture.producer.report(
        claim.json().path("claim").asText(), "s1 accepted", "a accepted", "b accepted");
    fixture.progress("{\"flow_id\":\"slow\",\"seq\":1}", "");
    assertThat(fixture.column("SELECT applied FROM flow WHERE flow_id = 'slow'"))
        .containsExactly("1");
    assertThat(fixture.register("order", AppendFixture.ORDER)).isEqualTo(200);
    fixture.producer.restart();

    app.commit();
    assertThat(claimed(fixture.claim()))
        .containsExactly("s2", "first of its kind", "another first");
  }

  @Test
  void requestsBehindAnOpenTransactionLeaveConnectionsForOtherFlows() throws Exception {
    var app = fixture.begin();
    fixture.bySql(app, LINE);
    var line = "{\"flow_id\":\"L\",\"event_id\":\"#\",\"kind\":\"log.line\"}";
    var batch = "{\"advances\":[" + line + "," + line + "]}";
    var waiting =
        IntStream.range(0, 40)
            .mapToObj(i -> fixture.producer.posting("/flows/advance", batch.replace("#", "e" + i)))
            .toList();
    fixture.awaitBlockedBy(app);

    assertThat(fixture.byHttp(Call.of("other", "log.line").id("free"))).isEqualTo("1");
    assertThat(claimed(fixture.claim())).containsExactly("free");

    assertThat(waiting).anyMatch(request -> !request.isDone());
    waiting.forEach(request -> request.join().isProblem(503, "storage_unavailable"));
  }

  @Test
  void changeOfATypeWaitsForItsFirstEvent() throws Exception {
    var app = fixture.begin();
    fixture.bySql(app, Call.of("order:1", "order.placed"));

    var status = threads.submit(() -> fixture.register("order", "type: order"));
    fixture.awaitBlockedBy(app);
    app.commit();

    assertThat(status.get()).isEqualTo(409);
  }

  @Test
  void startWithAChangedTypeOutwaitsTheLockTimeout() throws Exception {
    var app = fixture.begin();
    fixture.bySql(app, LINE);
    var file =
        Files.writeString(folder.resolve("log.yaml"), "{type: log, events: {other: {1: {}}}}");
    var settings = Map.of("PRODUCER_DB", fixture.url, "PRODUCER_FLOWS", file.toString());

    var starting = threads.submit(() -> RunningProducer.in(folder, settings));
    fixture.awaitBlockedBy(app);
    var waitingSince = "SELECT xact_start FROM pg_stat_activity WHERE wait_event = 'transactionid'";
    var first = fixture.column(waitingSince);
    await().until(() -> !first.containsAll(fixture.column(waitingSince)));
    app.commit();

    try (var started = starting.get()) {
      assertThat(started.get("/flow-types/log").body()).contains("other");
    }
  }

  @Test
  void oldSnapshotCannotAppendUnderAReplacedDefinition() throws SQLException {
    var app = fixture.begin(fixture.url, TRANSACTION_REPEATABLE_READ);
    column(app, "SELECT 1");
    fixture.register("order", "{type: order, initial: a, states: {a: {on: {other: a}}}}");

    assertThat(fixture.bySql(app, Call.of("order:1", "order.placed"))).startsWith("40001");
  }

  @Test
  void schemaVersionIsKnownOnlyToSnapshotsTakenAfterItsRegistration() throws SQLException {
    var type = "{type: note, events: {added: {%s}}}";
    var note = Call.of("N", "note.added");
    assertThat(fixture.register("note", type.formatted("1: {type: object}"))).isEqualTo(201);
    assertThat(fixture.bySql(note)).isEqualTo("1");
    var app = fixture.begin(fixture.url, TRANSACTION_SERIALIZABLE);
    column(app, "SELECT 1");
    assertThat(fixture.register("note", type.formatted("1: {type: object}, 2: {type: object}")))
        .isEqualTo(200);

    assertThat(fixture.bySql(app, note.schema(2))).startsWith("IN400").contains("[1]");
    app.rollback();
    assertThat(fixture.bySql(app, note.schema(2))).isEqualTo("2");
  }

  @Test
  void lateCommitRaisesTheHighWaterMark() throws SQLException {
    var app = fixture.begin();
    fixture.bySql(app, LINE.id("late"));
    column(app, "UPDATE outbox_log SET committed_at = committed_at - 60000");
    fixture.bySql(Call.of("other", "log.line").id("early"));
    assertThat(fixture.claim().json().path("mark").asText()).isEqualTo("1.2.early");
    app.commit();

    var mark = fixture.claim().json().path("mark").asText();
    assertThat(mark).isEqualTo("1.3.late");
    assertThat(epochAfterHearing(mark)).doesNotContain("restored");
    fixture.column("DELETE FROM late_mark; DELETE FROM outbox WHERE event_id = 'late'");
    assertThat(epochAfterHearing(mark)).contains("the consumer received event late");
  }

  private String epochAfterHearing(String mark) {
    fixture.progress("", ",\"mark\":\"" + mark + "\"");
    return fixture.producer.get("/epoch").body();
  }

  @Test
  void appendWorksWithoutAProducerButNotInARestoredCopy() throws SQLException {
    try (var server = PostgresServer.with("fsync=off");
        var own = new AppendFixture(folder, server.place())) {
      own.producer.stop().join();
      assertThat(own.bySql(LINE)).isEqualTo("1");
      server.query("VACUUM (FULL, FREEZE) " + own.schema + ".epoch");
      assertThat(own.bySql(LINE)).isEqualTo("2");

      server.client("pg_dump", "--format=custom", "--file=dump");
      server.client("pg_restore", "--clean", "dump");

      assertThat(own.bySql(LINE)).contains("IN503", "start or restart the producer");
    }
  }

  @Test
  void applicationNeedsExecuteAndNoTableRights() throws SQLException {
    var role = "app_" + fixture.schema;
    fixture.column(
        "CREATE ROLE %s; GRANT USAGE ON SCHEMA %s TO %1$s".formatted(role, fixture.schema));
    var app = fixture.begin();
    app.setAutoCommit(true);
    column(app, "SET ROLE " + role + "; CREATE TEMP TABLE flow_state (id integer)");
    assertThat(fixture.bySql(app, LINE)).startsWith("42501");

    fixture.column("GRANT EXECUTE ON FUNCTION append TO " + role);

    for (var payload :
        List.of(
            "", ", '{\"a\": 1}'", ", jsonb_build_object('a', 1)", ", json_build_object('a', 1)")) {
      column(app, "SELECT append('L', 'log.line'%s, schema => 2)".formatted(payload));
    }
    assertThat(fixture.column("SELECT event_id FROM outbox"))
        .hasSize(4)
        .allMatch(id ->
            id.matches(
                "\\p{XDigit}{8}-\\p{XDigit}{4}-7\\p{XDigit}{3}-[89ab]\\p{XDigit}{3}-\\p{XDigit}{12}"));
    assertThatThrownBy(() -> column(app, "SELECT append('L', 'log.line', ROW(1))"))
        .hasMessageContaining("pass text, json or jsonb");
    assertThatThrownBy(() -> column(app, "SELECT append(NULL, 'log.line')"))
        .hasMessageContaining("flow_id must be");
    assertThatThrownBy(() -> column(app, "SELECT append('L', 'log.line', NULL)"))
        .hasMessageContaining("is NULL");
    assertThatThrownBy(() -> column(app, "SELECT * FROM outbox")).hasMessageContaining("denied");
  }

  private static List<String> claimed(RunningProducer.Answer claim) {
    return claim
        .json()
        .path("events")
        .valueStream()
        .map(event -> event.path("event_id").asText())
        .toList();
  }
}
