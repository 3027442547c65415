package dev.inorder.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Notices during one call of a handler that it may write outside its transaction. Spring shows
 * transactions and connections but no statements, so whatever is not read-only counts.
 */
final class OtherConnections implements AutoCloseable {
  private static final ThreadLocal<@Nullable OtherConnections> CURRENT = new ThreadLocal<>();

  /** For every transaction manager. */
  static final TransactionExecutionListener LISTENER = new Listener();

  private final @Nullable OtherConnections outer = CURRENT.get();
  private final Map<Object, Object> before =
      Map.copyOf(TransactionSynchronizationManager.getResourceMap());
  private boolean isWithoutTransaction;
  private @Nullable String finding;

  private OtherConnections() {}

  /** Watches the current thread until it is closed. */
  static OtherConnections watch() {
    var watch = new OtherConnections();
    CURRENT.set(watch);
    return watch;
  }

  @Override
  public void close() {
    CURRENT.set(outer);
  }

  /** A transaction on Inorder's data source was suspended, and another may begin next. */
  static void suspended() {
    current().ifPresent(watch -> watch.isWithoutTransaction = true);
  }

  static void resumed() {
    current()
        .filter(watch -> watch.isWithoutTransaction)
        .ifPresent(watch ->
            watch.finding = "ran code with its transaction suspended, as by NOT_SUPPORTED");
  }

  private static Optional<OtherConnections> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  /** What the handler did, to follow its name in a sentence. */
  Optional<String> finding() {
    for (var resource : TransactionSynchronizationManager.getResourceMap().entrySet()) {
      if (finding == null && !before.containsKey(resource.getKey())) {
        for (var connection : connectionOf(resource.getValue())) {
          if (!isKnown(connection) && isWritable(connection)) {
            finding =
                "used a connection of another DataSource, a "
                    + resource.getKey().getClass().getName();
          }
        }
      }
    }
    return Optional.ofNullable(finding);
  }

  private static boolean isWritable(Connection connection) {
    try {
      return !connection.isReadOnly();
    } catch (SQLException lost) {
      // A warning is no reason to fail the event.
      return false;
    }
  }

  /** A proxy of the data source hands out the transaction's own connection. */
  private boolean isKnown(Connection connection) {
    return before.values().stream().anyMatch(known -> connectionOf(known).contains(connection));
  }

  private static List<Connection> connectionOf(Object resource) {
    try {
      return resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null
          ? List.of(DataSourceUtils.getTargetConnection(holder.getConnection()))
          : List.of();
    } catch (RuntimeException unavailable) {
      // A lazy proxy connects here if the handler's own attempt failed.
      return List.of();
    }
  }

  private static final class Listener implements TransactionExecutionListener {
    @Override
    public void beforeBegin(TransactionExecution transaction) {
      current().ifPresent(watch -> watch.isWithoutTransaction = false);
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
      if (transaction.isNewTransaction() && !transaction.isReadOnly()) {
        var name = transaction.getTransactionName();
        current()
            .ifPresent(watch ->
                watch.finding =
                    "committed another transaction%s, as by REQUIRES_NEW or a second transaction manager"
                        .formatted(name.isEmpty() ? "" : " in " + name));
      }
    }
  }
}
