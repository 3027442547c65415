package dev.inorder.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * The kinds that a worker asks its subscription to have. It is repeated after every outage, because
 * a restore may have undone it.
 */
final class Declaration {
  private static final Duration RENEWAL = Duration.ofMinutes(1);
  private static final String FUNCTION = "subscribe";
  private static final String SUBSCRIBE = "SELECT %s.subscribe(?, ?)";
  private static final String SUBSCRIBE_FROM = "SELECT %s.subscribe(?, ?, ?)";

  /** The timeout releases the subscription's row if this host freezes before it commits. */
  private static final String SET_CALLER =
      "SELECT pg_catalog.set_config('inorder.worker', ?, true), pg_catalog.set_config('idle_in_transaction_session_timeout', '30s', true)";

  private final SchemaName schema;
  private final String subscription;
  private final List<String> kinds;
  private final String start;
  private volatile long renewal = Long.MAX_VALUE;
  private long declaredAt = System.nanoTime();
  private volatile boolean isDue;
  private volatile boolean hasSubscribed;

  /** Declares nothing if there are no kinds. The start is that of {@code subscribe}, or empty. */
  Declaration(SchemaName schema, String subscription, List<String> kinds, String start) {
    this.schema = schema;
    this.subscription = subscription;
    this.kinds = kinds;
    this.start = start;
    this.isDue = !kinds.isEmpty();
  }

  /** Makes the kinds last only while workers renew them. */
  Declaration renewed() {
    return renewedEvery(RENEWAL);
  }

  Declaration renewedEvery(Duration interval) {
    if (!kinds.isEmpty()) {
      renewal = interval.toNanos();
    }
    return this;
  }

  /** The nanoseconds that may pass between two calls of {@link #runIfDue}. */
  long longestWait() {
    return renewal / 2;
  }

  /** A subscription that an operator has deleted stays deleted until the next start. */
  void repeatAfter(Throwable outage) {
    if (!kinds.isEmpty() && !(hasSubscribed && SqlErrors.isMissingSubscription(outage))) {
      isDue = true;
    }
  }

  /** Does nothing if the schema does not exist yet, or the role may not call {@code subscribe}. */
  synchronized void runIfDue(Transactions transactions, WorkerLog log) throws Exception {
    boolean isFirst = isDue;
    if (isFirst || System.nanoTime() - declaredAt >= renewal) {
      transactions.run(connection -> {
        if (schema.offers(connection, FUNCTION)) {
          announce(connection, isFirst ? "starting" : "running");
          subscribe(connection, log);
        }
      });
      declaredAt = System.nanoTime();
      if (isFirst) {
        isDue = false;
      }
    }
  }

  /** Tells {@code subscribe} that the kinds are renewed, if they are. */
  private void announce(Connection connection, String state) throws SQLException {
    if (renewal == Long.MAX_VALUE) {
      return;
    }
    try (var statement = connection.prepareStatement(SET_CALLER)) {
      statement.setString(1, state);
      statement.execute();
    }
  }

  private void subscribe(Connection connection, WorkerLog log) throws SQLException {
    try (var statement =
        connection.prepareStatement(schema.in(start.isEmpty() ? SUBSCRIBE : SUBSCRIBE_FROM))) {
      statement.setString(1, subscription);
      statement.setArray(2, connection.createArrayOf("text", kinds.toArray()));
      if (!start.isEmpty()) {
        statement.setString(3, start);
      }
      try (var row = statement.executeQuery()) {
        if (row.next() && List.of("created", "updated").contains(row.getString(1))) {
          report(row.getString(1), log);
        }
        hasSubscribed = true;
        for (var next = statement.getWarnings(); next != null; next = next.getNextWarning()) {
          log.warn(SqlErrors.summary(next), null);
        }
      }
    } catch (SQLException e) {
      throw schema.explain(e, "consumer", "take", "fail");
    }
  }

  private void report(String result, WorkerLog log) {
    var message = result + " for the kinds " + kinds;
    if (hasSubscribed) {
      log.warn(message + ", which it had lost, perhaps by a restore", null);
    } else {
      log.info(message);
    }
  }
}
