package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.storage.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The stored events that some kinds match in one source.
 *
 * @param identity that of the source's database
 * @param count at most {@link Backlog#COUNTED_UP_TO}
 * @param oldest when the first of them was applied, if there is one; the epoch if that is unknown
 * @param after the effect position after which they, and all later ones, begin
 */
public record StoredEvents(String identity, long count, Optional<Instant> oldest, long after) {
  /** The rule of {@link KindPatterns}, for the exact kinds and the prefixes in two parameters. */
  private static final String MATCHES =
      """
      (kind IN (?%d) OR (kind NOT LIKE '%%@%%' AND EXISTS (
        SELECT 1 FROM json_each(?%d) AS prefix WHERE substr(kind, 1, length(prefix.value)) = prefix.value)))\
      """;

  private static final String IS_WANTED =
      MATCHES.formatted(1, 2) + " AND " + SubscriptionFeedTable.IS_HANDED_ON;

  private static final String COUNT =
      """
      SELECT count(*), min(coalesce(at, 0)), coalesce(min(position) - 1, (SELECT max(position) FROM effect), 0)
      FROM (SELECT position, at FROM effect WHERE %s AND NOT %s ORDER BY position LIMIT (SELECT ?5)) AS matching\
      """
          .formatted(IS_WANTED, MATCHES.formatted(3, 4));

  private static final String HANDLED =
      """
      SELECT 1 FROM effect WHERE position > ?3 AND %s AND seq <= (
        SELECT seq FROM subscription_cursor WHERE subscription = ?4 AND flow_id = effect.flow_id ORDER BY seq DESC LIMIT 1
      ) ORDER BY position LIMIT 1\
      """
          .formatted(IS_WANTED);

  /**
   * Finds the events of some kinds, without those of the kinds that a subscription has ever had.
   */
  static StoredEvents find(
      Snapshot view, String identity, List<String> kinds, Optional<Subscription> old) {
    List<String> had = new ArrayList<>();
    old.ifPresent(own -> {
      had.addAll(own.definition().kinds());
      had.addAll(KindHistoryTable.find(view, own.id()).ever());
    });
    return view.one(
        COUNT,
        row -> new StoredEvents(identity, row.integer(1), row.time(2), row.integer(3)),
        kinds,
        prefixes(kinds),
        had,
        prefixes(had),
        Backlog.COUNTED_UP_TO);
  }

  /** Whether a subscription has handled any of these events, which are of the given kinds. */
  boolean areHandledBy(Snapshot view, Subscription other, List<String> kinds) {
    var shared = KindPatterns.intersection(kinds, KindHistoryTable.find(view, other.id()).ever());
    long start = Math.max(after, other.starts().getOrDefault(identity, 0L));
    return count > 0
        && !shared.isEmpty()
        && view.exists(HANDLED, shared, prefixes(shared), start, other.id());
  }

  private static List<String> prefixes(List<String> kinds) {
    return kinds.stream()
        .filter(kind -> kind.endsWith("*"))
        .map(kind -> kind.substring(0, kind.length() - 1))
        .toList();
  }
}
