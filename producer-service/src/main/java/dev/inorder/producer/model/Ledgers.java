package dev.inorder.producer.model;

import dev.inorder.event.Ledger;
import java.util.Optional;

/** How far a flow has come in each ledger; each is at most as far as the one before. */
public record Ledgers(long committed, long accepted, long applied) {

  /** One step that came one ledger further, and how the ledgers stand then. */
  public record Change(Ledger ledger, long seq, Ledgers after) {}

  /**
   * The first of the changes that lead from here to {@code target}, always in the same order, so
   * that whoever was told of some of them can be told of the others.
   */
  public Optional<Change> nextTo(Ledgers target) {
    if (applied < Math.min(target.applied, accepted)) {
      return Optional.of(change(Ledger.APPLIED, applied + 1));
    }
    if (accepted < Math.min(target.accepted, committed)) {
      return Optional.of(change(Ledger.ACCEPTED, accepted + 1));
    }
    return committed < target.committed
        ? Optional.of(change(Ledger.COMMITTED, committed + 1))
        : Optional.empty();
  }

  private Change change(Ledger ledger, long seq) {
    var after =
        switch (ledger) {
          case COMMITTED -> new Ledgers(seq, accepted, applied);
          case ACCEPTED -> new Ledgers(committed, seq, applied);
          case APPLIED -> new Ledgers(committed, accepted, seq);
        };
    return new Change(ledger, seq, after);
  }
}
