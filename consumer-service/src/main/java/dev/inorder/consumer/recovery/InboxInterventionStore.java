package dev.inorder.consumer.recovery;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.OperatorAction.Evicted;
import dev.inorder.consumer.store.EvictedTable;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.consumer.store.ParkedTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.consumer.store.StallTable;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import dev.inorder.event.Intervention;
import dev.inorder.event.Intervention.Done;
import dev.inorder.event.Intervention.NotApplicable;
import dev.inorder.event.Intervention.NotFound;
import dev.inorder.event.Intervention.Outcome;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** Voids and evicts accepted events for an operator. */
public final class InboxInterventionStore {
  private final FlowTypeTable types = new FlowTypeTable();
  private final Database database;
  private final SqlApplier applier;
  private final InstantSource clock;

  public InboxInterventionStore(Database database, SqlApplier applier, InstantSource clock) {
    this.database = database;
    this.applier = applier;
    this.clock = clock;
  }

  private record Voiding(Outcome outcome, Optional<ApplyEvent.Round> round) {}

  /** Skips the blocked next event of a flow. */
  public Outcome voidEvent(EventId event, Intervention request) {
    var voiding =
        database.write(tx -> {
          var found = find(tx, event);
          var outcome = found.map(entry -> decideVoid(tx, entry)).orElseGet(NotFound::new);
          return new Voiding(
              outcome,
              found
                  .filter(ignored -> request.takesEffect(outcome))
                  .map(entry -> skip(tx, entry, request.by())));
        });
    voiding.round.ifPresent(applier::committed);
    return voiding.outcome;
  }

  /** Removes an unapplied or damaged event, so that the producer's can take its place. */
  public Outcome evict(EventId event, Intervention request) {
    return database.write(tx -> {
      var found = find(tx, event);
      var outcome = found.map(InboxInterventionStore::decideEviction).orElseGet(NotFound::new);
      found
          .filter(ignored -> request.takesEffect(outcome))
          .ifPresent(entry -> remove(tx, entry, request.by()));
      return outcome;
    });
  }

  /** Evicted events after a position, the oldest first, until one exceeds the byte budget. */
  public List<Evicted> evicted(Optional<FlowId> flow, long after, int limit) {
    return database.read(view -> EvictedTable.list(view, flow, after, limit));
  }

  private Outcome decideVoid(Snapshot view, InboxEntry entry) {
    if (entry.isDamaged()) {
      return new NotApplicable(
          "damaged_event",
          "the stored body of %s is damaged; evict it instead".formatted(entry.eventId()));
    }
    if (entry.state() != InboxState.BLOCKED) {
      return new NotApplicable(
          "not_blocked",
          "%s is %s; only the blocked next event of a flow can be voided"
              .formatted(entry.eventId(), entry.state().word()));
    }
    var event = entry.intact().orElseThrow();
    var step =
        applier
            .withState(view, ProjectionTable.get(view, entry.flowId()))
            .skip(event, types.find(view, event.kind().type()));
    return new Done(
        "voided",
        entry,
        (event.kind().isBase()
                ? "The deleted events up to seq " + event.seq() + " are skipped."
                : "The event is skipped and its payload ignored.")
            + " The flow continues in state %s.".formatted(step.moved().standing().state()));
  }

  private ApplyEvent.Round skip(Transaction tx, InboxEntry entry, Signature by) {
    InboxTable.markVoided(tx, entry.eventId());
    OperatorActionTable.addOnEvent(tx, OperatorAction.What.VOID, entry, by, clock.instant());
    return applier.apply(tx, List.of(entry.flowId()), 1);
  }

  private static Outcome decideEviction(InboxEntry entry) {
    if (entry.state() != InboxState.APPLIED) {
      return new Done(
          "evicted",
          entry,
          "The event is moved to /evicted. If the producer has an event at this seq, that event is delivered.");
    }
    return entry.isDamaged()
        ? new Done(
            "evicted",
            entry,
            "The damaged body is kept in /evicted. The producer's copy replaces it if that is the applied event; nothing is applied again.")
        : new NotApplicable(
            "already_applied",
            "%s is already applied; if it conflicts with the producer's event, acknowledge that event at the producer"
                .formatted(entry.eventId()));
  }

  private void remove(Transaction tx, InboxEntry entry, Signature by) {
    EvictedTable.evict(tx, entry, by, clock.instant());
    var flow = ProjectionTable.get(tx, entry.flowId());
    ParkedTable.refetch(
        tx,
        entry.flowId(),
        entry.base().isPresent() ? flow.nextSeq() : entry.seq(),
        clock.instant());
    if (entry.state() == InboxState.BLOCKED
        || SqlUnappliedEvents.toApply(tx, entry.flowId(), flow.lastSeq(), 1).isEmpty()) {
      StallTable.remove(tx, List.of(entry.flowId()));
    }
  }

  private static Optional<InboxEntry> find(Snapshot view, EventId event) {
    return InboxTable.findAll(view, List.of(event)).stream()
        .findFirst()
        .map(entry -> entry.load(view));
  }
}
