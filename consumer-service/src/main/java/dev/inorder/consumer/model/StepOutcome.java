package dev.inorder.consumer.model;

import dev.inorder.event.EventId;
import dev.inorder.event.Word;

/** What the next step of a flow comes to (protocol.md, Consumer). */
public sealed interface StepOutcome {

  /** It is done: where it led, and the effect that it has. */
  record Applied(Projection moved, Effect effect) implements StepOutcome {}

  /** It cannot be done, and holds up all that is beyond it. */
  sealed interface Stalled extends StepOutcome, ApplyRun.Stop {}

  /** It is here and cannot be applied. */
  record Blocked(EventId eventId, long seq, Word reason) implements Stalled {}

  /** It is not here, and something beyond it is. */
  record Gap(long waitingFor) implements Stalled {}

  /** It is an erasure, which waits until the earlier events are handled and deleted. */
  record Erasing() implements StepOutcome, ApplyRun.Stop {}

  /** Nothing beyond the last step is here. */
  record Idle() implements StepOutcome, ApplyRun.Stop {}
}
