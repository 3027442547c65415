package dev.inorder.consumer.subscription;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import java.util.Optional;

/**
 * The next event of a flow, for a webhook.
 *
 * @param event empty if its stored body is damaged
 * @param state the flow's state after the event
 * @param previousSeq the last event of the flow that the subscription has handled, or 0
 * @param attempts how many have failed
 */
public record QueuedEvent(
    FlowId flow,
    long seq,
    Optional<Event> event,
    String state,
    long previousSeq,
    int attempts,
    Optional<TraceParent> trace) {

  public int bytes() {
    return event.map(Event::bytes).orElse(0);
  }
}
