package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import java.util.Map;

/**
 * A flow's erasure, as one database knows it.
 *
 * @param seq that of the erasure event
 * @param isDone whether this database no longer has the earlier events
 */
public record Erasure(long seq, boolean isDone) {
  /**
   * Whether an event is erased. A handler's error may quote its payload, and must then not be
   * stored.
   */
  public static boolean covers(Map<FlowId, Erasure> erasures, FlowId flow, long seq) {
    var erasure = erasures.get(flow);
    return erasure != null && seq < erasure.seq;
  }
}
