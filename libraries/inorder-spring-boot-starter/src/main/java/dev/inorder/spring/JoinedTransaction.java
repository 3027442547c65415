package dev.inorder.spring;

import dev.inorder.spring.internal.OutboxDouble;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A Spring transaction on Inorder's data source. It follows the transaction's phases, because
 * Spring still reports one as active after its commit, and inside another manager's transaction.
 */
final class JoinedTransaction implements TransactionSynchronization {
  /**
   * PostgreSQL runs the query of a held cursor at commit, so this one makes the commit fail. Like
   * Spring's rollback-only mark, it is undone by a rollback to an earlier savepoint.
   */
  private static final String FAIL_AT_COMMIT =
      """
      DECLARE inorder_failed_append_%d CURSOR WITH HOLD FOR SELECT CAST(
        (SELECT CAST('InorderOutbox.append failed, so this transaction cannot commit' AS pg_catalog.text)) AS integer)
      """;

  /**
   * Spring unbinds a holder only after the last callback, so nothing could remove these in time.
   */
  private static final ThreadLocal<Set<ConnectionHolder>> ENDED =
      ThreadLocal.withInitial(() -> Collections.newSetFromMap(new WeakHashMap<>()));

  private record Key(ConnectionHolder holder) {}

  private final Key key;
  private boolean isSuspended;
  private boolean isCommitting;
  private boolean isCompleting;
  private int failedAppends;
  private Runnable committed = () -> {};
  private Consumer<TransactionStatus> last = status -> {};

  private JoinedTransaction(Key key) {
    this.key = key;
  }

  static void begin(ConnectionHolder holder) {
    ENDED.get().remove(holder);
    of(holder);
  }

  /** Needs active synchronization. */
  static JoinedTransaction of(ConnectionHolder holder) {
    var key = new Key(holder);
    if (TransactionSynchronizationManager.getResource(key) instanceof JoinedTransaction known) {
      return known;
    }
    var created = new JoinedTransaction(key);
    TransactionSynchronizationManager.registerSynchronization(created);
    TransactionSynchronizationManager.bindResource(key, created);
    return created;
  }

  /** Whether the current transaction has begun to call its {@code beforeCommit} callbacks. */
  static boolean isCommitting() {
    return TransactionSynchronizationManager.isSynchronizationActive()
        && TransactionSynchronizationManager.getSynchronizations().stream()
            .anyMatch(each ->
                each instanceof JoinedTransaction joined
                    && joined.isCommitting
                    && !joined.hasEnded());
  }

  Connection connection() {
    return key.holder().getConnection();
  }

  boolean isSuspended() {
    return isSuspended;
  }

  boolean hasEnded() {
    return ENDED.get().contains(key.holder());
  }

  void onCommit(Runnable action) {
    committed = action;
  }

  /** Sets what runs directly before the commit, and prevents it by throwing. */
  void runLast(Consumer<TransactionStatus> action) {
    last = action;
  }

  void committing(TransactionStatus status) {
    last.accept(status);
  }

  boolean hasFailedAppend() {
    return failedAppends > 0;
  }

  /**
   * Makes the database refuse the commit. A rollback-only mark is not enough, because the JDBC
   * manager and Hibernate read it before they run the commit's callbacks and its flush.
   */
  void preventCommit(@Nullable OutboxDouble outboxDouble) throws SQLException {
    failedAppends++;
    if (isCompleting) {
      // The driver would report the commit of an already failed transaction as a success.
      connection().rollback();
    }
    if (outboxDouble != null) {
      outboxDouble.preventCommit();
      return;
    }
    try (var statement = connection().createStatement()) {
      statement.execute(FAIL_AT_COMMIT.replace("%d", Integer.toString(failedAppends)));
    } catch (SQLException e) {
      boolean hasFailedAlready = "25P02".equals(e.getSQLState());
      if (!hasFailedAlready) {
        throw e;
      }
    }
  }

  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }

  @Override
  public void suspend() {
    isSuspended = true;
  }

  @Override
  public void resume() {
    isSuspended = false;
  }

  @Override
  public void beforeCommit(boolean readOnly) {
    isCommitting = true;
  }

  @Override
  public void beforeCompletion() {
    isCompleting = true;
  }

  @Override
  public void afterCommit() {
    ENDED.get().add(key.holder());
    committed.run();
  }

  @Override
  public void afterCompletion(int status) {
    ENDED.get().add(key.holder());
    TransactionSynchronizationManager.unbindResourceIfPossible(key);
  }
}
