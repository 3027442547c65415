package dev.inorder.consumer.progress;

import static java.util.Comparator.comparing;

import dev.inorder.consumer.model.UnhandledEvent;
import dev.inorder.consumer.model.UnhandledEvent.Cause;
import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.Subscription.Condition;
import dev.inorder.consumer.subscription.queue.SqlQueuedEvents;
import dev.inorder.event.FlowId;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** Finds the flows of one source that a subscription is not handling. */
public record SqlUnhandled(Database database, InstantSource clock) {
  /** As in the alert InorderSubscriptionBehind. */
  private static final Duration BEHIND_AFTER = Duration.ofMinutes(5);

  private static final int REASON_CHARACTERS = 300;

  private static final String FIRST_EVENTS =
      """
      SELECT flow_id, seq, (SELECT at FROM effect WHERE position = first.position) AS at, error FROM (
        SELECT flow_id, seq, position, error FROM subscription_event AS own
        WHERE subscription = ?1 AND %s AND %s ORDER BY position LIMIT (SELECT ?2)
      ) AS first\
      """;

  private static final String FAILED =
      FIRST_EVENTS.formatted("retry_at IS NOT NULL", SqlQueuedEvents.IS_FIRST);
  private static final String READY = FIRST_EVENTS.formatted("ready = 1", SqlQueuedEvents.IS_FIRST);

  /** The workers' bound skips the handled rows that an old snapshot keeps. */
  private static final String READY_FOR_WORKERS =
      FIRST_EVENTS.formatted(
          "ready = 1 AND position >= (SELECT * FROM subscription_lowest(?1))",
          SqlQueuedEvents.IS_FIRST);

  /** One entry per flow, by cause and then longest waiting first. */
  public List<UnhandledEvent> list(List<Subscription> subscriptions) {
    if (subscriptions.isEmpty()) {
      return List.of();
    }
    var found =
        database.poll(view -> list(view, subscriptions, clock.instant()), all -> !all.isEmpty());
    var flows = new HashSet<FlowId>();
    return found.stream()
        .sorted(
            comparing(UnhandledEvent::cause)
                .thenComparing(UnhandledEvent::since)
                .thenComparing(UnhandledEvent::flow)
                .thenComparing(UnhandledEvent::subscription))
        .filter(each -> flows.add(each.flow()))
        .limit(UnhandledFeed.LIMIT)
        .toList();
  }

  static List<UnhandledEvent> list(Snapshot view, List<Subscription> subscriptions, Instant now) {
    view.followIndexes();
    return subscriptions.stream().flatMap(each -> list(view, each, now)).toList();
  }

  /** The failing flows of one subscription, and then those that are behind. */
  private static Stream<UnhandledEvent> list(
      Snapshot view, Subscription subscription, Instant now) {
    boolean hasBound =
        view.dialect() == Dialect.POSTGRES && subscription.definition().destination().isEmpty();
    return Stream.concat(
        list(view, subscription, FAILED, Cause.FAILING),
        list(view, subscription, hasBound ? READY_FOR_WORKERS : READY, Cause.BEHIND)
            .filter(each ->
                each.cause() != Cause.BEHIND || Elapsed.exceeds(BEHIND_AFTER, each.since(), now)));
  }

  private static Stream<UnhandledEvent> list(
      Snapshot view, Subscription subscription, String sql, Cause ifActive) {
    var cause =
        subscription
            .pause()
            .map(ignored -> Cause.PAUSED)
            .or(() -> subscription.outage().map(ignored -> Cause.DOWN))
            .orElse(ifActive);
    var condition = subscription.pause().or(subscription::outage).map(Condition::reason);
    var secrets = subscription.definition().secrets();
    Row.Reader<UnhandledEvent> reader =
        row ->
            new UnhandledEvent(
                new FlowId(row.text("flow_id")),
                row.integer("seq"),
                subscription.name(),
                cause,
                row.time("at").orElse(Instant.EPOCH),
                (condition.isPresent()
                        ? condition
                        : row.optionalText("error").map(secrets::hide).map(Failure::summary))
                    .map(SqlUnhandled::shorten));
    return view.list(sql, reader, subscription.id(), UnhandledFeed.LIMIT).stream();
  }

  private static String shorten(String text) {
    return text.codePointCount(0, text.length()) <= REASON_CHARACTERS
        ? text
        : text.substring(0, text.offsetByCodePoints(0, REASON_CHARACTERS)) + "…";
  }
}
