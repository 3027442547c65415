package dev.inorder.producer.model;

import dev.inorder.event.Ledger;
import java.util.Optional;

/** The seqs up to which a flow is committed, accepted and applied. None exceeds the one before. */
public record Ledgers(long committed, long accepted, long applied) {

  /** An event that has reached its next stage, with the flow's seqs afterwards. */
  public record Change(Ledger ledger, long seq, Ledgers after) {}

  /**
   * The first of the changes that lead from here to {@code target}, always in the same order, so
   * that whoever was told of some of them can be told of the others.
   */
  public Optional<Change> nextTo(Ledgers target) {
    if (applied < Math.min(target.applied, accepted)) {
      var after = new Ledgers(committed, accepted, applied + 1);
      return Optional.of(new Change(Ledger.APPLIED, after.applied, after));
    }
    if (accepted < Math.min(target.accepted, committed)) {
      var after = new Ledgers(committed, accepted + 1, applied);
      return Optional.of(new Change(Ledger.ACCEPTED, after.accepted, after));
    }
    if (committed < target.committed) {
      var after = new Ledgers(committed + 1, accepted, applied);
      return Optional.of(new Change(Ledger.COMMITTED, after.committed, after));
    }
    return Optional.empty();
  }
}
