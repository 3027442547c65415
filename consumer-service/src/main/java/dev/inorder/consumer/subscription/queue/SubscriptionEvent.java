package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Subscription;
import java.util.List;
import java.util.Optional;

/** What happens in the background, for logs and metrics. */
public sealed interface SubscriptionEvent {
  /** These subscriptions exist now. */
  record Loaded(List<Subscription> subscriptions) implements SubscriptionEvent {}

  /** An attempt to send an event has ended. */
  record Sent(Definition definition, Attempt attempt) implements SubscriptionEvent {}

  /** The consumer has paused a subscription by itself. */
  record Paused(String name, String reason) implements SubscriptionEvent {}

  /** An endpoint is down for this reason, or is up again. */
  record OutageChanged(String name, Optional<String> reason) implements SubscriptionEvent {}

  /** A step of background work failed and is retried. */
  record LoopFailed(Throwable cause) implements SubscriptionEvent {}
}
