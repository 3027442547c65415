package dev.inorder.consumer.model;

import dev.inorder.event.Event;
import dev.inorder.event.History;

/** A flow's last seq in the inbox that has no gap before it, and the history hash up to there. */
public record FlowEnd(long seq, History history) {
  public FlowEnd then(Event event) {
    return new FlowEnd(event.seq(), history.then(event));
  }
}
