package dev.inorder.consumer.subscription.sender;

import java.time.Duration;
import java.util.OptionalDouble;

/**
 * Spaces one subscription's requests evenly and without bursts, which satisfies a fixed window, a
 * sliding window and a token bucket alike. A request is paced twice: when it starts, and when it is
 * written, because connecting takes a varying time. Times are those of {@link System#nanoTime}.
 */
public final class RateLimit {
  /** Intervals are this much longer, because the network brings requests closer together. */
  private static final double MARGIN = 1.05;

  /** So much lateness is made up for, or imprecise timers would lower a high rate. */
  private static final long SLACK = Duration.ofMillis(5).toNanos();

  /** A started request cannot be paused, so it must not wait long after the rate was lowered. */
  private static final long LONGEST_HOLD = Duration.ofSeconds(5).toNanos();

  private long interval;
  private long lastStart;
  private long lastWrite;

  public RateLimit(long now) {
    lastStart = now - Duration.ofDays(1).toNanos();
    lastWrite = lastStart;
  }

  public synchronized void set(OptionalDouble perSecond) {
    interval = perSecond.isPresent() ? (long) (MARGIN * 1e9 / perSecond.getAsDouble()) : 0;
  }

  public synchronized boolean isSet() {
    return interval > 0;
  }

  /** Counts a request and returns zero if it may start, or else returns when to try again. */
  synchronized Duration tryStart(long now) {
    long wait = lastStart + interval - now;
    if (isSet() && wait > 0) {
      return Duration.ofNanos(wait);
    }
    lastStart = now + Math.clamp(wait, -SLACK, 0);
    return Duration.ZERO;
  }

  /** Reserves the time at which a connected request is written, and returns how long that is. */
  public synchronized Duration reserveWrite(long now) {
    long wait = Math.clamp(lastWrite + interval - now, -SLACK, isSet() ? LONGEST_HOLD : 0);
    lastWrite = now + wait;
    if (wait > 0 && lastWrite - interval - lastStart > 0) {
      // Requests have queued up behind a slow connect, so later ones wait before they start.
      lastStart = lastWrite - interval;
    }
    return Duration.ofNanos(Math.max(wait, 0));
  }
}
