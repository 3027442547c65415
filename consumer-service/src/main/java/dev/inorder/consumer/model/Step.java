package dev.inorder.consumer.model;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;

/** A place in a flow. */
public record Step(FlowId flow, long seq) {
  public static Step of(Event event) {
    return new Step(event.flowId(), event.seq());
  }
}
