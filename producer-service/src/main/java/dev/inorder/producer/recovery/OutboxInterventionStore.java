package dev.inorder.producer.recovery;

import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Intervention;
import dev.inorder.event.Intervention.Done;
import dev.inorder.event.Intervention.NotApplicable;
import dev.inorder.event.Intervention.NotFound;
import dev.inorder.event.Intervention.Outcome;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.model.BuiltInFlow;
import dev.inorder.producer.model.OperatorAction.OutboxAction;
import dev.inorder.producer.model.OperatorAction.Released;
import dev.inorder.producer.model.OperatorAction.Retried;
import dev.inorder.producer.model.OperatorAction.RetryFilter;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.retention.ErasureStore;
import dev.inorder.producer.store.AcknowledgedTable;
import dev.inorder.producer.store.DivergedTable;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.QuarantineTable;
import dev.inorder.producer.store.RedeliveryTable;
import dev.inorder.producer.store.SqlFlowReports;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Acknowledges, repairs and retries committed events for an operator.
 *
 * @param released told of the affected events after the commit
 */
public record OutboxInterventionStore(
    Database database, InstantSource clock, Consumer<List<Released>> released) {
  /** Events in one bulk retry. */
  public static final int RETRY_LIMIT = 500;

  private static final String IS_RESTORED =
      "SELECT 1 FROM epoch WHERE restored_at IS NOT NULL AND number = (SELECT max(number) FROM epoch)";

  private record Written<T>(T result, List<Released> released) {}

  /**
   * Gives up delivering an event in whose place the consumer has applied another. An erasure is
   * appended again.
   */
  public Outcome acknowledge(EventId event, Intervention request) {
    return write(tx -> {
      var found = OutboxTable.find(tx, event);
      var outcome = found.map(entry -> decide(tx, entry)).orElseGet(NotFound::new);
      if (!request.takesEffect(outcome)) {
        return new Written<>(outcome, List.of());
      }
      var entry = found.orElseThrow();
      QuarantineTable.lockUnaccepted(tx, event);
      AcknowledgedTable.add(tx, entry);
      QuarantineTable.remove(tx, List.of(event));
      DivergedTable.remove(tx, entry.flowId());
      if (isErasure(tx, entry)) {
        ErasureStore.append(
            tx, FlowTable.find(tx, entry.flowId()).orElseThrow(), request.by(), clock.instant());
      }
      return audited(tx, outcome, new Released(entry, request.by(), OutboxAction.ACKNOWLEDGE));
    });
  }

  /** Restores the damaged body of an event. */
  public Outcome repair(Event original, Intervention request) {
    return write(tx -> {
      var found =
          OutboxTable.find(tx, original.eventId())
              .or(() -> OutboxTable.findStep(tx, original.flowId(), original.seq()));
      var outcome =
          found.map(entry -> SqlBodyRepair.decide(tx, entry, original)).orElseGet(NotFound::new);
      if (!request.takesEffect(outcome)) {
        return new Written<>(outcome, List.of());
      }
      var entry = found.orElseThrow();
      SqlBodyRepair.write(tx, entry, original);
      return audited(tx, outcome, new Released(entry, request.by(), OutboxAction.REPAIR));
    });
  }

  /** Redelivers the first {@value #RETRY_LIMIT} quarantined events that match, by event id. */
  public List<Retried> retry(RetryFilter filter, Intervention request) {
    return write(tx -> {
      var found = QuarantineTable.matching(tx, filter, RETRY_LIMIT);
      if (request.isDryRun()) {
        return new Written<>(found, List.of());
      }
      var entries = OutboxTable.findAll(tx, found.stream().map(Retried::eventId).toList());
      return new Written<>(
          found,
          entries.values().stream()
              .map(entry -> SqlOutbox.redeliver(tx, entry, request.by(), clock.instant()))
              .toList());
    });
  }

  private static Outcome decide(Snapshot view, OutboxEntry entry) {
    var flow = SqlFlowReports.find(view, new FlowTypeTable(), entry.flowId()).orElseThrow();
    boolean isOpen = !entry.accepted() && !flow.isAcknowledged(entry.seq());
    if (!isOpen || (QuarantineTable.find(view, entry.eventId()).isEmpty() && !entry.isDamaged())) {
      return new NotApplicable(
          "not_quarantined",
          entry.eventId()
              + (flow.isAcknowledged(entry.seq())
                  ? " is already acknowledged"
                  : " is not quarantined, so there is no conflict to acknowledge"));
    }
    if (flow.exceptions().consumerSeq() < entry.seq()) {
      return new NotApplicable(
          "rival_not_applied",
          ("the consumer has not reported seq %d of flow %s as applied; evict the conflicting event instead."
                  + " If that event is applied at another seq, first post a placeholder event with a new event_id to /inbox")
              .formatted(entry.seq(), entry.flowId()));
    }
    if (!isErasure(view, entry)) {
      return new Done(
          "acknowledged",
          entry,
          "The consumer's event is kept, and this one stays unaccepted. Later events are delivered.");
    }
    return view.exists(IS_RESTORED)
        ? new NotApplicable(
            "resume_first",
            "%s is an erasure, which a restored producer cannot append again; resume it first"
                .formatted(entry.eventId()))
        : new Done(
            "acknowledged",
            entry,
            "The consumer has another event in the erasure's place, so the erasure is appended again at seq %d."
                .formatted(entry.seq() + 1));
  }

  private static boolean isErasure(Snapshot view, OutboxEntry entry) {
    return ErasureTable.find(view, entry.flowId())
        .filter(erasure -> erasure.seq() == entry.seq())
        .isPresent();
  }

  private Written<Outcome> audited(Transaction tx, Outcome outcome, Released act) {
    RedeliveryTable.add(tx, act, clock.instant());
    return new Written<>(outcome, List.of(act));
  }

  private <T> T write(Function<Transaction, Written<T>> work) {
    var written = database.write(work);
    if (!written.released.isEmpty()) {
      released.accept(written.released);
    }
    return written.result;
  }

  /** Replaces an outbox body after verifying the replacement against the flow's history digests. */
  static final class SqlBodyRepair {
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
      var base = FlowBaseTable.find(view, flow.id()).map(FlowBaseTable.NumberedBase::base);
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
                      .map(FlowBaseTable.NumberedBase::base)
                      .filter(base -> base.seq() == seq)
                      .map(Base::history))
              .orElse(History.UNKNOWN);
    }
  }
}
