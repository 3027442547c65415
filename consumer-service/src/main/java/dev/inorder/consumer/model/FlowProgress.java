package dev.inorder.consumer.model;

import dev.inorder.event.Base;
import dev.inorder.event.FlowId;
import dev.inorder.event.Progress;
import dev.inorder.flowtypes.retention.DeletionStore.Erasure;
import java.time.Instant;
import java.util.Optional;

/**
 * A flow as far as it is applied, and what its next step waits for.
 *
 * @param next what the next step would come to if it were tried now; a block only where it was
 *     tried and found
 * @param since when the flow was first found to stand still so, where it does and was looked at
 * @param data the merged payloads, if the flow's type merges them
 */
public record FlowProgress(
    Projection projection,
    Next next,
    Optional<Instant> since,
    Optional<Merged> data,
    Optional<Base> base,
    Optional<Erasure> erasure) {
  /** A flow of which nothing is deleted. */
  public FlowProgress(
      Projection projection, Next next, Optional<Instant> since, Optional<Merged> data) {
    this(projection, next, since, data, Optional.empty(), Optional.empty());
  }

  /** The merged payloads as JSON; empty once they have exceeded the size limit. */
  public record Merged(Optional<String> json) {}

  /** The merged JSON, or an empty text where there is none. */
  public String dataText() {
    return data.flatMap(Merged::json).orElse("");
  }

  /** How the next step stands. */
  public sealed interface Next {
    default Progress progress() {
      return switch (this) {
        case Idle ignored -> Progress.IDLE;
        case Ready ignored -> Progress.READY;
        case Gap ignored -> Progress.GAP;
        case Blocked ignored -> Progress.BLOCKED;
      };
    }

    /** Nothing beyond the last step is here. */
    record Idle() implements Next {}

    /** It is here, and only waits for its turn. */
    record Ready() implements Next {}

    /** It is not here, and something beyond it is. */
    record Gap(long waitingFor) implements Next {}

    /**
     * It is here, was tried, and cannot be applied.
     *
     * @param violation how a typed payload violates the schema, if that is the reason
     */
    record Blocked(StepOutcome.Blocked step, Optional<String> violation) implements Next {}
  }

  /**
   * A flow that cannot go on.
   *
   * @param position its place in the order in which flows have stalled
   * @param step what the flow's next step comes to
   * @param since when it was first found to come to that
   */
  public record Stall(long position, FlowId flowId, StepOutcome.Stalled step, Instant since) {}
}
