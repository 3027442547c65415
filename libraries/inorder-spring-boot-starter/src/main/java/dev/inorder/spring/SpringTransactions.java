package dev.inorder.spring;

import static org.springframework.transaction.TransactionDefinition.PROPAGATION_MANDATORY;

import dev.inorder.client.Handler;
import dev.inorder.client.Transactions;
import dev.inorder.client.internal.FastAppend;
import dev.inorder.spring.internal.ApplicationDatabase;
import dev.inorder.spring.internal.OutboxDouble;
import dev.inorder.spring.internal.Wakeups;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.orm.jpa.DefaultJpaDialect;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;

/**
 * Starts and joins transactions of the application's manager. It uses only the connection that the
 * manager has bound for its transaction, and never asks the data source for one.
 */
final class SpringTransactions implements Transactions {
  private static final TransactionDefinition MANDATORY =
      new DefaultTransactionDefinition(PROPAGATION_MANDATORY);
  private static final boolean HAS_JPA =
      isPresent("org.springframework.orm.jpa.JpaTransactionManager")
          && isPresent("jakarta.persistence.EntityManager");
  private static final String NO_TRANSACTION =
      "InorderOutbox.%s needs an open transaction. Call it from a @Transactional method, through that bean's proxy, and not after the commit";
  private static final String OTHER_MANAGER =
      "InorderOutbox.%s needs a transaction of the primary transaction manager, but the current one belongs to another";
  private static final String HIDDEN_CONNECTION =
      "Inorder cannot join JPA transactions, because their JpaDialect does not expose the JDBC connection. Give the entity manager factory a JpaVendorAdapter, such as HibernateJpaVendorAdapter";

  private final PlatformTransactionManager manager;
  private final DataSource dataSource;
  private final Wakeups wakeups = new Wakeups();
  private final @Nullable OutboxDouble outboxDouble;
  private volatile boolean isOnPostgres;

  SpringTransactions(PlatformTransactionManager manager, @Nullable OutboxDouble outboxDouble) {
    if (HAS_JPA && Jpa.hidesConnection(manager)) {
      throw new IllegalStateException(HIDDEN_CONNECTION);
    }
    var found = dataSourceOf(manager);
    if (found == null) {
      throw new IllegalStateException(
          "Inorder needs a JDBC or JPA transaction manager with a DataSource, but the primary one is "
              + manager.getClass().getName());
    }
    this.manager = manager;
    this.dataSource = found;
    this.outboxDouble = outboxDouble;
    guard((ConfigurableTransactionManager) manager);
  }

  static @Nullable DataSource dataSourceOf(TransactionManager manager) {
    return manager instanceof DataSourceTransactionManager jdbc
        ? jdbc.getDataSource()
        : HAS_JPA ? Jpa.dataSource(manager) : null;
  }

  DataSource dataSource() {
    return dataSource;
  }

  Wakeups wakeups() {
    return wakeups;
  }

  /** A test's double of the outbox knows only the functions. */
  FastAppend fastAppend() {
    return outboxDouble == null ? wakeups.fastAppend() : FastAppend.NONE;
  }

  /** Other managers need this too, because they may share the primary one's transactions. */
  void guard(ConfigurableTransactionManager any) {
    var guard = new CommitGuard(dataSource.equals(dataSourceOf(any)) ? dataSource : null);
    for (var listener : List.of(guard, OtherConnections.LISTENER)) {
      if (!any.getTransactionExecutionListeners().contains(listener)) {
        any.addListener(listener);
      }
    }
  }

  /** Whether that manager takes part in this one's transactions instead of starting its own. */
  boolean isSharedWith(TransactionManager other) {
    return other instanceof ResourceTransactionManager resources
        && TransactionSynchronizationUtils.sameResourceFactory(
            resources, ((ResourceTransactionManager) manager).getResourceFactory());
  }

  /** Code that runs in a transaction. */
  private interface Step<T, E extends Exception> {
    T run(TransactionStatus status) throws E;
  }

  /** Appends an event, and returns its seq. */
  interface Append {
    long run(Connection connection) throws SQLException;
  }

  /** Calls a function of the producer that only reads. */
  interface Read<T> {
    T run(Connection connection) throws SQLException;
  }

  /** Reads in the current transaction, or in one of its own if there is none. */
  <T> T read(Read<T> read) throws SQLException {
    return complete(
        manager.getTransaction(TransactionDefinition.withDefaults()),
        status ->
            read.run(
                outboxDouble == null
                    ? requirePostgres(current().connection())
                    : outboxDouble.connection()));
  }

  @Override
  public void run(Work work) throws Exception {
    complete(
        manager.getTransaction(TransactionDefinition.withDefaults()),
        status -> {
          if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            throw new IllegalStateException(
                "Inorder needs a transaction manager whose synchronization is on");
          }
          work.run(
              outboxDouble == null
                  ? requirePostgres(current().connection())
                  : current().connection());
          return true;
        });
  }

  /** Waits for the commit's callbacks and for JPA's flush, which belong to the batch. */
  @Override
  public void beforeCommit(Connection connection, Work last) {
    current()
        .runLast(status -> {
          if (status.isRollbackOnly()) {
            throw new InvalidDataAccessApiUsageException(
                "A callback of the commit has marked the handler's transaction rollback-only; did it catch an exception?");
          }
          if (!(manager instanceof DataSourceTransactionManager)) {
            status.flush();
          }
          try {
            last.run(connection);
          } catch (Exception e) {
            throw new InvalidDataAccessApiUsageException(e.getMessage(), e);
          }
        });
  }

  /**
   * Runs an append in the current transaction, which cannot commit if that fails. Errors name the
   * method.
   */
  long append(String method, Append append) throws SQLException {
    // After completion, the connection is still bound to the thread, but synchronization is over.
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()) {
      throw new IllegalTransactionStateException(NO_TRANSACTION.formatted(method));
    }
    TransactionStatus joined;
    try {
      joined = manager.getTransaction(MANDATORY);
    } catch (IllegalTransactionStateException e) {
      throw veto(new IllegalTransactionStateException(OTHER_MANAGER.formatted(method), e));
    }
    return complete(joined, status -> append(method, current(), append));
  }

  private long append(String method, JoinedTransaction transaction, Append append)
      throws SQLException {
    if (transaction.isSuspended()) {
      throw veto(new IllegalTransactionStateException(OTHER_MANAGER.formatted(method)));
    }
    if (transaction.hasEnded()) {
      throw new IllegalTransactionStateException(NO_TRANSACTION.formatted(method));
    }
    transaction.onCommit(wakeups::committed);
    try {
      TransactionalListeners.refuseIfRunning();
      if (outboxDouble != null) {
        return append.run(outboxDouble.connection());
      }
      long seq = append.run(requirePostgres(transaction.connection()));
      wakeups.appended(transaction.connection());
      return seq;
    } catch (SQLException | RuntimeException | Error e) {
      try {
        transaction.preventCommit(outboxDouble);
      } catch (SQLException | RuntimeException broken) {
        e.addSuppressed(broken);
      }
      throw e;
    }
  }

  /** Another database would report only a syntax error. */
  private Connection requirePostgres(Connection connection) throws SQLException {
    if (!isOnPostgres) {
      ApplicationDatabase.requirePostgres(connection);
      isOnPostgres = true;
    }
    return connection;
  }

  private static RuntimeException veto(RuntimeException refusal) {
    TransactionSynchronizationManager.registerSynchronization(new CommitGuard.Veto(refusal));
    return refusal;
  }

  /** Needs a transaction of the manager. */
  private JoinedTransaction current() {
    // Under JPA, a synchronized holder has a second connection, which JdbcTemplate has borrowed.
    if (TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
        && (manager instanceof DataSourceTransactionManager
            || !holder.isSynchronizedWithTransaction())) {
      return JoinedTransaction.of(holder);
    }
    throw new IllegalStateException(HIDDEN_CONNECTION);
  }

  /** Makes an event's failure show before the next event, which then reads no stale entities. */
  Handler isolate(Handler handler) {
    return (connection, event) ->
        complete(
            manager.getTransaction(MANDATORY),
            status -> {
              // Only a test's transaction can be marked before the event.
              boolean wasMarked = status.isRollbackOnly();
              try {
                handler.handle(connection, event);
                if (status.isRollbackOnly() && !wasMarked) {
                  throw new UnexpectedRollbackException(
                      "The handler returned normally, but its transaction is marked rollback-only; did it catch an exception?");
                }
                status.flush();
              } finally {
                clear();
              }
              return true;
            });
  }

  /** Writes and forgets the entities of the current transaction. */
  void flush() {
    complete(
        manager.getTransaction(MANDATORY),
        status -> {
          status.flush();
          clear();
          return true;
        });
  }

  private void clear() {
    if (HAS_JPA) {
      Jpa.clear(manager);
    }
  }

  private <T, E extends Exception> T complete(TransactionStatus status, Step<T, E> step) throws E {
    T result;
    try {
      result = step.run(status);
    } catch (Exception | Error e) {
      try {
        status.setRollbackOnly();
        manager.rollback(status);
      } catch (RuntimeException broken) {
        e.addSuppressed(broken);
      }
      throw e;
    }
    manager.commit(status);
    return result;
  }

  private static boolean isPresent(String name) {
    return ClassUtils.isPresent(name, SpringTransactions.class.getClassLoader());
  }

  /** A class of its own, so that it is loaded only where JPA is present. */
  private static final class Jpa {
    static @Nullable DataSource dataSource(TransactionManager manager) {
      return manager instanceof JpaTransactionManager jpa ? jpa.getDataSource() : null;
    }

    static boolean hidesConnection(TransactionManager manager) {
      return manager instanceof JpaTransactionManager jpa
          && jpa.getJpaDialect().getClass() == DefaultJpaDialect.class;
    }

    static void clear(PlatformTransactionManager manager) {
      if (manager instanceof JpaTransactionManager jpa
          && TransactionSynchronizationManager.getResource(jpa.getResourceFactory())
              instanceof EntityManagerHolder holder
          && holder.getEntityManager().isOpen()) {
        holder.getEntityManager().clear();
      }
    }
  }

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
            && transaction instanceof DefaultTransactionStatus status) {
          joined.committing(status);
          if (joined.hasFailedAppend() && status.isGlobalRollbackOnly()) {
            rollBack(joined);
          }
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
}
