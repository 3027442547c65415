package dev.inorder.consumer.continuity;

import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;

/**
 * The table {@code kind_change} has the time of each change to a subscription's kinds, in
 * milliseconds. The producer keeps the latest, so that a rollback shows even if no event has
 * arrived since the backup (decision 0049).
 */
public final class KindChangeTable {
  /** The time of the latest change, or 0. */
  public static final String LATEST = "SELECT coalesce(max(at), 0) FROM kind_change";

  private static final String ADD = "INSERT INTO kind_change (at) VALUES (?)";
  private static final String HAS = "SELECT 1 FROM kind_change WHERE at = ?";

  private KindChangeTable() {}

  /** Adds a change as the latest one, also if the clock has stepped back. */
  static void add(Transaction tx, Instant now) {
    tx.lock("kind_change");
    tx.change(ADD, Math.max(now.toEpochMilli(), latest(tx) + 1));
  }

  static long latest(Snapshot view) {
    return view.one(LATEST, row -> row.integer(1));
  }

  /** Whether a change that was once the latest is gone. */
  static boolean lacks(Snapshot view, long change) {
    return change > 0 && !view.exists(HAS, change);
  }
}
