package dev.inorder.consumer.store;

import dev.inorder.storage.Database;
import java.time.Instant;
import java.util.List;

/**
 * Remembers how far a subscription had come in a source when a restore of the first database alone
 * removed it. If it is created again, it misses the events from there on.
 */
public record SqlLostSubscriptions(Database first, Database source, Instant now) {
  private static final String FINISHED =
      """
      SELECT min(position) FROM (
        SELECT position FROM subscription_feed WHERE subscription = ?1
        UNION ALL SELECT position - 1 FROM subscription_event WHERE subscription = ?1
        UNION ALL SELECT effect.position - 1 FROM subscription_miss AS miss
          JOIN effect ON effect.flow_id = miss.flow_id AND effect.seq = miss.last_seq WHERE subscription = ?1
      ) AS unfinished\
      """;

  /**
   * Takes the subscriptions that have rows but no definition for lost, unless no such restore
   * explains them.
   */
  public void record(List<Long> ids) {
    if (ids.isEmpty() || !isRecentlyRestored(first) || isRecentlyRestored(source)) {
      return;
    }
    source.writeReadCommitted(tx -> {
      for (long id : ids) {
        tx.one(FINISHED, row -> row.optionalText(1), id)
            .ifPresent(position ->
                RestoredTypeTable.addLostSubscription(tx, id, Long.parseLong(position)));
      }
      return true;
    });
  }

  private boolean isRecentlyRestored(Database database) {
    return database.read(view -> RestoredTypeTable.subscriptionLostAfter(view, now)).isPresent();
  }
}
