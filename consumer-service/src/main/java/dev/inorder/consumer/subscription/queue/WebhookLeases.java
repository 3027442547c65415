package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Subscription;
import java.time.Duration;

/** Decides which of the consumers on a database sends a subscription's webhooks. */
public interface WebhookLeases {
  /** How long another consumer waits before it takes over a dead one's webhooks. */
  Duration LEASE = Duration.ofSeconds(5);

  /** For a consumer that has its database to itself. */
  WebhookLeases UNCONTESTED = ignored -> true;

  /** Takes or renews the right to send for {@link #LEASE}, unless another consumer has it. */
  boolean take(Subscription subscription);

  default void release(Subscription subscription) {}
}
