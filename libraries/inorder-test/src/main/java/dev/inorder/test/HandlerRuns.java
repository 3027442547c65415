package dev.inorder.test;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.internal.Handlers;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Runs a handler in a transaction of its own. Inside the test's transaction it uses a savepoint
 * instead, so that the handler sees the test's rows.
 */
record HandlerRuns(Handlers handlers, EventLog log) {
  /** Returns what the handler or its commit threw, after the rollback; null if it succeeded. */
  @Nullable Throwable run(String subscription, ReceivedEvent event) {
    try {
      if (!TransactionSynchronizationManager.isActualTransactionActive()) {
        handlers.run(connection -> handlers.handle(subscription, connection, event));
        return null;
      }
      var failure = new AtomicReference<@Nullable Throwable>();
      handlers.run(connection -> failure.set(runNested(subscription, connection, event)));
      return failure.get();
    } catch (Exception | Error e) {
      return e;
    }
  }

  /** Spring's own nested transactions do not work with Hibernate. */
  private @Nullable Throwable runNested(
      String subscription, Connection connection, ReceivedEvent event) throws SQLException {
    handlers.flush();
    var rows = connection.setSavepoint();
    var events = log.savepoint();
    var marked = holders().stream().filter(ConnectionHolder::isRollbackOnly).toList();
    marked.forEach(ConnectionHolder::resetRollbackOnly);
    try {
      handlers.handle(subscription, connection, event);
      // Hibernate's rollback-only mark cannot be reset, so an earlier failure would hide this one.
      if (log.savepoint().failures() > events.failures()) {
        throw new UnexpectedRollbackException(
            "The handler returned normally, but one of its appends failed; did it catch an exception?");
      }
      return null;
    } catch (Exception | Error e) {
      connection.rollback(rows);
      log.rollBackTo(events);
      holders().forEach(ConnectionHolder::resetRollbackOnly);
      return e;
    } finally {
      marked.forEach(ConnectionHolder::setRollbackOnly);
    }
  }

  private static List<ConnectionHolder> holders() {
    return TransactionSynchronizationManager.getResourceMap().values().stream()
        .filter(ConnectionHolder.class::isInstance)
        .map(ConnectionHolder.class::cast)
        .toList();
  }
}
