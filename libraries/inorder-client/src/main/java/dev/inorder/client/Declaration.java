package dev.inorder.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * The kinds that a worker asks its subscription to have. It is repeated after every outage, because
 * a restore may have undone it.
 */
final class Declaration {
  private static final String FUNCTION = "subscribe";
  private static final String SUBSCRIBE = "SELECT %s.subscribe(?, ?, ?)";

  private final SchemaName schema;
  private final String subscription;
  private final List<String> kinds;
  private final Worker.From from;
  private volatile boolean isDue;
  private volatile boolean hasSubscribed;

  /** Declares nothing if there are no kinds. */
  Declaration(SchemaName schema, String subscription, List<String> kinds, Worker.From from) {
    this.schema = schema;
    this.subscription = subscription;
    this.kinds = kinds;
    this.from = from;
    this.isDue = !kinds.isEmpty();
  }

  /** A subscription that an operator has deleted stays deleted until the next start. */
  void repeatAfter(Throwable outage) {
    if (!kinds.isEmpty() && !(hasSubscribed && SqlErrors.isMissingSubscription(outage))) {
      isDue = true;
    }
  }

  /** Does nothing if the consumer has no such function, or the role no grant for it. */
  synchronized void runIfDue(Transactions transactions, WorkerLog log) throws Exception {
    if (isDue) {
      transactions.run(connection -> {
        if (schema.offers(connection, FUNCTION)) {
          subscribe(connection, log);
        }
      });
      isDue = false;
    }
  }

  private void subscribe(Connection connection, WorkerLog log) throws SQLException {
    try (var statement = connection.prepareStatement(schema.in(SUBSCRIBE))) {
      statement.setString(1, subscription);
      statement.setArray(2, connection.createArrayOf("text", kinds.toArray()));
      statement.setString(3, from == Worker.From.NOW ? "now" : "beginning");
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
      log.warn(
          message
              + ", which it had lost, perhaps by a restore. It may have missed events that were applied meanwhile",
          null);
    } else {
      log.info(message);
    }
  }
}
