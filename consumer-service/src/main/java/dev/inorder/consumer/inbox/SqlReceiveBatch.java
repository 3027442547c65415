package dev.inorder.consumer.inbox;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.InboxEntry.EventContext;
import dev.inorder.consumer.model.InboxEntry.FlowSeq;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.InboxTable.SqlLazyEntry;
import dev.inorder.consumer.store.ProjectionTable;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Dialect.TextArray;
import dev.inorder.storage.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
            (SELECT 1 FROM projection WHERE flow_id = id AND last_seq >= number)
          )) FROM unnest(?2::text[], ?3::bigint[]) AS step (id, number)) > 0\
      """;

  private final Map<EventId, SqlLazyEntry> events = new HashMap<>();
  private final Map<FlowSeq, EventId> holders = new HashMap<>();
  private final List<InboxEntry> archived = new ArrayList<>();
  private final List<FlowId> flows;
  private final List<InboxEntry> added = new ArrayList<>();
  private final Map<FlowId, Long> addedOfFlow = new HashMap<>();
  private final Map<FlowId, Projection> projections = new HashMap<>();
  private Map<FlowId, Long> waiting = Map.of();

  SqlReceiveBatch(Snapshot view, List<Event> came, boolean areNew) {
    flows = came.stream().map(Event::flowId).distinct().toList();
    if (!areNew && (view.dialect() == Dialect.SQLITE || mayBeKnown(view, came))) {
      for (var entry : InboxTable.findAll(view, came.stream().map(Event::eventId).toList())) {
        events.put(entry.header().eventId(), entry);
      }
      InboxTable.findHolders(view, came).forEach(held -> holders.put(held.step(), held.event()));
      archived.addAll(SqlInboxArchive.findAlike(view, came));
      projections.putAll(ProjectionTable.findAll(view, flows));
    }
  }

  private static boolean mayBeKnown(Snapshot view, List<Event> events) {
    return view.find(
            MAY_BE_KNOWN,
            ignored -> true,
            TextArray.of(events, event -> event.eventId().value()),
            TextArray.of(events, event -> event.flowId().value()),
            events.stream().mapToLong(Event::seq).toArray())
        .isPresent();
  }

  /** What is accepted under the id of an event. */
  Optional<InboxEntry> recorded(Snapshot view, Event event) {
    return archived(event, entry -> entry.eventId().equals(event.eventId()))
        .or(() -> Optional.ofNullable(events.get(event.eventId())).map(entry -> entry.load(view)));
  }

  /** The flow of an event, if it is applied up to that seq. */
  Optional<Projection> applied(Event event) {
    return Optional.ofNullable(projections.get(event.flowId()))
        .filter(flow -> flow.lastSeq() >= event.seq());
  }

  /** Which event has the place of one in its flow. */
  Optional<EventId> holder(Event event) {
    return archived(event, entry -> entry.seq() == event.seq())
        .map(InboxEntry::eventId)
        .or(() -> Optional.ofNullable(holders.get(FlowSeq.of(event))));
  }

  /** How many events of a flow are not yet applied, counted up to a number. */
  long waiting(Snapshot view, FlowId flow, int most) {
    if (waiting.isEmpty()) {
      waiting = SqlUnappliedEvents.waitingOfFlows(view, flows, most);
    }
    return waiting.getOrDefault(flow, 0L) + addedOfFlow.getOrDefault(flow, 0L);
  }

  /** The row of an event that is accepted from now on. */
  static InboxEntry pending(Event event, EventContext context, Instant now) {
    return new InboxEntry(
        0,
        event.eventId(),
        event.flowId(),
        event.seq(),
        event.body(),
        context,
        InboxState.PENDING,
        Optional.empty(),
        Optional.of(now),
        false);
  }

  /** Has what follows see a new row. */
  void add(InboxEntry entry) {
    events.put(entry.eventId(), new SqlLazyEntry(entry));
    holders.put(new FlowSeq(entry.flowId(), entry.seq()), entry.eventId());
    added.add(entry);
    if (entry.state() != InboxState.APPLIED) {
      addedOfFlow.merge(entry.flowId(), 1L, Long::sum);
    }
  }

  /** The events that were accepted and are yet to be written. */
  List<InboxEntry> added() {
    return added;
  }

  /** What is archived counts in its own flow alone: since then another may have used the id. */
  private Optional<InboxEntry> archived(Event event, Predicate<InboxEntry> isAlike) {
    return archived.stream()
        .filter(entry -> entry.flowId().equals(event.flowId()) && isAlike.test(entry))
        .findFirst();
  }
}
