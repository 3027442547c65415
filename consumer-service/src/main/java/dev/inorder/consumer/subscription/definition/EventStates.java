package dev.inorder.consumer.subscription.definition;

import dev.inorder.event.Word;

/** Consecutive applied events of a flow that have the same state in one subscription. */
public record EventStates(long firstSeq, long lastSeq, State state) {
  /** Of two states that an event has a record of, the earlier one here counts. */
  public enum State implements Word {
    FAILING,
    WAITING,
    MISSED,
    SKIPPED,
    /** It was missed, and an operator has acknowledged that. */
    ACKNOWLEDGED,
    VOIDED,
    /** The subscription's kinds or its start left it out when it was applied. */
    UNWANTED,
    HANDLED,
    /** It was handled, unwanted or voided, and is deleted or too old to tell which. */
    PASSED,
    /** It is too old to be examined, and some of those events are not passed. */
    UNKNOWN
  }

  public boolean has(long seq) {
    return firstSeq <= seq && seq <= lastSeq;
  }
}
