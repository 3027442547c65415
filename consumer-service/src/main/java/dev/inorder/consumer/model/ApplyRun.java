package dev.inorder.consumer.model;

import dev.inorder.event.ApplyWord;
import dev.inorder.event.FlowId;
import java.util.List;

/**
 * The result of applying one flow's events.
 *
 * @param applied how many steps it did
 * @param stopped why it ended; {@link Stop#word()} is the protocol's word
 */
public record ApplyRun(int applied, Stop stopped) {

  /** Why a run ended. */
  public sealed interface Stop
      permits StepOutcome.Stalled, StepOutcome.Erasing, StepOutcome.Idle, Limit {
    default ApplyWord word() {
      return switch (this) {
        case StepOutcome.Blocked ignored -> ApplyWord.BLOCKED;
        case StepOutcome.Gap ignored -> ApplyWord.GAP;
        case StepOutcome.Erasing ignored -> ApplyWord.IDLE;
        case StepOutcome.Idle ignored -> ApplyWord.IDLE;
        case Limit ignored -> ApplyWord.LIMIT;
      };
    }
  }

  /** The run has reached its limit of events. */
  public record Limit() implements Stop {}

  /** A flow that a run over all left short of idle. */
  public record Unfinished(FlowId flow, ApplyRun run) {}

  /**
   * The result of applying the events of all flows.
   *
   * @param stopped limit where the steps ran out; else blocked or gap where any flow is, in that
   *     order; else idle
   * @param unfinished the first {@value RunOverAll#MOST_UNFINISHED} flows that are not idle
   */
  public record RunOverAll(int applied, ApplyWord stopped, List<Unfinished> unfinished) {
    public static final int MOST_UNFINISHED = 500;
  }
}
