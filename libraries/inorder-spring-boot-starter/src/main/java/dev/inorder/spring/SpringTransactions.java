package dev.inorder.spring;

import static org.springframework.transaction.TransactionDefinition.PROPAGATION_MANDATORY;

import dev.inorder.client.Handler;
import dev.inorder.client.Transactions;
import java.sql.Connection;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Starts and joins transactions of the application's manager, on that manager's own data source.
 */
final class SpringTransactions implements Transactions {
  private static final TransactionDefinition MANDATORY =
      new DefaultTransactionDefinition(PROPAGATION_MANDATORY);
  private static final boolean HAS_JPA =
      isPresent("org.springframework.orm.jpa.JpaTransactionManager")
          && isPresent("jakarta.persistence.EntityManager");

  private final PlatformTransactionManager manager;
  private final DataSource dataSource;

  SpringTransactions(PlatformTransactionManager manager) {
    var found =
        manager instanceof DataSourceTransactionManager jdbc
            ? jdbc.getDataSource()
            : HAS_JPA ? Jpa.dataSource(manager) : null;
    if (found == null) {
      throw new IllegalStateException(
          "Inorder needs a JDBC or JPA transaction manager with a DataSource, but the primary one is "
              + manager.getClass().getName());
    }
    this.manager = manager;
    this.dataSource = found;
    ((ConfigurableTransactionManager) manager)
        .addListener(
            new TransactionExecutionListener() {
              @Override
              public void beforeCommit(TransactionExecution transaction) {
                if (TransactionSynchronizationManager.isSynchronizationActive()) {
                  TransactionSynchronizationManager.registerSynchronization(new CommitWitness());
                }
              }
            });
  }

  /** Spring still reports a transaction as active during its {@code afterCommit} callbacks. */
  private static final class CommitWitness implements TransactionSynchronization {
    private boolean isCommitted;

    static boolean hasSeenCommit() {
      return TransactionSynchronizationManager.getSynchronizations().stream()
          .anyMatch(each -> each instanceof CommitWitness witness && witness.isCommitted);
    }

    @Override
    public int getOrder() {
      return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterCommit() {
      isCommitted = true;
    }
  }

  /** Code that runs in a transaction. */
  interface Step<T, E extends Exception> {
    T run(TransactionStatus status) throws E;
  }

  @Override
  public void run(Work work) throws Exception {
    complete(
        manager.getTransaction(TransactionDefinition.withDefaults()),
        status -> {
          work.run(connection());
          return true;
        });
  }

  /** Runs a step in the current transaction, which becomes rollback-only if the step throws. */
  <T, E extends Exception> T join(Step<T, E> step) throws E {
    // After completion, the connection is still bound to the thread, but synchronization is over.
    if (!TransactionSynchronizationManager.isActualTransactionActive()
        || !TransactionSynchronizationManager.isSynchronizationActive()
        || CommitWitness.hasSeenCommit()) {
      throw new IllegalTransactionStateException(
          "InorderOutbox.append needs an open transaction. Call it from a @Transactional method, through that bean's proxy, and not after the commit");
    }
    TransactionStatus status;
    try {
      status = manager.getTransaction(MANDATORY);
    } catch (IllegalTransactionStateException e) {
      throw new IllegalTransactionStateException(
          "InorderOutbox.append needs a transaction of the primary transaction manager, but the current one belongs to another",
          e);
    }
    return complete(status, step);
  }

  /** The current transaction's connection. */
  Connection connection() {
    return DataSourceUtils.getConnection(dataSource);
  }

  /** Makes an event's failure show before the next event, which then reads no stale entities. */
  Handler isolate(Handler handler) {
    return (connection, event) ->
        join(status -> {
          handler.handle(connection, event);
          if (status.isRollbackOnly()) {
            throw new UnexpectedRollbackException(
                "The handler returned normally, but its transaction is marked rollback-only; did it catch an exception?");
          }
          status.flush();
          if (HAS_JPA) {
            Jpa.clear(manager);
          }
          return true;
        });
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
    static @Nullable DataSource dataSource(PlatformTransactionManager manager) {
      return manager instanceof JpaTransactionManager jpa ? jpa.getDataSource() : null;
    }

    static void clear(PlatformTransactionManager manager) {
      if (manager instanceof JpaTransactionManager jpa
          && TransactionSynchronizationManager.getResource(jpa.getResourceFactory())
              instanceof EntityManagerHolder holder) {
        holder.getEntityManager().clear();
      }
    }
  }
}
