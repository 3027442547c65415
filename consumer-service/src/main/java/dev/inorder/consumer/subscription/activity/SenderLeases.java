package dev.inorder.consumer.subscription.activity;

import dev.inorder.consumer.subscription.definition.Subscription;
import java.time.Duration;
import java.util.List;

/** Decides which of the consumers on a database sends a subscription's events. */
public interface SenderLeases {
  /** How long another consumer waits before it takes over from a dead one. */
  Duration LEASE = Duration.ofSeconds(5);

  /**
   * Takes or renews the right to send for {@link #LEASE}, unless another consumer has it.
   *
   * @param subscription as the sender knows it, so that its pause counts as seen
   * @param inFlight the flows whose attempts the sender has yet to record
   */
  boolean take(Subscription subscription, int inFlight);

  void release(Subscription subscription);

  /** What the senders of a paused subscription may still be doing. */
  List<Activity> activity(Subscription paused);
}
