package dev.inorder.producer.relay.postgres;

import dev.inorder.flowtypes.retention.DeletionTable;
import dev.inorder.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The table {@code outbox_unqueued}, whose row spares appends their rows in {@code outbox_pending}
 * while there is no relay. The first claims add the missing rows, without making any append wait
 * (decision 0051). All changes are made under the lock of the {@link DispatchTables}.
 */
public final class UnqueuedTable {
  private static final Logger LOG = LoggerFactory.getLogger("inorder.producer");

  /** A recent relay may still be at work through another replica, whose queue is then kept. */
  private static final Duration WITHOUT_RELAY = Duration.ofDays(1);

  private static final int PAGE = 10_000;

  private static final String OPEN =
      """
      INSERT INTO outbox_unqueued (one, after_position) SELECT 1, (SELECT coalesce(max(position), 0) FROM outbox_log)
      WHERE greatest(0, (SELECT max(seen_at) FROM consumer_pairing),
        (SELECT accepted_at FROM outbox_acceptance ORDER BY last_position DESC LIMIT 1)) < ?
      ON CONFLICT DO NOTHING\
      """;

  /** An ID from the future is that of the server that this database was dumped from. */
  private static final String FIND =
      """
      SELECT is_closed, writers_below < pg_snapshot_xmax(pg_current_snapshot()), writers_below < pg_snapshot_xmin(pg_current_snapshot())
      FROM outbox_unqueued\
      """;

  private static final String CLOSE = "UPDATE outbox_unqueued SET is_closed = true";

  /** Whoever saw the row open had a transaction ID by then, which is below one taken afterwards. */
  private static final String NOTE_WRITERS =
      "UPDATE outbox_unqueued SET writers_below = pg_current_xact_id()";

  /**
   * Claims read by transaction, so an event that already has a row moves behind its predecessors.
   */
  private static final String QUEUE =
      """
      WITH queued AS (
        INSERT INTO outbox_pending (position, seq, flow_id, is_resent)
        SELECT position, seq, flow_id, position <= (SELECT coalesce(max(last_position), 0) FROM outbox_acceptance)
        FROM outbox_log WHERE position > (SELECT after_position FROM outbox_unqueued) ORDER BY position LIMIT (SELECT ?)
        ON CONFLICT (position) DO UPDATE SET transaction = excluded.transaction RETURNING position
      )
      UPDATE outbox_unqueued SET after_position = greatest(after_position, (SELECT max(position) FROM queued))
      RETURNING (SELECT count(*) FROM queued)\
      """;

  private static final String DELETE = "DELETE FROM outbox_unqueued";

  private UnqueuedTable() {}

  private record Switch(boolean isClosed, boolean areWritersKnown, boolean haveWritersEnded) {}

  /** Lets appends leave out their rows, unless a relay has been at work lately. */
  public static void open(Transaction tx, Instant now) {
    tx.lock("dispatch_state");
    tx.defer(OPEN, now.minus(WITHOUT_RELAY).toEpochMilli());
  }

  /**
   * Takes the next step towards removing the row, each of which needs a transaction of its own.
   *
   * @return false if it has to wait for transactions that are still open
   */
  static boolean queueSome(Transaction tx) {
    var stored = tx.one(FIND, row -> new Switch(row.flag(1), row.flag(2), row.flag(3)));
    if (!stored.isClosed) {
      tx.defer(CLOSE);
      LOG.info(
          "a relay is new here; its queue is built once the writing transactions that are open on the database server have ended");
    } else if (!stored.areWritersKnown) {
      tx.defer(NOTE_WRITERS);
    } else if (!stored.haveWritersEnded) {
      return false;
    } else {
      // A deletion would not see the new rows, which would then outlive their events.
      DeletionTable.exclude(tx);
      if (tx.one(QUEUE, row -> row.integer(1), PAGE) < PAGE) {
        tx.defer(DELETE);
        LOG.info("the queue for the new relay is complete");
      }
    }
    return true;
  }
}
