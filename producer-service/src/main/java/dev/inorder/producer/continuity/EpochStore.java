package dev.inorder.producer.continuity;

import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.producer.continuity.Epoch.Restored;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.AuditTable.Entry;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Stores the epochs, and records a restore in the current one if the incarnation has changed. */
public record EpochStore(Database database) {
  private static final String LAST = "WHERE number = (SELECT max(number) FROM epoch)";
  private static final String PRESENT =
      "SELECT number, opened_at, restored_at, restored FROM epoch " + LAST;
  private static final String ALL =
      "SELECT number, opened_at, restored_at, restored FROM epoch ORDER BY number DESC";
  private static final String OPEN =
      """
      INSERT INTO epoch (number, incarnation, opened_at, actor, reason) VALUES (?, ?, ?, ?, ?)\
      """;

  /**
   * Records up to which number the feed is certainly the same as before the restore: the slowest
   * reader's progress in the backup. A reader that has read lost events rereads from there.
   */
  private static final String OPEN_IN_FEED =
      "INSERT INTO feed_epoch (epoch, start) SELECT ?, coalesce(min(fetched), 0) FROM reader";

  /** A restored database has a new incarnation, while its epoch still names the old one. */
  private static final String RESTORE_COPY =
      """
      UPDATE epoch SET restored_at = ?, restored = ?, incarnation = ?3
      WHERE number = (SELECT max(number) FROM epoch) AND incarnation <> ?3
      AND (restored_at IS NULL OR restored IN (?4, ?5))\
      """;

  private static final Sql IS_UNBROKEN =
      new Sql("SELECT 1", "SELECT epoch_is_unbroken(timeline, had_standby) FROM epoch " + LAST);

  private static final String SUSPECT =
      "UPDATE epoch SET restored_at = ?, restored = ? " + LAST + " AND restored_at IS NULL";

  private static final String RESTORE =
      """
      UPDATE epoch SET restored_at = ?, restored = ?
      WHERE number = ? AND number = (SELECT max(number) FROM epoch)\
      """;

  /**
   * Only pg_upgrade leaves a row that is older than its table: it recreates the catalog and keeps
   * the data files.
   */
  private static final Sql IS_UPGRADED =
      new Sql(
          "SELECT 0",
          """
          SELECT age(xmin) NOT BETWEEN 0 AND (
            SELECT age(xmin) FROM pg_attribute WHERE attrelid = epoch.tableoid AND attname = 'ctid'
          ) FROM epoch ORDER BY number DESC LIMIT 1\
          """);

  private static final String CONFIRM =
      """
      UPDATE epoch SET restored_at = NULL, restored = NULL
      WHERE number = (SELECT max(number) FROM epoch) AND restored IN (?, ?)\
      """;

  private static final String SERVER =
      "epoch_home(tableoid), epoch_timeline(), current_setting('synchronous_standby_names') <> ''";

  private static final String IS_STAMPED =
      "(stamp, home, timeline, had_standby) IS NOT DISTINCT FROM (epoch_stamp(xmin, tableoid), "
          + SERVER
          + ")";

  private static final Sql PRESENT_IF_STAMPED = new Sql(PRESENT, PRESENT + " AND " + IS_STAMPED);

  /**
   * The column {@code stamp} identifies the transaction that last wrote the epoch's row, and {@code
   * home} identifies its cluster, database and table. A loaded dump has another home, and a
   * recovered server another timeline, so the SQL function append rejects events there until this
   * service has checked the database.
   */
  private static final Sql STAMP_PRESENT =
      new Sql(
          PRESENT,
          """
          WITH stamped AS (
            UPDATE epoch SET (stamp, home, timeline, had_standby) = (epoch_stamp(pg_current_xact_id()::xid, tableoid), %s)
            %s AND NOT (%s)
          ) %s\
          """
              .formatted(SERVER, LAST, IS_STAMPED, PRESENT));

  /** SQLite never skips a position, so one that is missing from its outbox is archived. */
  private static final Sql HOLDS =
      new Sql(
          """
          SELECT 1 FROM outbox WHERE position = ?1 AND event_id = ?2
          UNION ALL
          SELECT 1 WHERE ?1 < (SELECT max(position) FROM outbox)
          AND NOT EXISTS (SELECT 1 FROM outbox WHERE position = ?1)\
          """,
          """
          SELECT 1 FROM outbox WHERE position = ?1 AND event_id = ?2
          UNION ALL
          SELECT 1 FROM archived WHERE position = ?1 AND event_id = ?2
          UNION ALL
          SELECT 1 FROM late_mark WHERE position = ?1 AND event_id = ?2\
          """);

  /** Returns the current epoch at the start, after creating it or finding it restored. */
  Epoch present(Instant now) {
    return database.write(tx -> detectCopy(tx, now));
  }

  /** Reports the present epoch whenever the server has changed, before anything else is written. */
  void onReconnect(InstantSource clock, Consumer<Epoch> listener) {
    database.onReconnect(tx -> listener.accept(detectCopy(tx, clock.instant())));
  }

  private Epoch detectCopy(Transaction tx, Instant now) {
    if (tx.find(PRESENT, EpochStore::epoch).isEmpty()) {
      // A database that was never restored has its identity as its incarnation.
      var identity = database.identity();
      tx.changeOne(OPEN, 1, identity, now.toEpochMilli(), Optional.empty(), Optional.empty());
    }
    boolean isUpgraded = tx.one(IS_UPGRADED.in(tx), row -> row.flag(1));
    var why = isUpgraded ? Restored.UPGRADED : Restored.COPIED;
    tx.change(
        RESTORE_COPY,
        now.toEpochMilli(),
        why,
        database.incarnation(),
        Restored.UPGRADED,
        Restored.PROMOTED);
    if (!tx.one(IS_UNBROKEN.in(tx), row -> row.flag(1))) {
      tx.change(SUSPECT, now.toEpochMilli(), Restored.PROMOTED);
    }
    return stamp(tx);
  }

  /** Continues an epoch that {@linkplain Epoch#awaitsConfirmation awaits confirmation}. */
  Epoch confirm(Instant now) {
    return database.write(tx -> {
      boolean isConfirmed = tx.change(CONFIRM, Restored.UPGRADED, Restored.PROMOTED) == 1;
      var epoch = stamp(tx);
      if (isConfirmed) {
        var subject = "epoch " + epoch.number();
        var reason = "the consumers have no event that PostgreSQL has lost";
        AuditTable.add(tx, now, new Entry("go_on", subject, "producer", reason));
      }
      return epoch;
    });
  }

  /** Rereads the current epoch, which another replica may have opened or found restored. */
  Epoch latest() {
    // Maintenance that rewrites the table outdates the stamp, which makes every append slower.
    return database
        .poll(view -> view.find(PRESENT_IF_STAMPED.in(view), EpochStore::epoch), ignored -> false)
        .orElseGet(() -> database.write(EpochStore::stamp));
  }

  List<Epoch> all() {
    return database.read(EpochStore::all);
  }

  /** Every epoch, the latest first. */
  static List<Epoch> all(Snapshot view) {
    return view.list(ALL, EpochStore::epoch);
  }

  /** Whether the outbox has a high-water mark's event at its position, or may have deleted it. */
  public boolean holds(Mark mark) {
    return database.read(view ->
        view.exists(HOLDS.in(view), mark.position(), mark.event().value())
            || mark.position() <= DeletionTable.position(view));
  }

  /**
   * Notes that the outbox has lost events that it gave out, if the present epoch is still that one.
   *
   * @return the present epoch
   */
  Epoch restored(Epoch present, String why, Instant now) {
    return database.write(tx -> {
      tx.change(RESTORE, now.toEpochMilli(), why, present.number());
      return stamp(tx);
    });
  }

  /** Begins an epoch that is later than the present one. */
  Epoch open(long number, Signature by, Instant now) {
    return database.write(tx -> {
      tx.changeOne(
          OPEN, number, database.incarnation(), now.toEpochMilli(), by.actor(), by.reason());
      tx.changeOne(OPEN_IN_FEED, number);
      var subject = "epoch " + number;
      AuditTable.add(tx, now, new Entry("go_on", subject, by.actor(), by.reason()));
      return stamp(tx);
    });
  }

  /** Every change of the epoch's row outdates its stamp, so it must end with this. */
  private static Epoch stamp(Transaction tx) {
    return tx.one(STAMP_PRESENT.in(tx), EpochStore::epoch);
  }

  private static Epoch epoch(Row row) {
    return new Epoch(
        row.integer("number"),
        row.time("opened_at").orElseThrow(),
        row.time("restored_at").map(since -> new Restored(since, row.text("restored"))));
  }
}
