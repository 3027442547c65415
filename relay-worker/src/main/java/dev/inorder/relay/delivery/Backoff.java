package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * How long to leave a side alone after failures in a row: each time twice as long up to a cap, and
 * of that a random part, so that many relays do not come back as one.
 */
public final class Backoff {
  static final Duration FIRST = Duration.ofMillis(50);
  static final Duration LONGEST = Duration.ofSeconds(2);

  /**
   * Where the side answers, and may have broken on what it was sent: those flows wait by
   * themselves, and others shall not wait for them.
   */
  static final Duration LONGEST_BROKEN = Duration.ofMillis(500);

  /** Where time alone heals nothing. */
  static final Duration LONGEST_MISCONFIGURED = Duration.ofSeconds(30);

  /** Of what a side asks for: whatever it was that asked for hours may be gone in minutes. */
  static final Duration LONGEST_ASKED = Duration.ofMinutes(1);

  private final RandomGenerator random;
  private Duration next = FIRST;

  public Backoff(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Counts a failure and says how long to wait: at least as long as the side itself asked for, up
   * to {@link #LONGEST_ASKED}.
   */
  public Duration failed(PeerFailed failure) {
    long most = shorter(next, longest(failure.kind())).toMillis();
    var pause = Duration.ofMillis(random.nextLong(most / 2, most + 1));
    next = shorter(next.multipliedBy(2), longest(failure.kind()));
    return failure
        .retryAfter()
        .map(asked -> shorter(asked, LONGEST_ASKED))
        .filter(asked -> asked.compareTo(pause) > 0)
        .orElse(pause);
  }

  /** Whether the last that is known of the side is a failure. */
  boolean isFailing() {
    return !next.equals(FIRST);
  }

  public void succeeded() {
    next = FIRST;
  }

  private static Duration longest(PeerFailed.Kind kind) {
    return switch (kind) {
      case PASSING, REFUSED -> LONGEST;
      case BROKEN -> LONGEST_BROKEN;
      case MISCONFIGURED, UNKNOWN_SOURCE -> LONGEST_MISCONFIGURED;
    };
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
