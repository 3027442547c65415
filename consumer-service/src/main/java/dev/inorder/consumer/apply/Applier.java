package dev.inorder.consumer.apply;

import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.event.FlowId;
import java.util.List;

/** Applies accepted events in the order of their seqs. */
public interface Applier {

  /**
   * Applies up to {@code most} steps of a flow, in order, in one transaction: each step moves the
   * projection, adds one effect and marks the inbox, or nothing of the whole run is kept.
   */
  ApplyRun apply(FlowId flow, int most);

  /**
   * Does the same for several flows, each named once, and may do it for all in one transaction.
   * Where it fails, some of the runs may be kept; each of them whole.
   *
   * @return a run for each of the leading flows, at least one; a byte budget may leave out the rest
   */
  default List<ApplyRun> apply(List<FlowId> flows, int most) {
    return flows.stream().map(flow -> apply(flow, most)).toList();
  }
}
