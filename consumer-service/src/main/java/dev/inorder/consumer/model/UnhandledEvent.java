package dev.inorder.consumer.model;

import dev.inorder.event.FlowId;
import dev.inorder.event.Word;
import java.time.Instant;
import java.util.Optional;

/**
 * A flow's next event for a subscription, which is applied and is not being handled.
 *
 * @param since when it was applied
 * @param reason the last error, or why the subscription is paused or down
 */
public record UnhandledEvent(
    FlowId flow,
    long seq,
    String subscription,
    Cause cause,
    Instant since,
    Optional<String> reason) {

  /** Why it is not handled. If not all flows can be reported, the earlier causes are. */
  public enum Cause implements Word {
    FAILING,
    DOWN,
    PAUSED,
    /** It has not failed, but has waited too long: no worker runs, or a handler hangs. */
    BEHIND
  }
}
