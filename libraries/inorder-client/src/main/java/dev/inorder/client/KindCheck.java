package dev.inorder.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks the consumer regularly whether a worker has a handler that no event can reach. */
final class KindCheck {
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration SHORT_INTERVAL = Duration.ofSeconds(5);
  private static final String CHECK = "SELECT %s.check_kinds(?, ?)";

  private final SchemaName schema;
  private final String subscription;
  private final List<String> kinds;
  private volatile @Nullable String fault;
  private final long startedAt = System.nanoTime();
  private long dueAt = startedAt;

  KindCheck(SchemaName schema, String subscription, List<String> kinds) {
    this.schema = schema;
    this.subscription = subscription;
    this.kinds = kinds;
  }

  Optional<Throwable> fault() {
    return Optional.ofNullable(fault).map(IllegalStateException::new);
  }

  synchronized void runIfDue(Transactions transactions, WorkerLog log) throws Exception {
    if (kinds.isEmpty() || System.nanoTime() - dueAt < 0) {
      return;
    }
    transactions.run(connection -> {
      var found = schema.offers(connection, "check_kinds") ? check(connection) : null;
      if (found != null && !Objects.equals(found, fault)) {
        log.warn(found, null);
      }
      fault = found;
    });
    // A node that has started with the application is still fetching its flow types.
    boolean isSettled = fault == null && System.nanoTime() - startedAt > INTERVAL.toNanos();
    dueAt = System.nanoTime() + (isSettled ? INTERVAL : SHORT_INTERVAL).toNanos();
  }

  private @Nullable String check(Connection connection) throws SQLException {
    try (var statement = connection.prepareStatement(schema.in(CHECK))) {
      statement.setString(1, subscription);
      statement.setArray(2, connection.createArrayOf("text", kinds.toArray()));
      try (var row = statement.executeQuery()) {
        return row.next() ? row.getString(1) : null;
      }
    } catch (SQLException e) {
      throw schema.explain(e, "consumer", "take", "fail");
    }
  }
}
