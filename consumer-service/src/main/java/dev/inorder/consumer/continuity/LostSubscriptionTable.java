package dev.inorder.consumer.continuity;

import dev.inorder.consumer.continuity.LostSubscriptionStore.Loss;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The table {@code lost_subscription}. {@link RestoredTypeTable} counts each row as a restore of
 * this source.
 */
final class LostSubscriptionTable {
  private static final String ADD =
      "INSERT INTO lost_subscription (id, position, existed_at, noticed_at, awaited_name) VALUES (?, ?, ?, ?, ?) ON CONFLICT DO NOTHING";
  private static final String ADD_RETURNED =
      "INSERT INTO lost_subscription (id, position, existed_at, noticed_at, returned_as, returned_at) VALUES (?, ?, ?, 0, ?, ?) ON CONFLICT DO NOTHING";
  private static final String HAS = "SELECT 1 FROM lost_subscription WHERE id = ?";
  private static final String AWAITED =
      "SELECT id, awaited_name, existed_at FROM lost_subscription WHERE awaited_name IS NOT NULL";
  private static final String ADOPT =
      "UPDATE lost_subscription SET awaited_name = NULL, returned_as = ?, returned_at = ? WHERE awaited_name = ?";

  private LostSubscriptionTable() {}

  /**
   * Records a loss, or returns false if it is known.
   *
   * @param isAwaited whether to keep its name until {@link #adopt}
   */
  static boolean add(Transaction tx, Loss loss, long position, boolean isAwaited, Instant now) {
    var name = isAwaited ? Optional.of(loss.name()) : Optional.empty();
    return tx.change(ADD, loss.id(), position, loss.existedAt(), now.toEpochMilli(), name) > 0;
  }

  /**
   * Records a loss that was noticed earlier, once its subscription exists again. Its {@code
   * noticed_at} is 0, so that it neither raises the alert for a restore again nor affects other
   * subscriptions.
   */
  static boolean addReturned(Transaction tx, Loss loss, long position, long id, Instant now) {
    return tx.change(ADD_RETURNED, loss.id(), position, loss.existedAt(), id, now.toEpochMilli())
        > 0;
  }

  static boolean has(Snapshot view, long id) {
    return view.exists(HAS, id);
  }

  static List<Loss> awaited(Snapshot view) {
    return view.list(AWAITED, row -> new Loss(row.integer(1), row.text(2), row.integer(3), true));
  }

  /**
   * Links a new subscription to a lost one of the same name, however long ago that was, so that it
   * misses the events in between. It returns whether there was such a loss.
   */
  static boolean adopt(Transaction tx, String name, long id, Instant createdAt) {
    return tx.change(ADOPT, id, Math.max(1, createdAt.toEpochMilli()), name) > 0;
  }
}
