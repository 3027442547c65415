package dev.inorder.producer.recovery;

import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Intervention.Done;
import dev.inorder.event.Intervention.NotApplicable;
import dev.inorder.event.Intervention.Outcome;
import dev.inorder.producer.model.BuiltInFlow;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.QuarantineTable;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.Optional;

/** Replaces an outbox body after verifying the replacement against the flow's history digests. */
final class SqlBodyRepair {
  private static final String HISTORY =
      """
      SELECT history FROM outbox WHERE flow_id = ?1 AND seq = ?2
      UNION ALL
      SELECT history FROM typed_archive WHERE flow_id = ?1 AND seq = ?2\
      """;

  private static final String REPLACE = "UPDATE outbox SET body = ? WHERE position = ?";

  private SqlBodyRepair() {}

  static Outcome decide(Snapshot view, OutboxEntry entry, Event original) {
    if (entry.body().equals(original.body())) {
      return new NotApplicable(
          "not_damaged", "the outbox already has this body for " + entry.eventId());
    }
    var matches = entry.names(original) ? matchesHistory(view, original) : Optional.of(false);
    if (!matches.orElseGet(entry::isDamaged)) {
      return new NotApplicable(
          "wrong_event",
          "this is not the event that was committed as %s, seq %d of flow %s"
              .formatted(entry.eventId(), entry.seq(), entry.flowId()));
    }
    return new Done(
        "repaired",
        entry,
        matches.isPresent()
            ? "The body is restored. It matches the flow's history digest."
            : "The body is restored unverified: the flow has no history digest, or has another damaged event.");
  }

  static void write(Transaction tx, OutboxEntry entry, Event original) {
    SqlOutboxArchive.bringBack(tx, entry.flowId(), entry.seq(), entry.seq());
    tx.changeOne(REPLACE, original.body(), entry.position());
    QuarantineTable.release(tx, entry.eventId());
  }

  /** Empty if it cannot be told. */
  private static Optional<Boolean> matchesHistory(Snapshot view, Event original) {
    var flow = FlowTable.find(view, original.flowId()).orElseThrow();
    if (!BuiltInFlow.hasOneDigest(flow)) {
      return compare(
          historyAt(view, flow.id(), original.seq() - 1).then(original),
          historyAt(view, flow.id(), original.seq()));
    }
    var base = FlowBaseTable.find(view, flow.id()).map(FlowBaseTable.Stored::base);
    var history = base.map(Base::history).orElse(History.START);
    for (long seq = base.map(Base::seq).orElse(0L) + 1; seq <= flow.seq(); seq++) {
      var event =
          seq == original.seq()
              ? Optional.of(original)
              : OutboxTable.findStep(view, flow.id(), seq).flatMap(OutboxEntry::intact);
      history = event.map(history::then).orElse(History.UNKNOWN);
    }
    return compare(history, flow.history());
  }

  private static Optional<Boolean> compare(History one, History other) {
    return one.digest().flatMap(digest -> other.digest().map(digest::equals));
  }

  private static History historyAt(Snapshot view, FlowId flow, long seq) {
    return seq == 0
        ? History.START
        : view.find(HISTORY, row -> History.of(row.optionalText(1)), flow.value(), seq)
            .or(() ->
                FlowBaseTable.find(view, flow)
                    .map(FlowBaseTable.Stored::base)
                    .filter(base -> base.seq() == seq)
                    .map(Base::history))
            .orElse(History.UNKNOWN);
  }
}
