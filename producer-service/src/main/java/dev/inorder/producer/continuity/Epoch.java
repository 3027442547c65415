package dev.inorder.producer.continuity;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A period between two resumes of a restored producer. Within it, each position of the outbox and
 * each seq of a flow belongs to one event, unless a rollback went unnoticed.
 *
 * @param number 1 at first, and later the second since 1970 in which the epoch began
 * @param restored present once the outbox is known to have lost events of this epoch
 */
public record Epoch(long number, Instant since, Optional<Restored> restored) {
  /**
   * After a restore is noticed, other replicas may commit new events for this long: they learn of
   * it within 1 second, and retry a write that has begun for 5.
   */
  static final Duration LAST_WRITES = Duration.ofSeconds(6);

  /** When a restore was noticed, and how. */
  public record Restored(Instant since, String why) {
    /** This text is stored and compared, so it must not change. */
    static final String COPIED = "the database was restored from a copy";

    /** This text is stored and compared, so it must not change. */
    static final String UPGRADED =
        "PostgreSQL was upgraded, and the consumer has not yet confirmed that nothing was lost";

    /** This text is stored and compared, so it must not change. */
    static final String PROMOTED =
        "PostgreSQL was promoted or recovered, and the consumer has not yet confirmed that nothing was lost";

    /** These reasons are only suspicions. The SQL function append knows them by their start. */
    private static final List<String> UNCONFIRMED = List.of(UPGRADED, PROMOTED);

    /** Whether only a consumer revealed it, so that the producer may have committed since. */
    boolean wasUnnoticed() {
      return !why.equals(COPIED) && !UNCONFIRMED.contains(why);
    }

    /**
     * While the producer is stopped, the command {@code resume} first commits the lost events that
     * consumers still have, and then opens the next epoch. Any event of this epoch that was
     * committed after this time is one of those.
     */
    Instant recommitsAfter() {
      return wasUnnoticed() ? since.plus(LAST_WRITES) : since;
    }
  }

  public boolean followsResume() {
    return number > 1;
  }

  /** Whether the producer continues by itself once its consumers confirm that nothing was lost. */
  public boolean awaitsConfirmation() {
    return restored.filter(found -> Restored.UNCONFIRMED.contains(found.why)).isPresent();
  }
}
