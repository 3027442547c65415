package dev.inorder.system.simulation;

import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.InboxEntry.Filter;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Database;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** The real inbox, with something done to each outcome. */
record AlteredInbox(Database consumer, BiFunction<Event, ReceiveOutcome, ReceiveOutcome> alteration)
    implements Inbox {

  @Override
  public List<ReceiveOutcome> receive(
      List<Event> events, Map<EventId, EventContext> contexts, Provenance from) {
    return events.stream()
        .map(event ->
            alteration.apply(
                event,
                Parts.REAL.inbox(consumer).receive(List.of(event), contexts, from).getFirst()))
        .toList();
  }

  @Override
  public Optional<InboxEntry> find(EventId event) {
    return Parts.REAL.inbox(consumer).find(event);
  }

  @Override
  public List<InboxEntry> listBySeq(FlowId flow, long afterSeq, int limit) {
    return Parts.REAL.inbox(consumer).listBySeq(flow, afterSeq, limit);
  }

  @Override
  public List<InboxEntry> list(Filter filter, long after, int limit) {
    return Parts.REAL.inbox(consumer).list(filter, after, limit);
  }

  @Override
  public List<FlowId> flowsToApply(Optional<FlowId> after, int limit) {
    return Parts.REAL.inbox(consumer).flowsToApply(after, limit);
  }
}
