package dev.inorder.consumer.store;

import dev.inorder.consumer.store.LostSubscriptionStore.Loss;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect.Sql;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The table {@code restored_type} remembers what each restored backup had, so that what it lacked
 * is not taken for new.
 */
public final class RestoredTypeTable {
  /** A subscription that is created this close to a restore may be one that the backup lacked. */
  private static final Duration SUSPICION = Duration.ofDays(7);

  /**
   * If a subscription has already run in this incarnation, the restore is an old one from before
   * the upgrade.
   */
  private static final Sql ADD =
      Sql.on(
          """
          INSERT INTO restored_type (type, incarnation, position, at)
          SELECT type, ?1, coalesce((SELECT position FROM effect WHERE coalesce(at, 0) <= ?2 ORDER BY position DESC LIMIT 1), 0),
            CASE WHEN EXISTS (SELECT 1 FROM subscription_feed WHERE incarnation = ?1) THEN 0 ELSE %1$s END
          FROM (SELECT type FROM flow_type UNION SELECT '@built-in') AS known
          WHERE NOT EXISTS (SELECT 1 FROM restored_type WHERE type = '@built-in' AND incarnation = ?1) ORDER BY type ON CONFLICT DO NOTHING\
          """,
          "unixepoch() * 1000", "subscription_now()");

  private static final String POSITION_AT =
      "SELECT position FROM effect WHERE coalesce(at, 0) <= ? ORDER BY position DESC LIMIT 1";

  private static final String HAS =
      "SELECT 1 FROM restored_type WHERE type = ? AND incarnation NOT LIKE ?";
  private static final String POSITION =
      "SELECT position FROM restored_type WHERE type = '@built-in' AND incarnation = ?";
  private static final String FIRST_POSITION =
      "SELECT position FROM restored_type WHERE type IN ('@built-in', ?) AND at BETWEEN ? AND ? ORDER BY position LIMIT 1";

  private static final Sql ADD_POSITION =
      Sql.on(
          "INSERT INTO restored_type (type, incarnation, position, at) VALUES (?, ?, ?, %s) ON CONFLICT DO NOTHING",
          "unixepoch() * 1000", "subscription_now()");

  /**
   * This begins the key of a restore that something other than the database itself has revealed.
   */
  private static final String ROLLBACK = "rollback ";

  private static final String LOSS = ROLLBACK + "subscription ";
  private static final String BUILT_IN = "@built-in";
  private static final String LOST = "@lost ";
  private static final String RETURNED = "@returned ";

  private static final String ADD_DATED =
      "INSERT INTO restored_type (type, incarnation, position, at) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING";

  private static final String NAMES =
      "SELECT incarnation, type, at FROM restored_type WHERE type LIKE ?";
  private static final String ADOPT = "UPDATE restored_type SET type = ?, at = ? WHERE type = ?";
  private static final String ROLLBACKS =
      "SELECT count(*) FROM restored_type WHERE type = '@built-in' AND incarnation LIKE ? AND at > ?";

  private RestoredTypeTable() {}

  /** Records a restore that has happened, and each later one, before anything is applied. */
  public static void watch(Database database) {
    BooleanSupplier isCopy = () -> !database.incarnation().equals(database.identity());
    database.onReconnect(tx -> {
      if (isCopy.getAsBoolean()) {
        tx.change(ADD.in(tx), database.incarnation(), Long.MAX_VALUE);
      }
    });
    if (isCopy.getAsBoolean()) {
      database.writeReadCommitted(
          tx -> tx.change(ADD.in(tx), database.incarnation(), Long.MAX_VALUE));
    }
  }

  /**
   * Records that the database has gone back to its present state, or returns false if the key is
   * known.
   */
  public static boolean addRollback(Database database, String key) {
    return database.writeReadCommitted(
        tx -> tx.change(ADD.in(tx), ROLLBACK + key, Long.MAX_VALUE) > 0);
  }

  /**
   * Records a rollback that lost a change of kinds. An effect that is newer than that change was
   * not in the backup.
   *
   * @return the backup's last effect position; empty if the rollback is known
   */
  public static Optional<Long> addLostChange(Transaction tx, long change) {
    var key = ROLLBACK + "before " + change;
    return tx.change(ADD.in(tx), key, change) > 0
        ? tx.find(POSITION, row -> row.integer(1), key)
        : Optional.empty();
  }

  /**
   * Records that a restore of the first database has removed a subscription that had finished this
   * source up to a position. It returns false if that is known.
   */
  static boolean addLostSubscription(Transaction tx, long id, long position) {
    return tx.change(ADD_POSITION.in(tx), BUILT_IN, LOSS + id, position) > 0;
  }

  /** Records an old loss for its returned subscription alone, so that it raises no alert again. */
  static boolean addReturn(Transaction tx, long lostId, long id, long position) {
    return tx.change(ADD_DATED, BUILT_IN, LOSS + lostId, position, 0L) > 0
        && tx.change(ADD_POSITION.in(tx), RETURNED + id, LOSS + lostId, position) > 0;
  }

  /**
   * Keeps a lost subscription's name, with a time at which it existed, until {@link #adoptLost}.
   */
  static void addLostName(Transaction tx, Loss loss, long position) {
    tx.change(ADD_DATED, LOST + loss.name(), LOSS + loss.id(), position, loss.existedAt());
  }

  static List<Loss> lostNames(Snapshot view) {
    return view.list(
        NAMES,
        row ->
            new Loss(
                Long.parseLong(row.text(1).substring(LOSS.length())),
                row.text(2).substring(LOST.length()),
                row.integer(3),
                true),
        LOST + "%");
  }

  static boolean hasLostSubscription(Snapshot view, long id) {
    return view.exists(POSITION, LOSS + id);
  }

  /** The position of the last effect that is not newer than a time, or 0. */
  static long positionAt(Snapshot view, long millis) {
    return view.find(POSITION_AT, row -> row.integer(1), millis).orElse(0L);
  }

  /**
   * Makes the loss of a subscription count as a recent restore for the next one of that name,
   * however late it comes. It returns whether there was such a loss.
   */
  public static boolean adoptLost(Transaction tx, String name, long id, Instant createdAt) {
    return tx.change(ADOPT, RETURNED + id, Math.max(1, createdAt.toEpochMilli()), LOST + name) > 0;
  }

  public static long countRollbacksSince(Snapshot view, Instant time) {
    return view.one(ROLLBACKS, row -> row.integer(1), "%" + ROLLBACK + "%", time.toEpochMilli());
  }

  /** Whether the database was restored from a backup that had a flow type. */
  public static boolean has(Snapshot view, Optional<String> type) {
    return view.exists(HAS, type.orElse(BUILT_IN), LOSS + "%");
  }

  /** The last effect position of the earliest backup that may have lacked a subscription. */
  public static Optional<Long> subscriptionLostAfter(Snapshot view, long id, Instant createdAt) {
    return firstPosition(view, id, createdAt, createdAt.plus(SUSPICION).toEpochMilli());
  }

  /**
   * The last effect position of the earliest backup that may have lacked a subscription's kind.
   *
   * @param settledAt the time of its latest acknowledged miss, or else of its creation
   */
  public static Optional<Long> kindLostAfter(Snapshot view, long id, Instant settledAt) {
    return firstPosition(view, id, settledAt, Long.MAX_VALUE);
  }

  private static Optional<Long> firstPosition(Snapshot view, long id, Instant since, long latest) {
    return view.find(
        FIRST_POSITION,
        row -> row.integer(1),
        RETURNED + id,
        Math.max(1, since.minus(SUSPICION).toEpochMilli()),
        latest);
  }
}
