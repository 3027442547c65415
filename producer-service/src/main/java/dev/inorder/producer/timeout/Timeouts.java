package dev.inorder.producer.timeout;

import dev.inorder.producer.append.AdvanceOutcome.Committed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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
   * @param dueFrom leaves those alone that were due before this
   */
  Batch fire(Instant dueFrom, int limit);

  /**
   * What a transaction did.
   *
   * @param flows how many were due, including those whose timeout was removed from their type
   */
  record Batch(int flows, List<Committed> fired) {}
}
