package dev.inorder.consumer.upstream;

import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.apply.SqlArrivals;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Applies and queues a page's events in the transaction that accepts them (decision 0046). The
 * apply loop and the subscriptions' runners do whatever it leaves.
 *
 * @param subscriptions reads those to queue for; none on SQLite
 * @param failures told why a page had to be stored without it
 */
public record SqlShortcut(
    SqlApplier applier,
    QueueStore queue,
    Supplier<List<Subscription>> subscriptions,
    Consumer<Throwable> failures) {
  /** A larger page gains little from one commit less, and a conflict would repeat all its work. */
  private static final int QUEUED_EVENTS = 100;

  /**
   * For one page, after it was fetched. So a kind that was added before an event was appended is
   * always known.
   */
  SqlShortcut forPage() {
    var current = subscriptions.get();
    return new SqlShortcut(applier, queue, () -> current, failures);
  }

  /** The result is for after the commit. */
  Supplier<UpstreamStore.Applied> write(Transaction tx, SqlArrivals arrivals, Instant now) {
    var round = arrivals.write(now);
    var effects = arrivals.effects();
    boolean isQueued = !effects.isEmpty() && effects.size() <= QUEUED_EVENTS;
    var caughtUp = queue.follow(tx, isQueued ? subscriptions.get() : List.of(), effects);
    return () -> new UpstreamStore.Applied(round, caughtUp.get());
  }
}
