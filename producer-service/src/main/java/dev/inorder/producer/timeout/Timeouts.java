package dev.inorder.producer.timeout;

import dev.inorder.producer.model.AdvanceOutcome.Committed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The running timeouts, as one store keeps them. Each method is one whole transaction. */
public interface Timeouts {
  /** When the earliest is due, which may be in the past. */
  Optional<Instant> earliest();

  /** Whether a type may have a timeout. */
  boolean areDefined();

  /**
   * Fires the earliest that are due, except those of flows that another transaction has locked. A
   * restored producer fires none.
   *
   * @param isHeld asked inside the transaction, which may be the one that reconnects
   */
  Batch fire(BooleanSupplier isHeld, int limit);

  /** When the newest event was committed. */
  Optional<Instant> lastCommit();

  /**
   * Restarts the timeouts of flows whose last event is in the future, in one part of the flows.
   *
   * @param after the empty text, or the result of the previous call
   * @return empty after the last part
   */
  Optional<String> restartFuture(String after);

  /**
   * What a transaction did.
   *
   * @param flows how many were due, including those whose timeout was removed from their type
   */
  record Batch(int flows, List<Committed> fired) {
    static final Batch NONE = new Batch(0, List.of());
  }
}
