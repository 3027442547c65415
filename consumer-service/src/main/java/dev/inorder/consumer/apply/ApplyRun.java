package dev.inorder.consumer.apply;

import dev.inorder.event.ApplyWord;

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
}
