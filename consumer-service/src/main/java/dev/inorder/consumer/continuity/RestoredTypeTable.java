package dev.inorder.consumer.continuity;

import dev.inorder.consumer.store.EffectTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The table {@code restored_type} records each restore, with the flow types and the last effect
 * that the backup had. What follows that effect may have been wanted by a subscription or a kind
 * that the backup lacked, so skipping it must count as a miss.
 *
 * <p>Every restore has a row for the type {@code @built-in}. Its time is 0 if a queue already had
 * the restore's incarnation when a migration added this table.
 */
public final class RestoredTypeTable {

  /** A subscription that is created this close to a restore may be one that the backup lacked. */
  private static final Duration SUSPICION = Duration.ofDays(7);

  private static final Sql ADD =
      Sql.on(
          """
          INSERT INTO restored_type (type, incarnation, position, at)
          SELECT type, ?1, ?2, CASE WHEN EXISTS (SELECT 1 FROM subscription_feed WHERE upgraded_in = ?1) THEN 0 ELSE %s END
          FROM (SELECT type FROM flow_type UNION SELECT '@built-in') AS known
          WHERE NOT EXISTS (SELECT 1 FROM restored_type WHERE type = '@built-in' AND incarnation = ?1) ORDER BY type ON CONFLICT DO NOTHING\
          """,
          "unixepoch() * 1000", "subscription_now()");

  private static final String LAST_OF_BACKUP =
      "SELECT position FROM effect ORDER BY position DESC LIMIT 1";
  private static final String HAS = "SELECT 1 FROM restored_type WHERE type = ?";
  private static final String IS_KNOWN =
      "SELECT 1 FROM restored_type WHERE type = '@built-in' AND incarnation = ?";
  private static final String COVERS = IS_KNOWN + " AND at > 0 AND position <= ?";

  /**
   * A restore that is dated in the future was noticed while a clock was ahead, and may be recent.
   */
  private static final String FIRST_POSITION =
      """
      SELECT position FROM restored_type WHERE type = '@built-in' AND (at BETWEEN ?2 AND ?3 OR at > ?4)
      UNION ALL SELECT position FROM lost_subscription
      WHERE noticed_at BETWEEN ?2 AND ?3 OR noticed_at > ?4 OR (returned_as = ?1 AND returned_at BETWEEN ?2 AND ?3)
      ORDER BY position LIMIT 1\
      """;

  /**
   * This begins the key of a restore that something other than the database itself has revealed.
   */
  private static final String ROLLBACK = "rollback ";

  private static final String ROLLBACKS =
      """
      SELECT count(*) + (SELECT count(*) FROM lost_subscription WHERE noticed_at > ?2 AND noticed_at <= ?3)
      FROM restored_type WHERE type = '@built-in' AND incarnation LIKE ?1 AND at > ?2 AND at <= ?3\
      """;

  private RestoredTypeTable() {}

  /** Records a restore that has happened, and each later one, before anything is applied. */
  public static void watch(Database database) {
    BooleanSupplier isCopy = () -> !database.incarnation().equals(database.identity());
    database.onReconnect(tx -> {
      if (isCopy.getAsBoolean()) {
        add(tx, database.incarnation());
      }
    });
    if (isCopy.getAsBoolean()) {
      database.writeReadCommitted(tx -> add(tx, database.incarnation()));
    }
  }

  /**
   * Records a rollback to the state that the database has now, or returns false if the key is
   * known.
   */
  static boolean addRollback(Database database, String key) {
    return database.writeReadCommitted(tx -> add(tx, ROLLBACK + key));
  }

  /**
   * Records a rollback that lost a change of some subscription's kinds. An effect that is newer
   * than that change was not in the backup.
   *
   * @return the backup's last effect position; empty if the rollback is known
   */
  static Optional<Long> addLostChange(Transaction tx, long change) {
    long position = EffectTable.positionAt(tx, change);
    return tx.change(ADD.in(tx), ROLLBACK + "before " + change, position) > 0
        ? Optional.of(position)
        : Optional.empty();
  }

  /**
   * Whether the restore that began an incarnation is recorded with a last effect that is not newer
   * than a time.
   */
  static boolean coversEffectsSince(Snapshot view, String incarnation, long millis) {
    return view.exists(COVERS, incarnation, EffectTable.positionAt(view, millis));
  }

  public static long countRollbacks(Snapshot view, Instant after, Instant last) {
    return view.one(
        ROLLBACKS,
        row -> row.integer(1),
        "%" + ROLLBACK + "%",
        after.toEpochMilli(),
        last.toEpochMilli());
  }

  /** Whether the database was restored from a backup that had a flow type. */
  public static boolean has(Snapshot view, Optional<String> type) {
    return view.exists(HAS, type.orElse("@built-in"));
  }

  /** The last effect position of the earliest backup that may have lacked a subscription. */
  static Optional<Long> subscriptionLostAfter(
      Snapshot view, long id, Instant createdAt, Instant now) {
    return firstPosition(
        view,
        id,
        createdAt,
        createdAt.plus(SUSPICION).toEpochMilli(),
        now.plus(SUSPICION).toEpochMilli());
  }

  /**
   * The last effect position of the earliest backup that may have lacked a subscription's kind.
   *
   * @param settledAt the time of the subscription's latest acknowledged miss, or else of its
   *     creation. Restores that were noticed over {@link #SUSPICION} before it are ignored
   */
  static Optional<Long> kindLostAfter(Snapshot view, long id, Instant settledAt) {
    return firstPosition(view, id, settledAt, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  private static boolean add(Transaction tx, String key) {
    if (tx.exists(IS_KNOWN, key)) {
      return false;
    }
    long position = tx.find(LAST_OF_BACKUP, row -> row.integer(1)).orElse(0L);
    return tx.change(ADD.in(tx), key, position) > 0;
  }

  private static Optional<Long> firstPosition(
      Snapshot view, long id, Instant since, long latest, long future) {
    return view.find(
        FIRST_POSITION,
        row -> row.integer(1),
        id,
        Math.max(1, since.minus(SUSPICION).toEpochMilli()),
        latest,
        future);
  }
}
