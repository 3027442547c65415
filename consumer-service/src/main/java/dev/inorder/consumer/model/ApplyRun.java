package dev.inorder.consumer.model;

import dev.inorder.event.ApplyWord;
import dev.inorder.event.FlowId;
import java.util.List;

/**
 * What a run over one flow came to.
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

  /** It had done as many steps as it may. */
  public record Limit() implements Stop {}

  /** A flow that a run over all left short of idle. */
  public record Unfinished(FlowId flow, ApplyRun run) {}

  /**
   * What a run over all flows came to.
   *
   * @param stopped limit where the steps ran out; else blocked or gap where any flow is, in that
   *     order; else idle
   * @param unfinished the first {@value RunOverAll#MOST_UNFINISHED} flows that are not idle
   */
  public record RunOverAll(int applied, ApplyWord stopped, List<Unfinished> unfinished) {
    public static final int MOST_UNFINISHED = 500;
  }
}
