package dev.inorder.producer.model;

import java.time.Instant;
import java.util.Optional;

/**
 * A period between restores. Within it, each position of the outbox and each seq of a flow belongs
 * to one event.
 *
 * @param restored that the outbox was found to be older than what was handed out, if it was
 */
public record Epoch(long number, Instant since, Optional<Restored> restored) {

  /** When that was found, and how it showed. */
  public record Restored(Instant since, String why) {
    /** Stored as {@code why}, so the text must not change. */
    public static final String UPGRADED =
        "PostgreSQL was upgraded, and the consumer has not yet confirmed that nothing was lost";
  }

  /** Whether only the consumer's confirmation is needed to go on. */
  public boolean awaitsConfirmation() {
    return restored.filter(found -> found.why.equals(Restored.UPGRADED)).isPresent();
  }
}
