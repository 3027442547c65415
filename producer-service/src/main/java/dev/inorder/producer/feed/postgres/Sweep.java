package dev.inorder.producer.feed.postgres;

import java.time.Duration;
import java.util.Optional;

/**
 * Schedules the search for events in closed holes of the feed. An older replica leaves them there
 * if the outbox's sequence is cached or was set back. The search runs in parts, from the start of
 * the process on, and rests longer the more parts it had.
 */
final class Sweep {
  private static final Duration REST_PER_PART = Duration.ofMinutes(1);

  private long from = 1;
  private long parts;
  private long dueAt = System.nanoTime();

  /** The position at which the next part begins, unless the sweep rests. */
  synchronized Optional<Long> due() {
    return System.nanoTime() - dueAt >= 0 ? Optional.of(from) : Optional.empty();
  }

  /** Ends a part; without a position, it was the last. */
  synchronized void continueAt(Optional<Long> position) {
    parts++;
    from = position.orElse(1L);
    if (position.isEmpty()) {
      dueAt = System.nanoTime() + REST_PER_PART.multipliedBy(parts).toNanos();
      parts = 0;
    }
  }
}
