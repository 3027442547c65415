package dev.inorder.consumer.subscription.definition;

import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.consumer.store.OperatorActionTable;
import dev.inorder.event.Signature;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.Optional;

/** Pauses and resumes subscriptions, and records each change as an action. */
record SqlPauses(InstantSource clock) {
  /** Any other pause replaces those by status 410 and by a removal, which end by themselves. */
  private static final String PAUSE =
      """
      UPDATE subscription SET paused_at = CASE WHEN ?2 LIKE ?5 THEN coalesce(paused_at, ?1) ELSE ?1 END, paused_reason = ?2
      WHERE id = ?3 AND (paused_at IS NULL OR paused_reason = ?6 OR (paused_reason LIKE ?4 || '%' AND ?2 <> ?4) OR (?2 LIKE ?5 AND paused_reason NOT LIKE ?5))\
      """;

  private static final String LAST_PAUSE =
      """
      SELECT actor, reason FROM act WHERE act = 'pause' AND position =
        (SELECT max(position) FROM act WHERE subscription = ? AND act IN ('pause', 'resume'))\
      """;

  private static final String RESUME =
      """
      UPDATE subscription SET paused_at = NULL, paused_reason = NULL
      WHERE id = ? AND paused_at IS NOT NULL\
      """;

  boolean pause(Transaction tx, Subscription subscription, Signature by) {
    int rows =
        tx.change(
            PAUSE,
            clock.millis(),
            by.reason(),
            subscription.id(),
            Subscription.GONE,
            Subscription.REBUILDING + "%",
            Removal.REASON);
    return record(tx, What.PAUSE, subscription, by, rows);
  }

  boolean resume(Transaction tx, Subscription subscription, Signature by) {
    return record(tx, What.RESUME, subscription, by, tx.change(RESUME, subscription.id()));
  }

  /** Who paused the subscription of this name, unless it was resumed since. */
  Optional<Signature> last(Transaction tx, String name) {
    return tx.find(LAST_PAUSE, row -> new Signature(row.text(1), row.text(2)), name);
  }

  /** Records an action if it has changed a row, and returns whether it has. */
  private boolean record(
      Transaction tx, What what, Subscription subscription, Signature by, int rows) {
    if (rows == 1) {
      var action =
          new OperatorActionTable.OnSubscription(
              what, subscription.id(), subscription.name(), Optional.empty(), by);
      OperatorActionTable.add(tx, action, clock.instant());
    }
    return rows == 1;
  }
}
