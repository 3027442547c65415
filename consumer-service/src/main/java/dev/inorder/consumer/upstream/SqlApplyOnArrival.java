package dev.inorder.consumer.upstream;

import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.apply.SqlArrivals;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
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
 * @param subscriptions reads those to queue for; none on SQLite, where only their runners queue
 * @param failures told why a page had to be stored without it
 */
public record SqlApplyOnArrival(
    SqlApplier applier,
    QueueStore queue,
    Supplier<SubscriptionStore.Listed> subscriptions,
    Consumer<Throwable> failures) {
  /**
   * A larger page is left to the runners. It would gain little from one commit less, and would all
   * be written again if queueing collided with a worker.
   */
  private static final int QUEUED_EVENTS = 100;

  /** For one page, so that its transaction needs no second connection. */
  SqlApplyOnArrival forPage() {
    var current = subscriptions.get();
    return new SqlApplyOnArrival(applier, queue, () -> current, failures);
  }

  /** The result is for after the commit. */
  Supplier<UpstreamStore.AppliedOnArrival> write(
      Transaction tx, SqlArrivals arrivals, Instant now) {
    var round = arrivals.write(now);
    var effects = arrivals.effects();
    boolean isQueued = !effects.isEmpty() && effects.size() <= QUEUED_EVENTS;
    Supplier<List<QueueStore.CaughtUp>> caughtUp =
        isQueued ? queue.follow(tx, subscriptions.get(), effects) : List::of;
    return () -> new UpstreamStore.AppliedOnArrival(round, caughtUp.get());
  }
}
