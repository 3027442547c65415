package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the stored events that new kinds match, and who has handled them. */
@SuppressWarnings("InlineFormatString") // SQL is kept in named constants.
final class SqlStoredEvents {
  /** The rule of {@link KindPatterns}, for the exact kinds and the prefixes in two parameters. */
  private static final Sql MATCHES =
      new Sql(
          """
          (kind IN (?%d) OR (kind NOT LIKE '%%@%%' AND EXISTS (
            SELECT 1 FROM json_each(?%d) AS prefix WHERE substr(kind, 1, length(prefix.value)) = prefix.value)))\
          """,
          "(kind IN (?%d) OR (kind ^@ ANY (ARRAY(SELECT value FROM json_each(?%d))) AND kind NOT LIKE '%%@%%'))");

  private static final String COUNT =
      """
      SELECT count(*), min(coalesce(at, 0)), coalesce(min(position) - 1, (SELECT max(position) FROM effect), 0)
      FROM (SELECT position, at FROM effect WHERE %s AND NOT %s ORDER BY position LIMIT (SELECT ?5)) AS matching\
      """;

  private static final String HANDLED =
      """
      SELECT 1 FROM effect WHERE position > ?3 AND %s AND seq <= (
        SELECT seq FROM subscription_cursor WHERE subscription = ?4 AND flow_id = effect.flow_id ORDER BY seq DESC LIMIT 1
      ) ORDER BY position LIMIT 1\
      """;

  private SqlStoredEvents() {}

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
        COUNT.formatted(isWanted(view), MATCHES.in(view).formatted(3, 4)),
        row -> new StoredEvents(identity, row.integer(1), row.time(2), row.integer(3)),
        kinds,
        prefixes(kinds),
        had,
        prefixes(had),
        StoredEvents.COUNTED_UP_TO);
  }

  /** Whether a subscription has handled any of some events, which are of the given kinds. */
  static boolean areHandled(
      Snapshot view, StoredEvents events, Subscription other, List<String> kinds) {
    var shared = KindPatterns.intersection(kinds, KindHistoryTable.find(view, other.id()).ever());
    long start = Math.max(events.after(), other.starts().getOrDefault(events.identity(), 0L));
    return events.count() > 0
        && !shared.isEmpty()
        && view.exists(
            HANDLED.formatted(isWanted(view)), shared, prefixes(shared), start, other.id());
  }

  private static String isWanted(Snapshot view) {
    return MATCHES.in(view).formatted(1, 2) + " AND " + SubscriptionFeedTable.IS_HANDED_ON;
  }

  private static List<String> prefixes(List<String> kinds) {
    return kinds.stream()
        .filter(kind -> kind.endsWith("*"))
        .map(kind -> kind.substring(0, kind.length() - 1))
        .toList();
  }
}
