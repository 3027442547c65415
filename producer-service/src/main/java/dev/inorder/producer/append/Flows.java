package dev.inorder.producer.append;

import dev.inorder.event.FlowId;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Flow.Filter;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowSituation;
import java.util.List;
import java.util.Optional;

/** Advances and reads flows. Each method is one whole transaction. */
public interface Flows {

  /**
   * Decides on each in turn and, where the outcome is committed, moves the flow and appends to the
   * outbox.
   *
   * @param room how many of them may be committed
   * @return an outcome for each, in their order
   */
  List<AdvanceOutcome> advance(List<Advance> requests, int room);

  /** Advances one flow. */
  default AdvanceOutcome advance(Advance request) {
    return advance(List.of(request), 1).getFirst();
  }

  /** A flow, also one that only the consumer knows. */
  Optional<FlowReport> find(FlowId flow);

  /** A flow with the step that it waits for; also one that only the consumer knows. */
  Optional<FlowSituation> situation(FlowId flow);

  /**
   * Flows in the order of their ids.
   *
   * @param after only flows behind this one, or from the first where empty
   */
  List<FlowReport> list(Filter filter, Optional<FlowId> after, int limit);

  /** What {@link #advance(List, int)} does, for those who only write. */
  @FunctionalInterface
  interface Writer {
    List<AdvanceOutcome> advance(List<Advance> requests, int room);
  }
}
