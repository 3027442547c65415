package dev.inorder.consumer.inbox;

import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.storage.Snapshot;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * How many events of a shared inbox are not yet applied. Counting reads dead rows too, so a recent
 * count plus what this process has accepted since will do, unless the limits are small.
 */
final class SqlWaitingEvents {
  private static final int MANY = 10_000;
  private static final long TRUSTED = TimeUnit.SECONDS.toNanos(1);

  /** A slow count is trusted this many times as long as it took. */
  private static final int REST = 20;

  private final boolean isAlwaysCounted;
  private final AtomicLong added = new AtomicLong();
  private volatile Count last = new Count(0, System.nanoTime());

  private record Count(long events, long trustedUntil) {}

  SqlWaitingEvents(InboxLimits limits) {
    this.isAlwaysCounted = limits.inbox() <= 2 * MANY || limits.flow() < MANY;
  }

  /** Reserves nothing: replicas together may exceed the limits by a second's events. */
  long count(Snapshot view, int incoming) {
    long now = System.nanoTime();
    long before = added.getAndAdd(incoming);
    if (isAlwaysCounted || before >= MANY || now - last.trustedUntil >= 0) {
      added.set(incoming);
      long events = SqlUnappliedEvents.waiting(view);
      last = new Count(events, now + Math.max(TRUSTED, REST * (System.nanoTime() - now)));
      return events;
    }
    return last.events + before;
  }
}
