package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import dev.inorder.fixtures.PgBouncer;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

@EnabledIf(Stack.NEEDED)
@Tag("proof")
class WorkerIT extends WorkerFixture {
  @Test
  void eventsArriveExactlyAndInBatches() throws SQLException {
    queue("A", "A", "A", "A", "A", "B", "B", "B", "B");
    List<ReceivedEvent> events = new CopyOnWriteArrayList<>();
    start(worker((connection, event) -> events.add(event)).batchSize(3));

    Stack.eventually(() -> assertThat(batches.stream().mapToInt(size -> size).sum()).isEqualTo(9));
    assertThat(batches).startsWith(1).contains(2).allMatch(size -> size <= 3);
    var first = events.stream().filter(event -> label(event).equals("A1")).findAny().orElseThrow();
    assertThat(first.source()).hasSize(36);
    assertThat(Stack.committed(name + ":A").get(0)).contains("\"event_id\":\"" + first.eventId());
    assertThat(first)
        .extracting("kind", "schema", "payload")
        .containsExactly("log." + name, 1, "{\"total\":12.50}");
  }

  @Test
  void handlerGetsTheCommitTimeTheTraceAndTheAttempt() throws SQLException {
    Stack.appendTraced(name + ":A", "log." + name);
    List<ReceivedEvent> events = new CopyOnWriteArrayList<>();
    start(
        worker((connection, event) -> {
          events.add(event);
          assertThat(event.attempt()).isGreaterThan(1);
        }));

    Stack.eventually(() -> assertThat(batches).hasSize(1));
    var stored = Stack.request(Stack.PRODUCER, "GET", "/outbox/" + events.get(0).eventId(), "");
    assertThat(events).extracting(ReceivedEvent::attempt).containsExactly(1, 2);
    assertThat(events).extracting(ReceivedEvent::traceparent).containsOnly(Stack.TRACE);
    assertThat(events)
        .extracting(ReceivedEvent::committedAt)
        .containsOnly(Instant.parse(stored.path("committed_at").asText()));
    assertThat(events.get(0)).isEqualTo(events.get(1)).hasSameHashCodeAs(events.get(1));
  }

  @Test
  void onlyAReplayedEventIsHistory() throws SQLException {
    List<ReceivedEvent> events = new CopyOnWriteArrayList<>();
    queue("A", "A");
    start(worker((connection, event) -> events.add(event)));
    Stack.awaitLag(name, 0);

    Stack.request(
        Stack.CONSUMER,
        "POST",
        "/subscriptions/" + name + "/replay",
        "{\"actor\":\"anna\",\"reason\":\"test\",\"force\":true}");
    Stack.eventually(() -> assertThat(events).hasSize(4));
    Stack.append("log." + name, List.of(name + ":A"));

    Stack.eventually(() -> assertThat(events).hasSize(5));
    assertThat(events)
        .map(event -> label(event) + " " + event.isHistory() + " " + (event.replayedAt() != null))
        .containsExactly(
            "A1 false false", "A2 false false", "A1 true true", "A2 true true", "A3 false false");
  }

  @Test
  void tooOldDatabaseIsAnOutageThatNamesTheRemedyAndEndsWithItsUpgrade() throws SQLException {
    List<Integer> attempts = new CopyOnWriteArrayList<>();
    Stack.POSTGRES.query("ALTER FUNCTION inbox.replay_of RENAME TO hidden");
    try {
      queue("A");
      var worker = start(worker((connection, event) -> attempts.add(event.attempt())));
      Stack.eventually(() ->
          assertThat(worker.outage().toString())
              .contains("replay_of", "Start a current Inorder consumer"));
      assertThat(attempts).isEmpty();
    } finally {
      Stack.POSTGRES.query("ALTER FUNCTION inbox.hidden RENAME TO replay_of");
    }

    Stack.eventually(() -> assertThat(attempts).containsExactly(1));
  }

  @Test
  void concurrentWorkersHandleEachFlowInOrderAndOnce() throws SQLException {
    queue(
        IntStream.range(0, 400)
            .mapToObj(i -> "ABCDEFGHIJ".substring(i % 10, i % 10 + 1))
            .toArray(String[]::new));
    var overlap = new CountDownLatch(3);
    for (int i = 0; i < 2; i++) {
      start(
          worker(
                  (connection, event) -> {
                    overlap.countDown();
                    overlap.await();
                    write(connection, event);
                  })
              .concurrency(2)
              .batchSize(7));
    }
    Stack.awaitLag(name, 0);

    var effects = effects();
    for (var flow : "ABCDEFGHIJ".split("", 10)) {
      assertThat(effects)
          .filteredOn(event -> event.startsWith(flow))
          .containsExactlyElementsOf(
              IntStream.rangeClosed(1, 40).mapToObj(seq -> flow + seq).toList());
    }
  }

  @Test
  void batchesThatShareRowsStopDeadlockingAndBlameNobody() throws SQLException {
    Stack.execute(
        "CREATE TABLE %s_stock AS SELECT id, 0 AS n FROM generate_series(0, 1) AS id"
            .formatted(name));
    queue(IntStream.range(0, 600).mapToObj(i -> "F" + i).toArray(String[]::new));
    var calls = new AtomicInteger();
    var bothHoldARow = new CountDownLatch(2);
    start(
        worker(
                (connection, event) -> {
                  int first = calls.getAndIncrement() % 2;
                  var update = "UPDATE " + name + "_stock SET n = n + 1 WHERE id = ";
                  Stack.execute(connection, update + first);
                  bothHoldARow.countDown();
                  bothHoldARow.await();
                  Stack.execute(connection, update + (1 - first));
                })
            .concurrency(2)
            .batchSize(10));
    Stack.awaitLag(name, 0);

    assertThat(Stack.query("SELECT n FROM %s_stock".formatted(name))).containsExactly("600", "600");
    assertThat(retries)
        .hasSizeBetween(1, 5)
        .allMatch(error -> error.toString().contains("deadlock"));
    assertThat(failed).isEmpty();
  }

  @Test
  void serialisationFailuresAreRetried() throws SQLException {
    Stack.execute("CREATE TABLE %s_stock AS SELECT 0 AS n".formatted(name));
    queue("A", "B");
    var update = "UPDATE " + name + "_stock SET n = n + 1";
    var calls = new AtomicInteger();
    var serialisable =
        new DriverManagerDataSource(
            Stack.APP_URL + "&options=-c%20default_transaction_isolation=serializable");
    start(
        Worker.builder(
                serialisable,
                name,
                (connection, event) -> {
                  if (calls.getAndIncrement() == 0) {
                    Stack.execute(update);
                  }
                  Stack.execute(connection, update);
                })
            .listener(this));
    Stack.awaitLag(name, 0);

    assertThat(Stack.query("SELECT n FROM %s_stock".formatted(name))).containsExactly("3");
    assertThat(retries).isNotEmpty();
    assertThat(failed).isEmpty();
  }

  @Test
  void missingSubscriptionIsLoggedOnceAndAwaited() throws SQLException {
    var late = name + "-late";
    List<String> lines = new CopyOnWriteArrayList<>();
    var logger = Logger.getLogger(Worker.class.getName());
    logger.setFilter(line -> lines.add(line.getMessage()));
    var attempts = new AtomicInteger();
    var worker =
        start(
            Worker.builder(
                work -> {
                  attempts.incrementAndGet();
                  try (var connection = Stack.transaction()) {
                    work.run(connection);
                    connection.commit();
                  }
                },
                late,
                this::write));
    queue("A");
    Stack.eventually(() -> assertThat(attempts).hasValueGreaterThan(2));
    assertThat(worker.outage().orElseThrow())
        .hasMessageContainingAll("does not exist", "PUT /subscriptions");

    Stack.subscribe(late, "log." + name);
    awaitEffects("A1");
    Stack.eventually(
        () -> assertThat(lines).hasSize(2).last().asString().contains("taking events again"));
    assertThat(worker.outage()).isEmpty();
    logger.setFilter(null);
  }

  @Test
  void wrongSchemaNamesTheRemedy() {
    var worker = start(worker(this::write).schema("Other"));
    Stack.eventually(() ->
        assertThat(worker.outage().map(Throwable::getMessage).orElse(""))
            .contains("consumer once", "currentSchema=Other"));
  }

  @Test
  void closeFinishesTheBatchAndStartsNoOther() throws Exception {
    queue("A", "A", "A", "A");
    var entered = new CountDownLatch(1);
    var release = new CountDownLatch(1);
    List<String> started = new CopyOnWriteArrayList<>();
    var worker =
        start(
            worker(
                    (connection, event) -> {
                      started.add(label(event));
                      if (event.seq() > 1) {
                        entered.countDown();
                        release.await();
                        write(connection, event);
                      }
                    })
                .shutdownTimeout(Duration.ofMinutes(2)));
    entered.await();
    worker.stop();
    var closed = CompletableFuture.runAsync(worker::close);
    release.countDown();
    closed.get();
    assertThat(started).startsWith("A1", "A2").doesNotContain("A4");
    assertThat(effects()).isEqualTo(started.subList(1, started.size()));
  }

  @Test
  void autocommitIsRefusedBeforeAnythingIsTaken() throws SQLException {
    queue("A");
    var worker =
        start(
            Worker.builder(
                work -> {
                  try (var connection = Stack.POOL.getConnection()) {
                    work.run(connection);
                  }
                },
                name,
                this::write));
    Stack.eventually(() ->
        assertThat(worker.outage().map(Throwable::getMessage).orElse("")).contains("autocommit"));
    assertThat(effects()).isEmpty();
    Stack.awaitLag(name, 1);
  }

  @Test
  void searchPathCannotReplaceTheWorkersFunctions() throws SQLException {
    Stack.POSTGRES.query(
        """
        CREATE SCHEMA %s; GRANT USAGE ON SCHEMA %<s TO app;
        CREATE FUNCTION %<s.set_config(text, text, boolean) RETURNS text LANGUAGE sql AS 'SELECT (1 / 0)::text';
        CREATE FUNCTION %<s.current_setting(text, boolean) RETURNS text LANGUAGE sql AS 'SELECT (1 / 0)::text'
        """
            .formatted(name));
    queue("A");
    var url = Stack.APP_URL + "&currentSchema=" + name + ",pg_catalog,public";
    start(Worker.builder(new DriverManagerDataSource(url), name, this::write));
    awaitEffects("A1");
  }

  @Test
  void readOnlySessionIsAnOutage() throws SQLException {
    queue("A");
    var url = Stack.APP_URL + "&options=-c%20default_transaction_read_only=on";
    var worker = start(Worker.builder(new DriverManagerDataSource(url), name, this::write));
    Stack.eventually(() ->
        assertThat(worker.outage().map(Throwable::getMessage).orElse("")).contains("read-only"));
    Stack.awaitLag(name, 1);
  }

  @Test
  void closeRollsBackAHandlerThatIgnoresTheTimeout() throws Exception {
    queue("A");
    var entered = new CountDownLatch(1);
    var release = new CompletableFuture<Boolean>();
    var stuck =
        start(
            worker(
                    (connection, event) -> {
                      write(connection, event);
                      entered.countDown();
                      release.join();
                    })
                .shutdownTimeout(Duration.ZERO));
    entered.await();
    stuck.close();

    start(worker(this::write));
    awaitEffects("A1");
    release.complete(true);
    assertThat(failed).isEmpty();
  }

  @Test
  void connectionIsReturnedInAutocommitMode() throws SQLException {
    queue("A", "B");
    try (var connection = Stack.POOL.getConnection()) {
      var worker =
          start(
              Worker.builder(
                      new SingleConnectionDataSource(connection, true),
                      name,
                      (own, event) ->
                          Stack.execute(own, "SELECT 1 / " + (label(event).equals("B1") ? 0 : 1)))
                  .listener(this));
      Stack.eventually(() -> assertThat(batches).containsExactly(1));
      Stack.eventually(() -> assertThat(failed).isNotEmpty());
      worker.close();
      assertThat(connection.getAutoCommit()).isTrue();
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PgBouncer#isInstalled")
  void worksThroughPgBouncerInTransactionMode() throws Exception {
    queue("A", "A", "B");
    try (var pooler =
        new PgBouncer(Stack.POSTGRES, "ignore_startup_parameters = extra_float_digits")) {
      var worker =
          start(
              Worker.builder(
                      new DriverManagerDataSource(pooler.url() + "&prepareThreshold=0"),
                      name,
                      this::write)
                  .batchSize(1)
                  .concurrency(2));
      awaitEffects("A1", "A2", "B1");
      worker.close();
    }
  }

  @Test
  void settingsOutOfRangeAreRefused() {
    var builder = worker(this::write);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.batchSize(1001))
        .withMessage("The batch size is 1001, but must be from 1 to 1000");
    assertThatIllegalArgumentException().isThrownBy(() -> builder.concurrency(0));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.pollInterval(Duration.ZERO));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> Worker.builder(Stack.POOL, "a b", this::write));
  }
}
