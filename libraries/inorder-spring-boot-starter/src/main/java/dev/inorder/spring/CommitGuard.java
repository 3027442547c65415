package dev.inorder.spring;

import java.sql.SQLException;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Follows transactions from their start, and has the last word before they commit. It throws no
 * {@code TransactionException}, because Spring skips the rollback after one, and then commits by
 * restoring autocommit.
 *
 * @param dataSource Inorder's, if the guarded manager's transactions run on it
 */
record CommitGuard(@Nullable DataSource dataSource) implements TransactionExecutionListener {
  /** Fails a transaction that an append could not join. */
  record Veto(RuntimeException refusal) implements TransactionSynchronization {
    @Override
    public void beforeCommit(boolean readOnly) {
      throw new InvalidDataAccessApiUsageException(
          "InorderOutbox.append failed, so this transaction cannot commit", refusal);
    }
  }

  @Override
  public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
    if (failure == null
        && dataSource != null
        && isOutermost(transaction)
        && TransactionSynchronizationManager.getResource(dataSource)
            instanceof ConnectionHolder holder) {
      JoinedTransaction.begin(holder);
    }
  }

  /** Sees what the {@code beforeCommit} callbacks did, which Spring itself does not act on. */
  @Override
  public void beforeCommit(TransactionExecution transaction) {
    if (!isOutermost(transaction)) {
      return;
    }
    for (var each : TransactionSynchronizationManager.getSynchronizations()) {
      if (each instanceof Veto veto) {
        veto.beforeCommit(transaction.isReadOnly());
      } else if (each instanceof JoinedTransaction joined
          && joined.hasFailedAppend()
          && transaction instanceof DefaultTransactionStatus status
          && status.isGlobalRollbackOnly()) {
        rollBack(joined);
      }
    }
  }

  /** Spring then commits nothing, and throws its usual {@code UnexpectedRollbackException}. */
  private static void rollBack(JoinedTransaction transaction) {
    try {
      transaction.connection().rollback();
    } catch (SQLException e) {
      throw new UncategorizedSQLException("Rollback after a failed append", null, e);
    }
  }

  private static boolean isOutermost(TransactionExecution transaction) {
    return transaction.isNewTransaction()
        && TransactionSynchronizationManager.isSynchronizationActive();
  }
}
