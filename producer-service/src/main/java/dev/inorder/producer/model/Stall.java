package dev.inorder.producer.model;

import dev.inorder.event.EventId;
import java.time.Instant;

/**
 * A gap or block that the consumer reports. All events before {@code seq} are applied, and the
 * stall ends once that one is.
 */
public sealed interface Stall {
  long seq();

  /** Since when, by the consumer's clock. */
  Instant since();

  /**
   * The step is not there, and something beyond it is.
   *
   * @param isLost whether the consumer had accepted the step before
   */
  record Gap(long seq, Instant since, boolean isLost) implements Stall {}

  /**
   * The step is there and cannot be applied.
   *
   * @param reason the consumer's word, which a newer one may have more of than we know
   */
  record Blocked(long seq, Instant since, EventId eventId, String reason) implements Stall {}
}
