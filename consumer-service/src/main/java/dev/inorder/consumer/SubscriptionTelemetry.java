package dev.inorder.consumer;

import static java.util.stream.Collectors.toSet;

import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.Attempt;
import dev.inorder.consumer.subscription.queue.SubscriptionEvent;
import dev.inorder.consumer.subscription.topic.TopicStatus;
import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.kit.service.Elapsed;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;

/** Turns what subscriptions do into log lines and metrics. */
final class SubscriptionTelemetry {
  private static final String LABEL = "subscription";
  private static final String REQUESTS = "inorder.webhook.requests";
  private static final String RECORDS = "inorder.kafka.records";
  private static final int WARNINGS_PER_MINUTE = 20;

  private final Logger log;
  private final MeterRegistry registry;
  private final InstantSource clock;
  private final Subscriptions subscriptions;
  private final Set<String> shown = new HashSet<>();
  private final Map<String, Set<String>> errors = new HashMap<>();
  private Instant errorsSince = Instant.EPOCH;

  SubscriptionTelemetry(KitTelemetry kit, InstantSource clock, Subscriptions subscriptions) {
    this.log = kit.log();
    this.registry = kit.registry();
    this.clock = clock;
    this.subscriptions = subscriptions;
  }

  private record BacklogSample(Subscription subscription, Backlog backlog, int changedTopics) {}

  void on(SubscriptionEvent event) {
    switch (event) {
      case SubscriptionEvent.Loaded(var all) -> show(all);
      case SubscriptionEvent.Sent(var definition, var attempt) -> sent(definition, attempt);
      case SubscriptionEvent.Paused(var name, var reason) ->
          log.warn("paused subscription {}: {}", name, reason);
      case SubscriptionEvent.OutageChanged(var name, var reason) ->
          reason.ifPresentOrElse(
              why ->
                  log.warn(
                      "the endpoint of subscription {} is down and is being probed: {}", name, why),
              () -> log.info("the endpoint of subscription {} is no longer considered down", name));
      case SubscriptionEvent.LoopFailed(var cause) ->
          log.error("background work for subscriptions failed; will retry", cause);
    }
  }

  void topicChanged(String name, TopicStatus status) {
    log.warn("subscription {}: {}", name, status.hold());
  }

  private void sent(Definition definition, Attempt attempt) {
    var name = definition.name();
    boolean isKafka = definition.kafka().isPresent();
    var result = attempt instanceof Attempt.Handled ? "handled" : "failed";
    var tags = Tags.of(LABEL, name, "result", result);
    var counter = isKafka ? registry.counter(RECORDS, tags) : registry.counter(REQUESTS, tags);
    counter.increment();
    var event = attempt.event();
    if (attempt instanceof Attempt.Failed(var ignored, var error, var at, var retryAt)) {
      boolean warns = isKafka ? isNewError(name, error) : event.attempts() == 0;
      LogMembers.of(warns ? log.atWarn() : log.atDebug(), event.flow().value())
          .log(
              "subscription {} failed at seq {} of flow {}{}; will retry: {}",
              name,
              event.seq(),
              event.flow(),
              event.sourceName().map(" from "::concat).orElse(""),
              error);
    }
  }

  /** One cause at Kafka fails many flows, so each is a warning only once a minute. */
  private synchronized boolean isNewError(String name, String error) {
    if (Elapsed.exceeds(Duration.ofMinutes(1), errorsSince, clock.instant())) {
      errors.clear();
      errorsSince = clock.instant();
    }
    var known = errors.computeIfAbsent(name, ignored -> new HashSet<>());
    return known.size() < WARNINGS_PER_MINUTE && known.add(error);
  }

  private void show(List<Subscription> all) {
    var names = all.stream().map(Subscription::name).collect(toSet());
    if (shown.retainAll(names)) {
      Gauges.retain(registry, LABEL, names);
    }
    names.stream().filter(shown::add).forEach(this::show);
  }

  private void show(String name) {
    var tags = Tags.of(LABEL, name);
    new Gauges<>(registry, () -> read(name))
        .show(
            "inorder.subscription.lag",
            "Applied events not yet handled",
            tags,
            now -> now.backlog.lag())
        .show(
            "inorder.events.missed",
            "Events that the subscription did not get, until they are replayed or acknowledged",
            tags,
            now -> now.backlog.missed())
        .show(
            "inorder.subscription.oldest.seconds",
            "Time since the oldest unhandled event was applied",
            tags,
            now -> Gauges.secondsWaiting(clock, now.backlog.oldest()))
        .show(
            "inorder.subscription.failing.flows",
            "Flows whose next event has failed",
            tags,
            now -> now.backlog.failingFlows())
        .show(
            "inorder.subscription.attempts",
            "The most attempts of any failing flow",
            tags,
            now -> now.backlog.maxAttempts())
        .show(
            "inorder.subscription.paused",
            "1 if the subscription is paused",
            tags,
            now -> now.subscription.pause().isPresent() ? 1 : 0)
        .show(
            "inorder.subscription.down",
            "1 if the webhook endpoint or Kafka is down",
            tags,
            now -> now.subscription.outage().isPresent() ? 1 : 0)
        .show(
            "inorder.subscription.changed.topics",
            "Kafka topics that are not as remembered, and whose events are held",
            tags,
            now -> now.changedTopics);
  }

  private BacklogSample read(String name) {
    var subscription = subscriptions.find(name).orElseThrow();
    return new BacklogSample(
        subscription,
        subscriptions.backlog(subscription),
        subscriptions.topics().held(subscription).size());
  }
}
