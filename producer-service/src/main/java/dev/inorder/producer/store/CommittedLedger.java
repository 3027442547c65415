package dev.inorder.producer.store;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.Transaction;
import dev.inorder.producer.Advance;
import dev.inorder.producer.AdvanceOutcome;
import dev.inorder.producer.AdvanceOutcome.Committed;
import dev.inorder.producer.Flow;
import dev.inorder.types.store.FlowTypeTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of the committed ledger that some requests are about. It is read at once and written at
 * once, since the way to a server takes longer than what is done there.
 */
final class CommittedLedger {
  private final Map<FlowId, Flow> flows = new HashMap<>();
  private final Map<EventId, Event> events = new HashMap<>();
  private final List<Event> archived;
  private final FlowTypeTable.Lookup types;
  private final List<Committed> added = new ArrayList<>();

  private CommittedLedger(
      FlowTypeTable.Lookup types, List<Flow> flows, List<Event> events, List<Event> archived) {
    this.types = types;
    flows.forEach(flow -> this.flows.put(flow.id(), flow));
    events.forEach(event -> this.events.put(event.eventId(), event));
    this.archived = archived;
  }

  static CommittedLedger read(Snapshot view, FlowTypeTable.Lookup types, List<Event> requested) {
    var flows = requested.stream().map(Event::flowId).distinct().toList();
    var events = requested.stream().map(Event::eventId).toList();
    return new CommittedLedger(
        types,
        FlowTable.findAll(view, flows),
        OutboxTable.findEvents(view, events),
        OutboxArchive.findEvents(view, flows, events));
  }

  /** Decides on a request, and has what follows see its step where it is committed. */
  AdvanceOutcome decide(Advance request, int room) {
    var id = request.event().flowId();
    var flow = flows.getOrDefault(id, Flow.unknown(id));
    var outcome =
        flow.decide(request, types.of(request.event().kind()), recorded(request.event()), room);
    if (outcome instanceof Committed committed) {
      flows.put(id, committed.flow());
      events.put(committed.event().eventId(), committed.event());
      added.add(committed);
    }
    return outcome;
  }

  /** Moves the flows and appends to the outbox. */
  void write(Transaction tx, Instant now) {
    added.forEach(step -> types.markUsed(step.event().kind()));
    FlowTable.move(tx, added.stream().map(Committed::flow).toList());
    OutboxTable.append(tx, added, now);
  }

  /** The archive first: since then another flow may have used the id. */
  private Optional<Event> recorded(Event requested) {
    return archived.stream()
        .filter(event -> event.eventId().equals(requested.eventId()))
        .filter(event -> event.flowId().equals(requested.flowId()))
        .findFirst()
        .or(() -> Optional.ofNullable(events.get(requested.eventId())));
  }
}
