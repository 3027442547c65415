package dev.inorder.peer;

import java.time.Duration;
import java.util.Optional;

/** A side could not be reached, could not answer, or gave no answer that can be believed. */
public final class PeerFailed extends RuntimeException {
  private final Kind kind;
  private final transient Optional<Duration> retryAfter;

  public PeerFailed(String why) {
    this(why, Kind.PASSING, Optional.empty());
  }

  /**
   * Fails with what the side itself said.
   *
   * @param retryAfter how long it asked to be left alone
   */
  public PeerFailed(String why, Kind kind, Optional<Duration> retryAfter) {
    super(why);
    this.kind = kind;
    this.retryAfter = retryAfter;
  }

  /** Whose fault a failure is, as far as its answer tells. */
  public enum Kind {
    /** The side's own: it is away, busy, or answers nonsense. It comes back by itself. */
    PASSING,
    /** That of whoever set it up: this is not who should answer here, or we may not ask it. */
    MISCONFIGURED,
    /** That of whose events were sent: none from there are taken, as of an epoch that is over. */
    UNKNOWN_SOURCE,
    /** That of what was sent: it would be refused each time. */
    REFUSED,
    /** Open: the side broke on what was sent, and may do so each time, or with anything. */
    BROKEN;

    /** Whether one of the events that were sent may be the cause. */
    public boolean mayBeTheEvents() {
      return switch (this) {
        case REFUSED, BROKEN -> true;
        case PASSING, MISCONFIGURED, UNKNOWN_SOURCE -> false;
      };
    }
  }

  public Kind kind() {
    return kind;
  }

  public Optional<Duration> retryAfter() {
    return retryAfter;
  }
}
