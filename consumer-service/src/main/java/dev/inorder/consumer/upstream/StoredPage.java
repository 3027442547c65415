package dev.inorder.consumer.upstream;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.FlowEnd;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What became of a page's events, and the flows that are parked for a new reason.
 *
 * @param applied present if the page took the fast path, which applies all of its events
 */
public record StoredPage(
    List<ReceiveOutcome> outcomes,
    Map<EventId, EventContext> contexts,
    Set<Event> voided,
    List<ParkedFlow> parked,
    Map<FlowId, FlowEnd> ends,
    Optional<Applied> applied) {
  /** What was applied and queued together with a page. */
  public record Applied(ApplyEvent.Round round, List<QueueStore.CaughtUp> caughtUp) {}
}
