package dev.inorder.consumer.store;

import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The table {@code restored_type} remembers what each restored backup had, so that what it lacked
 * is not taken for new.
 */
public final class RestoredTypeTable {
  private static final String ADD =
      """
      INSERT INTO restored_type (type, incarnation, position)
      SELECT type, ?1, (SELECT coalesce(max(position), 0) FROM effect) FROM (SELECT type FROM flow_type UNION SELECT '@built-in') AS known
      WHERE NOT EXISTS (SELECT 1 FROM restored_type WHERE type = '@built-in' AND incarnation = ?1) ORDER BY type ON CONFLICT DO NOTHING\
      """;
  private static final String HAS = "SELECT 1 FROM restored_type WHERE type = ?";
  private static final String FIRST_POSITION =
      "SELECT position FROM restored_type WHERE type = '@built-in' ORDER BY position LIMIT 1";

  private RestoredTypeTable() {}

  /** Records a restore that has happened, and each later one, before anything is applied. */
  public static void watch(Database database) {
    BooleanSupplier isCopy = () -> !database.incarnation().equals(database.identity());
    database.onReconnect(tx -> {
      if (isCopy.getAsBoolean()) {
        tx.change(ADD, database.incarnation());
      }
    });
    if (isCopy.getAsBoolean()) {
      var incarnation = database.incarnation();
      database.writeReadCommitted(tx -> tx.change(ADD, incarnation));
    }
  }

  /** Whether the database was restored from a backup that had a flow type. */
  public static boolean has(Snapshot view, Optional<String> type) {
    return view.exists(HAS, type.orElse("@built-in"));
  }

  /** The last effect position of the earliest restored backup. */
  public static Optional<Long> firstPosition(Snapshot view) {
    return view.find(FIRST_POSITION, row -> row.integer(1));
  }

  public static void add(Transaction tx, String key) {
    tx.change(ADD, key);
  }
}
