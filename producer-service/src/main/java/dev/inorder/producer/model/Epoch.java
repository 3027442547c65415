package dev.inorder.producer.model;

import dev.inorder.event.Mark;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A period between restores. Within it, each position of the outbox and each seq of a flow belongs
 * to one event.
 *
 * @param restored that the outbox was found to be older than what was handed out, if it was
 */
public record Epoch(long number, Instant since, Optional<Restored> restored) {
  /** A commit time is taken before the flow is locked, so a later seq can be slightly older. */
  private static final Duration DISORDER = Duration.ofSeconds(1);

  /**
   * Other replicas learn of a rollback within 1 second, and a write that has begun is retried for
   * 5.
   */
  public static final Duration LAST_WRITES = Duration.ofSeconds(6);

  /**
   * Says which of a consumer's events cannot be the one that was committed at some time: those that
   * are older than the result. It is empty if no seq can have been reused by then, or if the event
   * was recommitted.
   *
   * @param epochs all of them, the latest first
   */
  public static Optional<Instant> conflictsBefore(List<Epoch> epochs, Instant committedAt) {
    return containing(epochs, committedAt).flatMap(epoch -> epoch.conflictsBefore(committedAt));
  }

  private Optional<Instant> conflictsBefore(Instant committedAt) {
    if (isRecommit(committedAt)) {
      return Optional.empty();
    }
    var start = Instant.ofEpochSecond(number);
    // A rollback that only a consumer revealed may have happened at any time in this epoch.
    if (restored.filter(Restored::wasUnnoticed).isPresent()) {
      return Optional.of(Collections.max(List.of(start, committedAt.minus(DISORDER))));
    }
    return followsResume() ? Optional.of(start) : Optional.empty();
  }

  public boolean followsResume() {
    return number > 1;
  }

  /** When that was found, and how it showed. */
  public record Restored(Instant since, String why) {
    /** Stored as {@code why} of a restore that was noticed at once, so the text must not change. */
    public static final String COPIED = "the database was restored from a copy";

    /** Stored as {@code why}, so the text must not change. */
    public static final String UPGRADED =
        "PostgreSQL was upgraded, and the consumer has not yet confirmed that nothing was lost";

    private boolean wasUnnoticed() {
      return !why.equals(COPIED) && !why.equals(UPGRADED);
    }

    /** The time that separates the epoch's new events from the recommitted ones. */
    public Instant recommitsAfter() {
      return wasUnnoticed() ? since.plus(LAST_WRITES) : since;
    }
  }

  /**
   * Like {@link #conflictsBefore(List, Instant)}, for a relay. Unlike a reader, a relay can deliver
   * events without ever revealing a rollback, so every epoch is suspect. A recommitted event gets a
   * time that nothing precedes.
   */
  public static Instant conflictsAtRelayBefore(List<Epoch> epochs, Instant committedAt) {
    return containing(epochs, committedAt)
        .filter(epoch -> !epoch.isRecommit(committedAt))
        .flatMap(epoch ->
            epoch.restored.filter(Restored::wasUnnoticed).isPresent()
                ? epoch.conflictsBefore(committedAt)
                : Mark.conflictsBefore(epoch.number, committedAt))
        .orElse(Instant.EPOCH);
  }

  private static Optional<Epoch> containing(List<Epoch> epochs, Instant time) {
    return epochs.stream().filter(epoch -> epoch.number <= time.getEpochSecond()).findFirst();
  }

  private boolean isRecommit(Instant committedAt) {
    return restored.filter(found -> committedAt.isAfter(found.recommitsAfter())).isPresent();
  }

  /** Whether only the consumer's confirmation is needed to go on. */
  public boolean awaitsConfirmation() {
    return restored.filter(found -> found.why.equals(Restored.UPGRADED)).isPresent();
  }
}
