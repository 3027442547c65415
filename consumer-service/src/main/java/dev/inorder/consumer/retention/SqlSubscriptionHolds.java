package dev.inorder.consumer.retention;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.toMap;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.Hold;
import dev.inorder.flowtypes.retention.StoredStep;
import dev.inorder.storage.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * Says which applied events a subscription has yet to handle.
 *
 * @param identity that of the source's database
 */
public record SqlSubscriptionHolds(List<Subscription> subscriptions, String identity) {
  /** A replay, or a search for missed events, may come to any event. */
  private static final String FEEDS =
      "SELECT subscription, CASE has_work WHEN 1 THEN 0 ELSE position END FROM subscription_feed";

  /** A missed event is kept for its replay, unless its flow is being erased. */
  private static final String QUEUED =
      """
      SELECT * FROM (
        SELECT flow.value, feed.subscription, (
          SELECT seq FROM subscription_event WHERE subscription = feed.subscription AND flow_id = flow.value ORDER BY seq LIMIT 1
        ) AS seq FROM subscription_feed AS feed, json_each(?1) AS flow
        UNION ALL SELECT flow.value, feed.subscription, (
          SELECT last_seq FROM subscription_miss WHERE subscription = feed.subscription AND flow_id = flow.value
            AND cause IN ('kind_absent', 'stray_response') AND (SELECT seq FROM erasure WHERE flow_id = flow.value) IS NULL ORDER BY last_seq LIMIT 1
        ) FROM subscription_feed AS feed, json_each(?1) AS flow
      ) AS queued WHERE seq IS NOT NULL\
      """;

  private record Queued(String flow, long subscription, long seq) {}

  /**
   * The feeds are read before the queues, because an event moves from one to the other. A feed
   * without a listed subscription holds too, since that may be new.
   */
  Function<StoredStep, Optional<Hold>> of(Snapshot view, List<FlowId> flows) {
    Map<Long, Long> positions = new HashMap<>();
    Map<Long, String> names = new HashMap<>();
    for (var each : subscriptions) {
      positions.put(each.id(), each.starts().getOrDefault(identity, 0L));
      names.put(each.id(), each.name());
    }
    positions.putAll(view.map(FEEDS, row -> row.integer(1), row -> row.integer(2)));
    var slowest = positions.entrySet().stream().min(Map.Entry.comparingByValue());
    Map<String, Queued> first =
        slowest.isEmpty()
            ? Map.of()
            : view
                .list(
                    QUEUED,
                    row -> new Queued(row.text(1), row.integer(2), row.integer(3)),
                    flows.stream().map(FlowId::value).toList())
                .stream()
                .collect(
                    toMap(
                        Queued::flow,
                        each -> each,
                        BinaryOperator.minBy(comparingLong(Queued::seq))));
    return step ->
        Optional.ofNullable(first.get(step.flow().value()))
            .filter(queued -> queued.seq <= step.seq())
            .map(Queued::subscription)
            .or(() ->
                slowest.filter(feed -> feed.getValue() < step.position()).map(Map.Entry::getKey))
            .map(id -> new Hold(Hold.By.SUBSCRIPTION, names.getOrDefault(id, "")));
  }
}
