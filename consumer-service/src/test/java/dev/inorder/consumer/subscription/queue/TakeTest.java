package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.inorder.fixtures.HostileSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SQL functions, called by a role that has no table rights. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeTest extends TakeFixture {
  @Test
  void takeReturnsTheExactEvent() throws SQLException {
    var payload =
        "{\"a\":{\"b\":1},\"schema\":7,\"text\":\"\\u0000 \\\"},\\\"schema\\\":é\",\"total\":12.50}";
    queue(
        "?source=" + SOURCE,
        event("订单 \\\"7\\\\", 1, "order.placed", payload)
            .replace("\"schema\":1,", "\"schema\":12,"));
    assertThat(query(worker(), "SELECT * FROM $.take('stock', 100)"))
        .containsExactly(SOURCE + "|订单 \"7\\|1|订单 \"7\\-1|order.placed|12|" + payload);
  }

  @Test
  void eventsThatWereArchivedWhileQueuedCanBeTaken() throws SQLException {
    var amount = "{\"amount\":3}";
    queue(
        "",
        event("A", 1, "order.placed", "{\"total\":12.50}"),
        event("B", 1, "reserved", amount),
        event("B", 2, "confirmed", amount),
        event("B", 3, "released", amount),
        logged("C", 1));
    consumer.close();
    settings.put("CONSUMER_KEEP_DAYS", "1");
    start(() -> Instant.now().plus(Duration.ofDays(2)));
    eventually(() -> assertThat(consumer.tables().inbox()).hasSize(1));

    assertThat(query(worker(), "SELECT event_id, payload FROM $.take('stock', 100)"))
        .containsExactly(
            "A-1|{\"total\":12.50}", "B-1|" + amount, "B-2|" + amount, "B-3|" + amount, "C-1|{}");
  }

  @Test
  void rollbackReturnsEventsAndCommitMovesTheCursor() throws SQLException {
    queue("", logged("A", 1), logged("A", 2), logged("A", 3));
    var worker = worker();
    assertThat(take(worker, 2)).containsExactly("A1", "A2");
    worker.rollback();
    eventually(() -> assertThat(take(worker, 2)).containsExactly("A1", "A2"));
    assertThat(status("stock").path("lag").asInt()).isEqualTo(3);
    worker.commit();

    assertThat(consumer.get("/projection/A").body().at("/subscriptions/0/handled_seq").asInt())
        .isEqualTo(2);
    assertThat(take(worker, 2)).containsExactly("A3");
    assertThat(take(worker, 2)).isEmpty();
  }

  @Test
  void eventThatIsQueuedAgainManuallyStopsNoOtherFlow() throws SQLException {
    queue("", logged("A", 1));
    var worker = worker();
    consumer.tables().change("CREATE TABLE saved AS TABLE subscription_event");
    assertThat(take(worker, 10)).containsExactly("A1");
    worker.commit();
    consumer.tables().change("INSERT INTO subscription_event TABLE saved");
    queue("", logged("B", 1));

    List<String> handled = new ArrayList<>();
    eventually(() -> {
      handled.addAll(take(worker, 10));
      worker.commit();
      assertThat(handled).containsExactlyInAnyOrder("A1", "B1");
    });
  }

  @Test
  void openTransactionHoldsOnlyItsFlowAndLosesNoLaterEvent() throws SQLException {
    queue("", logged("A", 1));
    var slow = worker();
    assertThat(take(slow, 10)).containsExactly("A1");
    queue("", logged("A", 2), logged("B", 1));
    queue("", logged("A", 3));

    var other = worker();
    assertThat(take(other, 10)).containsExactly("B1");
    slow.commit();
    assertThat(take(other, 10)).containsExactly("A2", "A3");
  }

  @Test
  void repeatableReadWorkerCannotStrandAnEventThatItDidNotSee() throws SQLException {
    queue("", logged("A", 1));
    var worker = worker();
    worker.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
    query(worker, "SELECT 1");
    queue("", logged("A", 2));
    assertRaises(() -> take(worker, 10), "40001", "could not serialize");
    worker.rollback();
    assertThat(take(worker, 10)).containsExactly("A1", "A2");
  }

  @Test
  void failBacksOffOneEventWhichThenComesAlone() throws SQLException {
    queue("", logged("A", 1), logged("A", 2), logged("A", 3), logged("B", 1));
    var worker = worker();
    assertThat(query(worker, "SELECT $.fail('stock', 'A', 2, 'out of stock')"))
        .containsExactly("t");
    assertThat(query(worker, "SELECT $.fail('stock', 'A', 9, 'no such event')"))
        .containsExactly("f");
    assertThat(take(worker, 10)).containsExactly("A1", "B1");
    worker.commit();

    var failure = status("stock").path("last_error");
    assertThat(failure.path("error").asText()).isEqualTo("out of stock");
    assertThat(
            Duration.between(
                Instant.parse(failure.path("at").asText()),
                Instant.parse(failure.path("retry_at").asText())))
        .isBetween(Duration.ofMillis(700), Duration.ofMillis(1_100));
    eventually(() -> assertThat(take(worker, 10)).containsExactly("A2"));
    assertThat(take(worker, 10)).containsExactly("A3");
  }

  @Test
  void failWithoutARollbackRaises() throws SQLException {
    queue("", logged("A", 1));
    var worker = worker();
    var before = worker.setSavepoint();
    take(worker, 1);
    var fail = "SELECT $.fail('stock', 'A', 1, 'why')";
    assertRaises(() -> query(worker, fail), "25000", "Roll back first");
    worker.rollback(before);
    assertThat(query(worker, fail)).containsExactly("t");
  }

  @Test
  void workerThatAlwaysDiesOnOneEventStarvesNoOtherFlow() throws SQLException {
    queue(
        "",
        logged("poison", 1),
        logged("poison", 2),
        logged("A", 1),
        logged("A", 2),
        logged("B", 1));
    List<String> handled = new ArrayList<>();
    var worker = worker();
    eventually(() -> {
      var taken = take(worker, 100);
      if (taken.contains("poison2")) {
        worker.rollback();
      } else {
        worker.commit();
        handled.addAll(taken);
      }
      assertThat(handled)
          .containsExactlyInAnyOrder("poison1", "A1", "A2", "B1")
          .containsSubsequence("A1", "A2");
    });
    assertThat(status("stock").at("/last_error/error").asText()).contains("did not commit");
    assertThat(consumer.post("/subscriptions/stock/flows/poison/skip", BY).word())
        .isEqualTo("skipped");
    awaitHandled("stock");
  }

  @Test
  void workerThatRetakesAtOnceAfterEachRollbackStarvesNoOtherFlow() throws SQLException {
    queue("", logged("poison", 1), logged("A", 1), logged("B", 1));
    List<String> handled = new ArrayList<>();
    var worker = worker();
    worker.setAutoCommit(true);
    // One round trip, so that the rows are unlocked only for an instant.
    var retake = "BEGIN; SELECT flow_id FROM %s.take('stock')".formatted(schema);
    var end = new AtomicReference<>("SELECT 0; ROLLBACK; ");

    eventually(() -> {
      try (var statement = worker.createStatement()) {
        statement.execute(end.get() + retake);
        statement.getMoreResults();
        statement.getMoreResults();
        statement.getMoreResults();
        List<String> taken = new ArrayList<>();
        for (var rows = statement.getResultSet(); rows.next(); ) {
          taken.add(rows.getString(1));
        }
        var done = "SELECT %s.done(%d); ".formatted(schema, taken.size());
        end.set(done + (taken.contains("poison") ? "ROLLBACK; " : "COMMIT; "));
        handled.addAll(taken.contains("poison") ? List.of() : taken);
      }
      assertThat(handled).containsExactlyInAnyOrder("A", "B");
    });
  }

  @Test
  void failClearsTheRestOfItsBatchOfTheRollback() throws SQLException {
    queue("", logged("A", 1), logged("B", 1));
    var worker = worker();
    consumer.stop();
    take(worker, 10);
    worker.rollback();

    query(worker, "SELECT $.fail('stock', 'A', 1, 'why')");
    worker.commit();

    consumer.tables().rows("SELECT subscription_count_rollbacks(id) FROM subscription");
    assertThat(consumer.tables().rows("SELECT flow_id || attempts FROM subscription_event"))
        .containsExactlyInAnyOrder("A1", "B0");
  }

  @Test
  void deletingUnderAnOpenTransactionPurgesTheRestFirst() throws SQLException {
    queue("", logged("A", 1), logged("B", 1));
    var worker = worker();
    take(worker, 1);

    consumer.deleteAnyway("/subscriptions/stock");

    var rows =
        "SELECT flow_id FROM subscription_event UNION ALL SELECT flow_id FROM subscription_cursor";
    eventually(() -> assertThat(consumer.tables().rows(rows)).containsExactly("A"));
    worker.commit();
    eventually(() -> assertThat(consumer.tables().rows(rows)).isEmpty());
  }

  @Test
  void deletingPurgesTheFeedAndTheBounds() {
    queue("", logged("A", 1));
    var rows = "SELECT 'feed' FROM subscription_feed UNION SELECT 'bound' FROM subscription_bound";
    eventually(() -> assertThat(consumer.tables().rows(rows)).hasSize(2));

    consumer.deleteAnyway("/subscriptions/stock");

    eventually(() -> assertThat(consumer.tables().rows(rows)).isEmpty());
  }

  @Test
  void takeCoversAllSourcesAndFailAsksWhichOne() throws SQLException {
    queue("?source=" + SOURCE, logged("A", 1));
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyTo("?source=" + OTHER_SOURCE, logged("A", 1));
    var worker = worker();
    eventually(() -> {
      worker.rollback();
      assertRaises(() -> query(worker, "SELECT $.fail('stock', 'A', 1, 'why')"), "42P08", "fifth");
    });
    worker.rollback();
    query(worker, "SELECT $.fail('stock', 'A', 1, 'why', '%s')".formatted(OTHER_SOURCE));
    worker.commit();
    assertThat(status("stock").at("/last_error/source").asText()).isEqualTo(OTHER_SOURCE);

    List<String> sources = new ArrayList<>();
    eventually(() -> {
      sources.addAll(query(worker, "SELECT source FROM $.take('stock')"));
      assertThat(sources).containsExactlyInAnyOrder(SOURCE, OTHER_SOURCE);
    });
  }

  @Test
  void pausedSubscriptionReturnsNothing() throws SQLException {
    queue("", logged("A", 1));
    consumer.post("/subscriptions/stock/pause", BY);
    var worker = worker();
    assertThat(take(worker, 1)).isEmpty();
    consumer.post("/subscriptions/stock/resume", BY);
    assertThat(take(worker, 1)).containsExactly("A1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT $.take('stok')               | 42704 | subscription 'stok' does not exist
          SELECT $.take(NULL)                 | 42704 | subscription NULL does not exist
          SELECT $.take('mail')               | 42809 | delivered by webhook
          SELECT $.take('stock', 0)           | 22023 | must be from 1 to 1000
          SELECT $.take('stock', 3000000000)  | 22023 | is 3000000000, but must be from 1 to 1000
          SELECT $.take('stock', 'NaN')       | 22023 | must be from 1 to 1000
          SELECT $.take('stock', 1.5)         | 22023 | must be an integer
          SELECT $.peek('stock', 1001)        | 22023 | must be from 1 to 1000
          SELECT $.peek('mail')               | 42809 | delivered by webhook
          SELECT * FROM $.subscription        | 42501 | permission denied
          SELECT $.subscription_take(1, 1)    | 42501 | permission denied
          """)
  void misuseRaisesAnErrorThatNamesTheCause(String sql, String state, String message)
      throws SQLException {
    subscribe("mail", receiver.webhook(""));
    var worker = worker();
    assertRaises(() -> query(worker, sql), state, message);
  }

  @Test
  void takeNeedsAGrant() throws SQLException {
    consumer.tables().change("REVOKE EXECUTE ON FUNCTION take FROM %s_worker".formatted(schema));
    var worker = worker();
    assertRaises(() -> take(worker, 1), "42501", "permission denied");
  }

  @Test
  void callersTemporaryTablesAreIgnored() throws SQLException {
    queue("", logged("A", 1));
    var worker = worker();
    try (var statement = worker.createStatement()) {
      statement.execute("CREATE TEMP TABLE subscription (x int); CREATE TEMP TABLE effect (x int)");
    }
    assertThat(take(worker, 1)).containsExactly("A1");
  }

  @Test
  void functionsFollowARenamedSchema() throws SQLException {
    queue("", logged("A", 1));
    consumer.stop();
    consumer.tables().change("ALTER SCHEMA %s RENAME TO %<s_renamed".formatted(schema));
    settings.merge("CONSUMER_DB", "_renamed", String::concat);
    start(InstantSource.system());
    assertThat(query(worker(), "SELECT seq FROM $_renamed.take('stock')")).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"substr(body, 1, 20)", "replace(body, '{}', '{,}')", "''"})
  void damagedBodyFailsOnlyItsEvent(String damaged) throws SQLException {
    queue("", logged("A", 1), logged("A", 2), logged("A", 3), logged("B", 1));
    consumer.tables().change("UPDATE inbox SET body = " + damaged + " WHERE event_id = 'A-2'");
    var worker = worker();

    assertThat(take(worker, 10)).containsExactly("A1", "B1");
    worker.commit();

    assertThat(status("stock").at("/last_error/error").asText())
        .contains("seq 2 of flow 'A' is damaged");
    eventually(() -> {
      worker.rollback();
      assertRaises(() -> take(worker, 10), "XX001", "seq 2 of flow 'A' is damaged");
    });
    worker.rollback();
    awaitStatus("stock", "/last_error/attempts", 2);
    assertThat(status("stock").at("/last_error/error").asText()).contains("is damaged");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"payload\":{\"a\":1},\"schema\":2,\"seq\":7}",
        "{\"a\":{},\"schema\":1,\"seq\":1}",
        "{\"a\":[{\"a\":{},\"schema\":65535,\"seq\":1}]}",
        "{\"a\":\"订单订单订单订单订单订单订单订单订单\\\\\"}"
      })
  void payloadThatResemblesAnEventIsReturnedExactly(String payload) throws SQLException {
    queue("", event("A", 1, "log.noted", payload));
    assertThat(query(worker(), "SELECT schema, payload FROM $.take('stock')"))
        .containsExactly("1|" + payload);
  }

  @Test
  void callersSettingsAndCollationsChangeNothing() throws SQLException {
    queue("", event("Müller", 1, "log.noted", "{\"a\":\"\\\\é\"}"), logged("müller", 1));
    consumer.tables().change(HostileSession.COLLATION);
    var worker = worker();
    HostileSession.changeSettings(worker);
    var stock = "'stock' COLLATE $.ignoring_case";

    assertThat(query(worker, "SELECT $.fail(" + stock + ", 'müller', 1, 'why')"))
        .containsExactly("t");
    assertThat(query(worker, "SELECT flow_id, payload FROM $.take(" + stock + ")"))
        .containsExactly("Müller|{\"a\":\"\\\\é\"}");
    assertRaises(
        () -> query(worker, "SELECT $.take('STOCK' COLLATE $.ignoring_case)"), "42704", "STOCK");
  }

  @Test
  void workersTemporaryTypesNeverRunAsTheOwner() throws SQLException {
    queue("?source=" + SOURCE, logged("A", 1), logged("B", 1));
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyTo("?source=" + OTHER_SOURCE, logged("C", 1));
    var worker = worker();
    HostileSession.shadowTypes(worker, schema);
    // Without a collation, a call uses the compiled form that the validator has left.
    for (var stock : List.of("'stock'", HostileSession.withoutCollation("stock"))) {
      assertThat(query(worker, "SELECT $.fail(" + stock + ", 'A', 1, 'why')")).containsExactly("t");
      assertThatCode(() -> query(worker, "SELECT * FROM $.take(" + stock + ", 1)"))
          .doesNotThrowAnyException();
      worker.commit();
    }
    eventually(() -> {
      take(worker, 10);
      worker.commit();
      assertThat(status("stock").path("lag").asInt(-1)).isZero();
    });
  }

  @Test
  void backoffEndsAfterTheClockIsSetBack() throws SQLException {
    queue("", logged("A", 1));
    var worker = worker();
    query(worker, "SELECT $.fail('stock', 'A', 1, 'out of stock')");
    worker.commit();

    consumer
        .tables()
        .change(
            "UPDATE subscription_event SET failed_at = failed_at + 3600000, retry_at = retry_at + 3600000");

    eventually(() -> assertThat(take(worker, 10)).containsExactly("A1"));
  }
}
