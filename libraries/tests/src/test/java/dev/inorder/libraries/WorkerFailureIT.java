package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.Handler;
import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** However one event fails, only that event is blamed, and nothing of it is committed. */
@EnabledIf(Stack.NEEDED)
class WorkerFailureIT extends WorkerFixture {
  static Stream<Arguments> failures() {
    return Stream.of(
        failure(
            "out of stock",
            (connection, event) -> {
              throw new IOException("out of\0stock");
            }),
        failure(
            "StackOverflowError",
            (connection, event) -> {
              throw new StackOverflowError();
            }),
        failure(
            "division by zero", (connection, event) -> Stack.execute(connection, "SELECT 1 / 0")),
        failure(
            "caught an SQL error",
            (connection, event) -> {
              try {
                Stack.execute(connection, "SELECT 1 / 0");
              } catch (SQLException expected) {
                // The mistake under test.
              }
            }),
        failure(
            "duplicate key",
            (connection, event) ->
                Stack.execute(
                    connection,
                    "CREATE TEMP TABLE late (n int UNIQUE DEFERRABLE INITIALLY DEFERRED); INSERT INTO late VALUES (1), (1)")),
        failure("must not call commit", (connection, event) -> connection.commit()),
        failure("must not call rollback", (connection, event) -> connection.rollback()),
        failure(
            "must not call setAutoCommit", (connection, event) -> connection.setAutoCommit(true)),
        failure(
            "ended the worker's transaction",
            (connection, event) -> Stack.execute(connection, "ROLLBACK")),
        failure(
            "another database",
            (connection, event) -> {
              throw new SQLException("another database is down", "08006");
            }),
        failure(
            "always conflicts\n  at " + WorkerFailureIT.class.getName(),
            (connection, event) -> {
              throw new SQLException("always conflicts", "40001");
            }));
  }

  private static Arguments failure(String error, Handler handler) {
    return Arguments.of(error, handler);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("failures")
  void failingEventStopsOnlyItsOwnFlow(String error, Handler failure) throws SQLException {
    queue("A", "B", "B", "B", "C");
    var isBroken = new AtomicBoolean(true);
    start(
        worker((connection, event) -> {
          write(connection, event);
          if (label(event).equals("B2") && isBroken.get()) {
            failure.handle(connection, event);
          }
        }));

    awaitEffects("A1", "B1", "C1");
    Stack.eventually(() ->
        assertThat(Stack.subscription(name).at("/last_error/error").asText()).contains(error));
    Stack.eventually(() -> assertThat(failed).isNotEmpty());
    assertThat(failed).containsOnly("B2");

    isBroken.set(false);
    Stack.request(
        Stack.CONSUMER,
        "POST",
        "/subscriptions/%s/flows/%<s:B/retry".formatted(name),
        "{\"actor\":\"test\",\"reason\":\"fixed\"}");
    Stack.awaitLag(name, 0);
    assertThat(effects()).hasSize(5).endsWith("B2", "B3");
  }

  @Test
  void lostConnectionBlamesNoEvent() throws SQLException {
    queue("A", "B");
    var isFirst = new AtomicBoolean(true);
    start(
        worker((connection, event) -> {
          write(connection, event);
          if (isFirst.getAndSet(false)) {
            Stack.execute(connection, "SELECT pg_terminate_backend(pg_backend_pid())");
          }
        }));
    awaitEffects("A1", "B1");
    assertThat(failed).isEmpty();
  }

  @Test
  void closeSavepointsAndInterruptsOfAHandlerDoNoHarm() throws SQLException {
    queue("A", "B");
    start(
        worker((connection, event) -> {
          try (connection) {
            var savepoint = connection.setSavepoint();
            write(connection, event);
            connection.rollback(savepoint);
            write(connection, event);
            Thread.currentThread().interrupt();
          }
        }));
    awaitEffects("A1", "B1");
    assertThat(failed).isEmpty();
    assertThat(retries).isEmpty();
  }
}
