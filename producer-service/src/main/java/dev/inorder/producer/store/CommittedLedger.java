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
  private final Map<EventId, RecordedEvent> events = new HashMap<>();
  private final List<RecordedEvent> archived;
  private final Snapshot view;
  private final FlowTypeTable.Lookup types;
  private final List<Committed> added = new ArrayList<>();

  CommittedLedger(Snapshot view, FlowTypeTable.Lookup types, List<Event> requested) {
    var flowIds = requested.stream().map(Event::flowId).distinct().toList();
    var eventIds = requested.stream().map(Event::eventId).toList();
    this.view = view;
    this.types = types;
    FlowTable.findAll(view, flowIds).forEach(flow -> flows.put(flow.id(), flow));
    RecordedEvent.findAll(view, eventIds).forEach(event -> events.put(event.id(), event));
    this.archived = OutboxArchive.findEvents(view, flowIds, eventIds);
  }

  /** Decides on a request, and has what follows see its step where it is committed. */
  AdvanceOutcome decide(Advance request, int room) {
    var id = request.event().flowId();
    var flow = flows.getOrDefault(id, Flow.unknown(id));
    var outcome =
        RecordedEvent.decide(
            recorded(request.event()),
            known -> flow.decide(request, types.of(request.event().kind()), known, room));
    if (outcome instanceof Committed committed) {
      flows.put(id, committed.flow());
      events.put(committed.event().eventId(), RecordedEvent.of(committed.event()));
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
  private Optional<RecordedEvent> recorded(Event requested) {
    return archived.stream()
        .filter(event -> event.id().equals(requested.eventId()))
        .filter(event -> event.flow().equals(requested.flowId()))
        .findFirst()
        .or(() -> Optional.ofNullable(events.get(requested.eventId())))
        .map(recorded -> recorded.loadFor(view, requested));
  }
}
