package dev.inorder.consumer.apply;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection.ApplyRun;
import dev.inorder.consumer.model.Projection.StepOutcome;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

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

  /** What happened while applying; the service turns it into log lines and metrics. */
  sealed interface ApplyEvent {

    /**
     * Flows were looked at by one transaction, which is on disk.
     *
     * @param since when it began
     * @param runs what it came to for each flow
     * @param applied the events that it applied
     * @param stalls the flows that have stalled
     * @param startedAtBase how many flows began with a base in place of their first events
     */
    record Round(
        Instant since,
        List<ApplyRun> runs,
        List<InboxEntry> applied,
        List<Stalled> stalls,
        int startedAtBase)
        implements ApplyEvent {}

    /**
     * A flow has stalled. This is reported once per stall.
     *
     * @param trace where the advance of a blocked event stands in a trace, if that is known
     */
    record Stalled(FlowId flow, StepOutcome.Stalled step, Optional<TraceParent> trace) {}

    /** A flow's turn failed and left nothing behind; it comes again. */
    record TurnFailed(FlowId flow, Throwable cause) implements ApplyEvent {}

    /** The loop itself failed and goes on. */
    record LoopFailed(Throwable cause) implements ApplyEvent {}
  }
}
