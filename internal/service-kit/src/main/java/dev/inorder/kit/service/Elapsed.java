package dev.inorder.kit.service;

import java.time.Duration;
import java.time.Instant;

/** Compares wall-clock times so that a backward step of the clock does not prolong a wait. */
public final class Elapsed {
  private Elapsed() {}

  /** Whether more than a duration has passed, or the clock was set back by more than that. */
  public static boolean exceeds(Duration duration, Instant since, Instant now) {
    return Duration.between(since, now).abs().compareTo(duration) > 0;
  }
}
