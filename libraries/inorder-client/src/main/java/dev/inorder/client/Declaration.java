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

  /** Declares nothing if there are no kinds. */
  Declaration(SchemaName schema, String subscription, List<String> kinds, Worker.From from) {
    this.schema = schema;
    this.subscription = subscription;
    this.kinds = kinds;
    this.from = from;
    repeat();
  }

  void repeat() {
    isDue = !kinds.isEmpty();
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
          log.info(row.getString(1) + " for the kinds " + kinds);
        }
        for (var next = statement.getWarnings(); next != null; next = next.getNextWarning()) {
          log.warn(SqlErrors.summary(next), null);
        }
      }
    } catch (SQLException e) {
      throw schema.explain(e, "consumer", "take", "fail");
    }
  }
}
