package dev.inorder.spring;

import dev.inorder.client.ReceivedEvent;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Keeps a handler from beginning a second transaction that can write. Spring shows transactions but
 * no statements, so whatever is not read-only counts.
 */
final class OtherConnections {
  private static final ScopedValue<OtherConnections> CURRENT = ScopedValue.newInstance();

  /** For every transaction manager. */
  static final TransactionExecutionListener LISTENER =
      new TransactionExecutionListener() {
        @Override
        public void beforeBegin(TransactionExecution transaction) {
          if (CURRENT.isBound() && transaction.isNewTransaction() && !transaction.isReadOnly()) {
            throw CURRENT.get().refuse(transaction.getTransactionName());
          }
        }
      };

  private final HandlerMethod method;
  private @Nullable RuntimeException refusal;

  private OtherConnections(HandlerMethod method) {
    this.method = method;
  }

  /** Calls a handler, and throws a refusal even if the handler has caught it. */
  static void refuseIn(HandlerMethod method, ReceivedEvent event) throws Exception {
    var call = new OtherConnections(method);
    ScopedValue.where(CURRENT, call)
        .call(() -> {
          method.call(event);
          return true;
        });
    if (call.refusal != null) {
      throw call.refusal;
    }
  }

  private RuntimeException refuse(String name) {
    refusal =
        new InvalidDataAccessApiUsageException(
            "@InorderHandler method %s begins another transaction%s, as by REQUIRES_NEW or a second transaction manager, so a retry would repeat its writes. Write in the handler's own transaction. If it only reads there, use @Transactional(readOnly = true); if the write is meant to be outside, make it idempotent and set external = true"
                .formatted(method, name.isEmpty() ? "" : " in " + name));
    return refusal;
  }
}
