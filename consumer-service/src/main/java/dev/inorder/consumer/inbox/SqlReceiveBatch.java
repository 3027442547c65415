package dev.inorder.consumer.inbox;

import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.store.EvictedTable;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlLazyEntry;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.TextArray;
import dev.inorder.storage.Transaction;
import dev.inorder.types.FlowType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The inbox rows that a batch of events concerns. They are read together and written together, to
 * save round trips.
 */
final class SqlReceiveBatch {
  /** Most events are new. On PostgreSQL one query can tell that all of them are. */
  private static final String MAY_BE_KNOWN =
      """
      SELECT 1 WHERE (SELECT count(*) FROM inbox_log WHERE event_id = ANY (?1::text[]))
        + (SELECT count(*) FROM archive WHERE flow_id = ANY (?2::text[]))
        + (SELECT count(*) FROM typed_archive WHERE event_id = ANY (?1::text[]))
        + (SELECT count(coalesce(
            (SELECT 1 FROM inbox_log WHERE flow_id = id AND seq = number),
            (SELECT 1 FROM projection WHERE flow_id = id AND (last_seq >= number OR state = '@erased'))
          )) FROM unnest(?2::text[], ?3::bigint[]) AS step (id, number)) > 0\
      """;

  private final Map<EventId, SqlLazyEntry> events = new HashMap<>();
  private final Map<FlowSeq, EventId> holders = new HashMap<>();
  private final List<InboxEntry> archived = new ArrayList<>();
  private final Transaction tx;
  private final List<FlowId> flows;
  private final List<InboxEntry> added = new ArrayList<>();
  private final Map<FlowId, Long> addedOfFlow = new HashMap<>();
  private final Map<FlowId, Projection> projections = new HashMap<>();
  private Map<FlowId, Long> waiting = Map.of();

  SqlReceiveBatch(Transaction tx, List<Event> came) {
    this.tx = tx;
    flows = came.stream().map(Event::flowId).distinct().toList();
    if (tx.dialect() == Dialect.SQLITE || mayBeKnown(tx, came)) {
      for (var entry : InboxTable.findAll(tx, came.stream().map(Event::eventId).toList())) {
        events.put(entry.header().eventId(), entry);
      }
      holders.putAll(InboxTable.findHolders(tx, came));
      archived.addAll(SqlInboxArchive.findAlike(tx, came));
      projections.putAll(ProjectionTable.findAll(tx, flows));
    }
  }

  private static boolean mayBeKnown(Snapshot view, List<Event> events) {
    return view.exists(
        MAY_BE_KNOWN,
        TextArray.of(events, event -> event.eventId().value()),
        TextArray.of(events, event -> event.flowId().value()),
        events.stream().mapToLong(Event::seq).toArray());
  }

  /** Applies {@link ReceiveRule} to an event, after those that were added so far. */
  ReceiveOutcome decide(Event event, InboxCapacity capacity, BooleanSupplier isSeqReused) {
    var recorded = recorded(event);
    var holder = holder(event);
    var applied =
        Optional.ofNullable(projections.get(event.flowId()))
            .filter(flow -> flow.lastSeq() >= event.seq());
    var outcome =
        ReceiveRule.ofDeleted(event, holder, applied, isSeqReused)
            .orElseGet(() -> ReceiveRule.decide(event, recorded, holder, capacity));
    if (outcome instanceof ReceiveOutcome.Accepted
        && isErased(event.flowId())
        && ReceiveRule.hasPayload(event)) {
      return new ReceiveOutcome.SequenceConflict(event, event.eventId(), /* isErased= */ true);
    }
    // An applied event whose row was damaged afterwards differs from its own redelivery.
    return outcome instanceof ReceiveOutcome.IdConflict
            && EvictedTable.recognise(tx, recorded.orElseThrow(), event)
        ? new ReceiveOutcome.Duplicate(event.eventId(), event.digest(), InboxState.APPLIED)
        : outcome;
  }

  /** An old flow type may have a state of the same name. */
  private boolean isErased(FlowId id) {
    var flow = projections.get(id);
    return flow != null
        && flow.standing().equals(FlowType.ERASED)
        && ErasureTable.find(tx, id).isPresent();
  }

  /** The stored event that has the same ID. */
  Optional<InboxEntry> recorded(Event event) {
    return archived(event, entry -> entry.eventId().equals(event.eventId()))
        .or(() -> Optional.ofNullable(events.get(event.eventId())).map(row -> row.load(tx)));
  }

  /** The stored event that has the same flow and seq. */
  Optional<EventId> holder(Event event) {
    return archived(event, entry -> entry.seq() == event.seq())
        .map(InboxEntry::eventId)
        .or(() -> Optional.ofNullable(holders.get(FlowSeq.of(event))));
  }

  /** How many events of a flow are not yet applied, counted up to a number. */
  long waiting(FlowId flow, int limit) {
    if (waiting.isEmpty()) {
      waiting = SqlUnappliedEvents.waitingOfFlows(tx, flows, limit);
    }
    return waiting.getOrDefault(flow, 0L) + addedOfFlow.getOrDefault(flow, 0L);
  }

  /** Adds a row, so that a duplicate later in the same batch is recognised. */
  void add(InboxEntry entry) {
    events.put(entry.eventId(), new SqlLazyEntry(entry));
    holders.put(new FlowSeq(entry.flowId(), entry.seq()), entry.eventId());
    added.add(entry);
    addedOfFlow.merge(entry.flowId(), 1L, Long::sum);
  }

  /** The events that were accepted and are yet to be written. */
  List<InboxEntry> added() {
    return added;
  }

  /**
   * An archived event counts only in its own flow, because the built-in flow's IDs are then free.
   */
  private Optional<InboxEntry> archived(Event event, Predicate<InboxEntry> isAlike) {
    return archived.stream()
        .filter(entry -> entry.flowId().equals(event.flowId()) && isAlike.test(entry))
        .findFirst();
  }
}
