package dev.inorder.consumer.model;

import dev.inorder.event.Event;
import dev.inorder.event.FlowId;

/** A place in a flow. */
public record FlowSeq(FlowId flow, long seq) {
  public static FlowSeq of(Event event) {
    return new FlowSeq(event.flowId(), event.seq());
  }
}
