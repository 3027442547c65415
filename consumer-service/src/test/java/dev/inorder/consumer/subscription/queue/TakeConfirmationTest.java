package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction that takes commits only if {@code done} has confirmed all its events. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeConfirmationTest extends TakeFixture {
  private static final String REFUSED = "2D000";
  private static final String ALL = "SELECT * FROM $.take('stock')";
  private static final String ONE = "SELECT * FROM $.take('stock', 1)";
  private static final String IMMEDIATE = "SET CONSTRAINTS ALL IMMEDIATE";

  @BeforeEach
  void queueThreeEvents() {
    queue("?source=" + SOURCE, logged("A", 1), logged("A", 2), logged("B", 1));
  }

  @Test
  void unconfirmedCommitFailsAndKeepsItsEvents() throws SQLException {
    var worker = stoppedConsumersWorker();
    var join = "$.take('stock') JOIN (VALUES %s) AS known (flow_id) USING (flow_id)";
    refuses(worker, 0, ALL);
    refuses(worker, 0, "SELECT * FROM $.take_with_context('stock')");
    refuses(worker, 1, ALL, "SELECT $.done(1)");
    refuses(worker, 1, "SELECT $.done(count(*)) FROM (%s LIMIT 1) AS first".formatted(ALL));
    refuses(worker, 2, "SELECT $.done(count(*)) FROM $.take('stock') WHERE seq = 1");
    refuses(worker, 1, "SELECT $.done(count(*)) FROM " + join.formatted("('B')"));
    refuses(worker, 4, "SELECT $.done(count(*)) FROM " + join.formatted("('A'), ('A')"));
    refuses(worker, 1, ONE, "SELECT $.done(1)", ALL);
    refuses(worker, 0, ALL, "SAVEPOINT work", "SELECT $.done(3)", "ROLLBACK TO work");
    refuses(worker, 0, ALL, "CLOSE ALL");
    refuses(worker, 0, IMMEDIATE, ALL);
    refuses(worker, 0, ALL, IMMEDIATE, IMMEDIATE);
    refuses(worker, 0, ALL, "SAVEPOINT work", IMMEDIATE, "ROLLBACK TO work");
    refuses(worker, 1, ONE, "SELECT $.done(1)", IMMEDIATE, ALL);

    run(worker, ALL, "RESET ALL");
    assertRaises(worker::commit, REFUSED, "call done");
    assertThat(waiting()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "extended"})
  void autocommitFailsAndKeepsItsEvents(String protocol) throws SQLException {
    consumer.stop();
    settings.merge(
        "CONSUMER_DB",
        "",
        (url, _) -> url.replace("?", "?preferQueryMode=%s&".formatted(protocol)));
    var worker = worker();
    worker.setAutoCommit(true);

    assertRaises(() -> run(worker, ALL), REFUSED, "took 3 events and confirmed 0");
    assertRaises(() -> run(worker, ALL + " AS constraints"), REFUSED, "If autocommit is on");
    assertRaises(
        () -> run(worker, "DO 'BEGIN PERFORM $.take(''stock''); COMMIT; END'"), REFUSED, "took 3");

    assertThat(waiting()).hasSize(3);
    assertThat(consumer.tables().rows("TABLE subscription_cursor")).isEmpty();
    assertThat(query(worker, "SELECT $.done(count(*)) FROM $.take('stock')")).containsExactly("3");
    assertThat(waiting()).isEmpty();
    assertThat(query(worker, ALL)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ONE + ";" + ALL + "; SELECT $.done(3)",
        ONE + ";" + ALL + "; SELECT $.done(2::numeric); SELECT $.done('1')",
        "SAVEPOINT a;" + ONE + "; ROLLBACK TO a;" + ALL + "; RELEASE a; SELECT $.done(3)",
        IMMEDIATE + ";" + ALL + ";" + IMMEDIATE + "; SELECT $.done(3);" + IMMEDIATE,
        """
        DO 'BEGIN FOR i IN 1..3 LOOP PERFORM $.take(''stock'', 1);
        FOR j IN 1..500 LOOP SET CONSTRAINTS ALL IMMEDIATE; END LOOP;
        PERFORM $.done(1); END LOOP; END'\
        """
      })
  void confirmedCommitHandlesItsEvents(String script) throws SQLException {
    var worker = worker();
    run(worker, script);
    worker.commit();
    assertThat(waiting()).isEmpty();
    assertThat(consumer.tables().rows("SELECT flow_id || seq FROM subscription_cursor"))
        .containsExactlyInAnyOrder("A2", "B1");
  }

  @Test
  void eventsOfAllSourcesCountTogether() throws SQLException {
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyTo("?source=" + OTHER_SOURCE, logged("C", 1));
    var worker = worker();
    eventually(() -> assertThat(query(worker, "SELECT 1 FROM $.peek('stock')")).hasSize(4));
    consumer.stop();

    run(worker, ALL, IMMEDIATE, ALL, "SELECT $.done(3)");
    assertRaises(worker::commit, REFUSED, "took 4 events and confirmed 3");
    run(worker, ALL, ALL, "SELECT $.done(4)");
    worker.commit();

    assertThat(query(worker, "SELECT 1 FROM $.peek('stock')")).isEmpty();
  }

  /** These are the statements of the libraries of 0.5 and later, without their cursor. */
  @Test
  void librarysGuardConfirmsOnlyItsOwnBatch() throws SQLException {
    var worker = stoppedConsumersWorker();
    var on = "SET LOCAL inorder.guard = 'on'";
    var off = "SET LOCAL inorder.guard = 'off'";
    refuses(worker, 1, on, ONE, ALL, off);
    run(worker, on, ALL);
    assertRaises(worker::commit, REFUSED, "Only Inorder may commit");

    run(worker, on, ALL, off);
    worker.commit();

    assertThat(waiting()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"-1", "1.5", "NULL"})
  void countMustBeAWholeNumber(String count) throws SQLException {
    var worker = worker();
    assertRaises(() -> run(worker, "SELECT $.done(%s)".formatted(count)), "22023", "with " + count);
  }

  /** A running consumer would count the rollbacks, and hand the events out singly. */
  private Connection stoppedConsumersWorker() throws SQLException {
    consumer.stop();
    return worker();
  }

  private void refuses(Connection worker, int confirmed, String... statements) throws SQLException {
    run(worker, statements);
    assertRaises(worker::commit, REFUSED, "took 3 events and confirmed " + confirmed);
    assertThat(waiting()).hasSize(3);
  }

  private void run(Connection worker, String... statements) throws SQLException {
    try (var statement = worker.createStatement()) {
      for (var sql : statements) {
        statement.execute(sql.replace("$", schema));
      }
    }
  }

  private List<String> waiting() {
    return consumer.tables().rows("SELECT flow_id || seq FROM subscription_event");
  }
}
