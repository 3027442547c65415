package dev.inorder.client;

import java.util.concurrent.Callable;

/**
 * Surrounds the transaction of each event, on the thread that runs it. Use it for what must be
 * known before the transaction begins, such as Hibernate's tenant.
 *
 * <pre>{@code
 * (event, transaction) -> ScopedValue.where(TENANT, tenantOf(event)).call(transaction::call)
 * }</pre>
 *
 * <p>The worker first looks for an event, in a transaction of its own, and then takes only that
 * one. If another thread is faster, the transaction ends without calling the handler.
 */
@FunctionalInterface
public interface AroundTransaction {
  /**
   * Calls the transaction once.
   *
   * @throws Exception to fail the event, unless its transaction has committed
   */
  void run(ReceivedEvent event, Callable<?> transaction) throws Exception;
}
