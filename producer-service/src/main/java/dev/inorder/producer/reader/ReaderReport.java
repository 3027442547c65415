package dev.inorder.producer.reader;

import dev.inorder.event.Digest;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.BehindFlow;
import java.util.List;

/**
 * What a reader says of itself with each fetch, all from the snapshot in which it read its cursor.
 *
 * @param isComplete whether it has applied everything up to its cursor in all other flows
 */
public record ReaderReport(
    List<BehindFlow> behind, boolean isComplete, long stalledFlows, List<Decision> decisions) {
  /** An operator's {@code void} or {@code acknowledge} at the reader. */
  public record Decision(String act, FlowId flow, long seq, Digest digest, Signature by) {}
}
