package dev.inorder.consumer.store;

import dev.inorder.storage.Database;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers how far a subscription had come in a source when a restore of the first database alone
 * removed it. If it is created again, it misses the events from there on.
 */
public record SqlLostSubscriptions(Database first, Database source, Instant now) {
  private static final Logger LOG = LoggerFactory.getLogger(SqlLostSubscriptions.class);

  private static final String FINISHED =
      """
      SELECT min(position) FROM (
        SELECT position FROM subscription_feed WHERE subscription = ?1
        UNION ALL SELECT position - 1 FROM subscription_event WHERE subscription = ?1
        UNION ALL SELECT effect.position - 1 FROM subscription_miss AS miss
          JOIN effect ON effect.flow_id = miss.flow_id AND effect.seq = miss.last_seq WHERE subscription = ?1
      ) AS unfinished\
      """;

  private static final String IS_KNOWN =
      "SELECT 1 FROM subscription WHERE id = ?1 UNION ALL SELECT 1 FROM deleted_subscription WHERE id = ?1";
  private static final String HAS_NAME = "SELECT 1 FROM subscription WHERE name = ?";
  private static final String NAME =
      "SELECT subscription_name FROM subscription_feed WHERE subscription = ? AND subscription_name IS NOT NULL";

  /** Records those that are neither defined nor deleted, among subscriptions that have rows. */
  public void record(List<Long> ids) {
    for (long id : ids) {
      if (first.read(view -> view.exists(IS_KNOWN, id))) {
        continue;
      }
      var stored = source.read(view -> view.find(NAME, row -> row.text(1), id));
      var name = stored.filter(text -> !text.isEmpty());
      // A queue whose name is null is from before the upgrade, when a deletion left no record.
      if ((stored.isPresent() || isFirstRestored(id)) && record(id, name.filter(this::isAwaited))) {
        LOG.warn(
            "the first database has lost {}, so a source that has its queue counts as restored; create it again to see what it has missed",
            name.map("subscription "::concat).orElse("a subscription"));
      }
    }
  }

  private boolean record(long id, Optional<String> name) {
    return source.writeReadCommitted(tx ->
        tx.one(FINISHED, row -> row.optionalText(1), id)
            .map(position ->
                RestoredTypeTable.addLostSubscription(tx, id, name, Long.parseLong(position)))
            .orElse(false));
  }

  /** A name that is defined was in the backup, or has already returned. */
  private boolean isAwaited(String name) {
    return !first.read(view -> view.exists(HAS_NAME, name));
  }

  private boolean isFirstRestored(long id) {
    return first.read(view -> RestoredTypeTable.subscriptionLostAfter(view, id, now)).isPresent();
  }
}
