package dev.inorder.kit.service;

import java.time.Duration;
import java.time.Instant;

/** Compares wall-clock times so that a backward step of the clock does not prolong a wait. */
public final class Elapsed {
  /** Clocks of different machines may differ by this much. */
  public static final Duration SKEW = Duration.ofMinutes(5);

  private Elapsed() {}

  /** Whether a time was stored while a clock was ahead, or before one was set back. */
  public static boolean isInFuture(Instant stored, Instant now) {
    return stored.isAfter(now.plus(SKEW));
  }

  /**
   * A time in the future would excuse all that happens until then, so it counts as the earliest.
   */
  public static Instant epochIfInFuture(Instant stored, Instant now) {
    return isInFuture(stored, now) ? Instant.EPOCH : stored;
  }

  /** Whether more than a duration has passed, or the clock was set back by more than that. */
  public static boolean exceeds(Duration duration, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(duration) > 0;
  }
}
