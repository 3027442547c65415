package dev.inorder.consumer.upstream.parking;

import dev.inorder.consumer.inbox.SqlInboxPages;
import dev.inorder.consumer.recovery.OperatorActionTable;
import dev.inorder.consumer.recovery.OperatorActions;
import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The parked flows in a source's database. */
public record SqlParking(Database database, InstantSource clock) implements Parking {
  @Override
  public Optional<Parked> find(FlowId flow) {
    return database.read(view -> find(view, flow));
  }

  @Override
  public List<Parked> list(Optional<FlowId> after, int limit) {
    return database.read(view -> ParkedTable.list(view, after, limit));
  }

  @Override
  public Intervention.Outcome acknowledge(FlowId flow, Intervention request) {
    return database.write(tx ->
        find(tx, flow)
            .map(parked -> acknowledge(tx, parked, request))
            .orElseGet(Intervention.NotFound::new));
  }

  private Intervention.Outcome acknowledge(Transaction tx, Parked parked, Intervention request) {
    if (parked.reason() == Parked.Reason.INBOX_FULL || !parked.isStalled()) {
      return new Intervention.NotApplicable(
          "no_conflict", "flow %s has no conflict. %s".formatted(parked.flow(), parked.detail()));
    }
    long seq =
        parked.reason() == Parked.Reason.DIVERGED && parked.seq() > 1
            ? parked.seq() - 1
            : parked.seq();
    var own =
        SqlInboxPages.listBySeq(tx, parked.flow(), seq - 1, 1).stream()
            .filter(entry -> entry.seq() == seq)
            .findFirst();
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
            "This inbox keeps its events up to seq %d. The producer's later events follow, and their history is no longer compared."
                .formatted(seq));
    if (request.takesEffect(outcome)) {
      OperatorActionTable.addOnEvent(
          tx, OperatorActions.What.ACKNOWLEDGE, own.get(), request.by(), clock.instant());
      ParkedTable.refetch(tx, parked.flow(), parked.seq(), clock.instant());
    }
    return outcome;
  }

  private static Optional<Parked> find(Snapshot view, FlowId flow) {
    return Optional.ofNullable(ParkedTable.findAll(view, List.of(flow)).get(flow));
  }
}
