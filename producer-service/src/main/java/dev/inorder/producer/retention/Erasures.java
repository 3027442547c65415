package dev.inorder.producer.retention;

import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.producer.append.AdvanceOutcome;
import java.util.List;

/** Erases flows. Each method is one whole transaction. */
public interface Erasures {
  /** Appends a flow's erasure, unless it has one or the request is a dry run. */
  Outcome erase(FlowId flow, Intervention request);

  /** The result of a request, in the order of the checks. */
  sealed interface Outcome {}

  record NotFound() implements Outcome {}

  record BuiltIn() implements Outcome {}

  record Restored() implements Outcome {}

  /**
   * The flow has its erasure at a seq, or would have without the dry run.
   *
   * @param events those before it that are still stored, with the bytes of their bodies
   * @param appended what this request committed
   */
  record Ordered(long seq, long events, long bytes, List<AdvanceOutcome> appended)
      implements Outcome {}
}
