package dev.inorder.test;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.event.Event;
import dev.inorder.types.FlowType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An event in the outbox.
 *
 * @param state the flow's state after it
 * @param hasTimedOut whether that state's timeout has fired since the flow entered it
 */
record StoredEvent(
    Event event,
    FlowType type,
    String state,
    boolean hasTimedOut,
    @Nullable String traceparent,
    Instant at) {

  String flowId() {
    return event.flowId().value();
  }

  String eventId() {
    return event.eventId().value();
  }

  ReceivedEvent received(String source, int attempt) {
    return new ReceivedEvent(
        source,
        flowId(),
        event.seq(),
        eventId(),
        event.kind().value(),
        event.schema(),
        event.data().text(),
        at,
        traceparent,
        attempt);
  }
}
