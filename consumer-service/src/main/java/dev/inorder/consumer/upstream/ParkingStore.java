package dev.inorder.consumer.upstream;

import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.FlowExplanation;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlInboxPages;
import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.InboxState;
import dev.inorder.event.Intervention;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The parked flows in a source's database. */
public record ParkingStore(Database database, InstantSource clock) {

  record ExplainedFlow(ParkedFlow parked, FlowExplanation explanation) {}

  Optional<ExplainedFlow> find(FlowId flow) {
    return database.read(view -> find(view, flow).map(parked -> explain(view, parked)));
  }

  List<ExplainedFlow> list(Optional<FlowId> after, int limit) {
    return database.read(view ->
        ParkedTable.list(view, after, limit).stream()
            .map(parked -> explain(view, parked))
            .toList());
  }

  /**
   * Keeps this inbox's own event, passes over the producer's, and stops comparing the flow's
   * history.
   */
  public Intervention.Outcome acknowledge(FlowId flow, Intervention request) {
    return database.write(tx ->
        find(tx, flow)
            .map(parked -> acknowledge(tx, parked, request))
            .orElseGet(Intervention.NotFound::new));
  }

  private Intervention.Outcome acknowledge(
      Transaction tx, ParkedFlow parked, Intervention request) {
    if (parked.reason() == ParkedFlow.Reason.INBOX_FULL || !parked.isStalled()) {
      return new Intervention.NotApplicable(
          "no_conflict", "flow %s has no conflict. %s".formatted(parked.flow(), parked.detail()));
    }
    if (ErasureTable.find(tx, parked.flow()).filter(own -> !own.isDone()).isPresent()) {
      return new Intervention.NotApplicable(
          "no_conflict",
          "flow %s is being erased here, and continues once its subscriptions have handled its events"
              .formatted(parked.flow()));
    }
    long seq =
        parked.reason() == ParkedFlow.Reason.DIVERGED && parked.seq() > 1
            ? parked.seq() - 1
            : parked.seq();
    var own = eventAt(tx, parked.flow(), seq).or(() -> deletedAt(tx, parked.flow(), seq));
    if (own.isEmpty()) {
      return new Intervention.NotApplicable(
          "no_rival",
          ("this inbox has no event at seq %d of flow %s to keep. To go on without the producer's event, first post a"
                  + " placeholder with a new event_id to /inbox")
              .formatted(seq, parked.flow()));
    }
    var outcome =
        new Intervention.Done(
            "acknowledged",
            own.get(),
            ("This inbox keeps its events up to seq %d. The producer's later events follow, and their history is no longer compared."
                    + " Each further seq that this inbox has used conflicts again. An erasure is not given up.")
                .formatted(seq));
    if (request.takesEffect(outcome)) {
      OperatorActionTable.addOnEvent(
          tx, OperatorAction.What.ACKNOWLEDGE, own.get(), request.by(), clock.instant());
      ParkedTable.refetch(tx, parked.flow(), parked.seq(), clock.instant());
    }
    return outcome;
  }

  private static Optional<ParkedFlow> find(Snapshot view, FlowId flow) {
    return Optional.ofNullable(ParkedTable.findAll(view, List.of(flow)).get(flow));
  }

  private static ExplainedFlow explain(Snapshot view, ParkedFlow parked) {
    var own = eventAt(view, parked.flow(), parked.seq());
    var rival =
        parked.reason() == ParkedFlow.Reason.ID_CONFLICT
            ? parked.event().flatMap(event -> InboxTable.find(view, event))
            : own;
    boolean isSeqTaken =
        own.isPresent() || ProjectionTable.get(view, parked.flow()).lastSeq() >= parked.seq();
    return new ExplainedFlow(parked, FlowExplanation.ofParked(parked, rival, isSeqTaken));
  }

  private static Optional<InboxEntry> eventAt(Snapshot view, FlowId flow, long seq) {
    return SqlInboxPages.listBySeq(view, flow, seq - 1, 1).stream()
        .filter(entry -> entry.seq() == seq)
        .findFirst();
  }

  /** A deleted event has no ID any more, so a base stands in for it in the audit log. */
  private static Optional<InboxEntry> deletedAt(Snapshot view, FlowId id, long seq) {
    return Optional.of(ProjectionTable.get(view, id))
        .filter(flow -> flow.lastSeq() >= seq)
        .map(flow ->
            new Base(id, flow.type(), seq, flow.standing(), History.UNKNOWN, /* isErased= */ false)
                .event())
        .map(base ->
            new InboxEntry(
                0,
                base.eventId(),
                id,
                seq,
                base.body(),
                EventContext.UNKNOWN,
                InboxState.APPLIED,
                Optional.empty(),
                Optional.empty(),
                /* isVoided= */ false));
  }
}
