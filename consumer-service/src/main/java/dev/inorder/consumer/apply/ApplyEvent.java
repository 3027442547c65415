package dev.inorder.consumer.apply;

import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What happened while applying; the service turns it into log lines and metrics. */
public sealed interface ApplyEvent {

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
