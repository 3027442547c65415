package dev.inorder.consumer.store;

import dev.inorder.storage.Database;
import java.time.Instant;
import java.util.List;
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

  private static final String DEFINED = "SELECT id FROM subscription";
  private static final String IS_DELETED = "SELECT 1 FROM deleted_subscription WHERE id = ?";
  private static final String HAS_RUN_SINCE_UPGRADE =
      "SELECT 1 FROM subscription_feed WHERE subscription = ? AND kinds IS NOT NULL";

  /** Records those that are neither defined nor deleted, among subscriptions that have rows. */
  public void record(List<Long> ids) {
    var defined = first.read(view -> view.list(DEFINED, row -> row.integer(1)));
    for (long id : ids) {
      if (!defined.contains(id) && isLost(id) && record(id)) {
        LOG.warn(
            "the first database has lost a subscription, so a source that has its queue counts as restored; create it again to see what it has missed");
      }
    }
  }

  private boolean record(long id) {
    return source.writeReadCommitted(tx ->
        tx.one(FINISHED, row -> row.optionalText(1), id)
            .map(
                position -> RestoredTypeTable.addLostSubscription(tx, id, Long.parseLong(position)))
            .orElse(false));
  }

  /**
   * A deletion before the upgrade left no record, so such an old queue counts only after a known
   * restore.
   */
  private boolean isLost(long id) {
    return !first.read(view -> view.exists(IS_DELETED, id))
        && (source.read(view -> view.exists(HAS_RUN_SINCE_UPGRADE, id))
            || first.read(view -> RestoredTypeTable.subscriptionLostAfter(view, now)).isPresent());
  }
}
