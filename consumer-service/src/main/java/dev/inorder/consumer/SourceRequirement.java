package dev.inorder.consumer;

import dev.inorder.consumer.registry.SourceRegistry;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.event.SourceId;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Route;
import java.util.Optional;

/** Keeps a node without a source from having subscriptions that wait forever at lag 0. */
record SourceRequirement(
    ConsumerSettings settings, SourceRegistry<SourcePipeline> pipelines, SubscriptionStore store) {
  private static final String RECORD =
      "UPDATE own_name SET lacks_source = ? WHERE lacks_source <> ?";

  /** Tells the trigger {@code subscription_needs_source}, which refuses workers in SQL. */
  void record(ConsumerService.Hosting hosting) {
    if (pipelines.first().isShared()) {
      // An application declares its handlers before its node could withdraw an earlier record.
      int lacks = hosting.equals(ConsumerService.Hosting.ALONE) && advice().isPresent() ? 1 : 0;
      pipelines.first().database().writeReadCommitted(tx -> tx.change(RECORD, lacks, lacks));
    }
  }

  /** Refuses to define a subscription over HTTP. */
  Route protect(Route route) {
    if (!route.method().equals("PUT") || !route.path().equals("/subscriptions/{name}")) {
      return route;
    }
    return route.onlyAfter(_ ->
        advice()
            .ifPresent(advice -> {
              throw new RequestRejected(
                  ProblemCode.INVALID_REQUEST.problem(
                      "the subscription would get nothing: " + advice));
            }));
  }

  /** Why the node is not ready, if subscriptions were stored before it started. */
  Optional<String> fault() {
    try {
      return advice()
          .flatMap(advice ->
              store.list().stream()
                  .filter(each -> each.pause().isEmpty())
                  .map(Subscription::name)
                  .findFirst()
                  .map(name ->
                      "subscription %s gets nothing: %s, or delete the subscription"
                          .formatted(name, advice)));
    } catch (StorageUnavailable e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private Optional<String> advice() {
    return settings.missingSource().filter(_ -> !hasRelayedSource());
  }

  /** Whether a relay has delivered here, or a source was added for one. */
  private boolean hasRelayedSource() {
    return !pipelines.first().isUnused()
        || pipelines.listed().stream()
            .anyMatch(each -> each.key().flatMap(SourceId::parse).isPresent());
  }
}
