package dev.inorder.producer.append;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.FlowTypeTable;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.store.FlowBaseTable;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.SqlClock;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.producer.store.SqlRecordedEvent;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides the advances of one transaction in memory, and then writes them together. */
final class SqlAdvanceBatch {
  /** The flows, and a row of nulls if any of the ids may be taken. Most are new. */
  private static final String PREFETCH =
      """
      SELECT flow_id, seq, state, amount, history, type, due_at FROM flow_state
      WHERE flow_id = ANY (?1::text[])
      UNION ALL SELECT NULL, NULL, NULL, NULL, NULL, NULL, NULL
      WHERE (SELECT count(*) FROM outbox_log WHERE event_id = ANY (?2::text[]))
        + (SELECT count(*) FROM typed_archive WHERE event_id = ANY (?2::text[]))
        + (SELECT count(*) FROM archive WHERE flow_id = ANY (?1::text[])) > 0\
      """;

  /** How many large bodies a batch reads only to name the member in which a conflict differs. */
  private static final int LARGE_COMPARISONS = 16;

  private final Transaction tx;
  private final FlowTypeTable.Lookup types;
  private final Map<FlowId, Flow> flows = new HashMap<>();
  private final Map<EventId, SqlRecordedEvent> events = new HashMap<>();
  private final List<Committed> added = new ArrayList<>();
  private List<SqlRecordedEvent> archived = List.of();
  private boolean isPrefetched;
  private int largeComparisons;
  private final InstantSource clock;
  private @Nullable Instant databaseTime;

  SqlAdvanceBatch(Transaction tx, FlowTypeTable.Lookup types, InstantSource clock) {
    this.clock = clock;
    this.tx = tx;
    this.types = types;
  }

  /** Reads at once what would otherwise be looked up per event, which saves round trips. */
  void prefetch(List<Event> requested) {
    var flowIds = requested.stream().map(Event::flowId).distinct().toList();
    var eventIds = requested.stream().map(Event::eventId).toList();
    var found =
        tx.list(
            PREFETCH,
            row -> row.optionalText(1).map(ignored -> FlowTable.flow(row)),
            TextArray.of(flowIds, FlowId::value),
            TextArray.of(eventIds, EventId::value));
    found.forEach(each -> each.ifPresent(flow -> flows.put(flow.id(), flow)));
    if (found.contains(Optional.<Flow>empty())) {
      SqlRecordedEvent.findAll(tx, eventIds).forEach(event -> events.put(event.id(), event));
      archived = SqlOutboxArchive.findEvents(tx, flowIds, eventIds);
    }
    isPrefetched = true;
  }

  /** Decides on each in turn; up to {@code room} of them may be committed. */
  List<AdvanceOutcome> decide(List<Advance> requests, int room) {
    List<AdvanceOutcome> outcomes = new ArrayList<>(requests.size());
    int limit = added.size() + room;
    for (var request : requests) {
      outcomes.add(decide(request, limit - added.size()));
    }
    return outcomes;
  }

  private AdvanceOutcome decide(Advance request, int room) {
    var event = request.event();
    var flow = flow(event.flowId());
    var recorded = recorded(event).map(found -> comparable(found, event));
    var known = recorded.flatMap(SqlRecordedEvent::event);
    var outcome =
        recorded
            .flatMap(found -> found.refusal(request))
            .orElseGet(() -> flow.decide(request, types.of(event.kind()), known, room));
    if (outcome instanceof AdvanceOutcome.Stale && event.seq() <= flow.seq()) {
      return new AdvanceOutcome.Stale(
          flow.seq(), FlowBaseTable.covering(tx, flow.id(), event.seq()).orElse(0L));
    }
    if (!(outcome instanceof Committed step)) {
      return outcome;
    }
    var committed =
        new TimeoutRule(types.of(event.kind()).orElseThrow())
            .timed(flow, step, () -> request.committedAt().orElseGet(this::databaseTime));
    flows.put(flow.id(), committed.flow());
    events.put(event.eventId(), SqlRecordedEvent.of(committed.event()));
    added.add(committed);
    return committed;
  }

  private SqlRecordedEvent comparable(SqlRecordedEvent recorded, Event requested) {
    boolean isUnread = recorded.event().isEmpty() && !recorded.isDamaged();
    return isUnread && largeComparisons++ < LARGE_COMPARISONS
        ? recorded.loadWhole(tx, requested)
        : recorded;
  }

  private Instant databaseTime() {
    if (databaseTime == null) {
      databaseTime = SqlClock.now(tx, clock);
    }
    return databaseTime;
  }

  /** Moves the flows and appends to the outbox. */
  void write() {
    if (!added.isEmpty()) {
      added.forEach(step -> types.markUsed(step.event().kind()));
      SqlFlows.append(tx, added, clock.instant());
    }
  }

  private Flow flow(FlowId id) {
    return Optional.ofNullable(flows.get(id))
        .or(() -> isPrefetched ? Optional.empty() : FlowTable.find(tx, id))
        .orElseGet(() -> Flow.unknown(id));
  }

  /**
   * The ID of an archived event of the built-in flow is free for other flows. The flow's own
   * archived event comes first, or a retry of it would be taken for a conflict.
   */
  private Optional<SqlRecordedEvent> recorded(Event requested) {
    var stored = isPrefetched ? archived(requested) : SqlRecordedEvent.find(tx, requested);
    return stored.or(() ->
        Optional.ofNullable(events.get(requested.eventId()))
            .map(recorded -> recorded.loadFor(tx, requested)));
  }

  private Optional<SqlRecordedEvent> archived(Event requested) {
    return archived.stream()
        .filter(event -> event.id().equals(requested.eventId()))
        .filter(event -> event.flow().equals(requested.flowId()))
        .findFirst();
  }
}
