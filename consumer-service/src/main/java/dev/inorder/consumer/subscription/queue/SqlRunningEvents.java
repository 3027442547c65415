package dev.inorder.consumer.subscription.queue;

import dev.inorder.consumer.store.SourceTable;
import dev.inorder.event.FlowId;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Snapshot;
import java.util.List;
import java.util.Optional;

/** Finds the events that workers have taken in open transactions. */
final class SqlRunningEvents {
  private static final int LISTED = 20;

  /**
   * A taken row has its taker in xmax, which holds the low half of a transaction's ID. The first
   * test keeps an ID of another kind from being looked up.
   */
  private static final String TAKEN =
      """
      SELECT flow_id, seq, attempts + 1 FROM (%%s) AS own, txid_current_snapshot() AS snapshot, txid_snapshot_xmax(snapshot) AS next,
        LATERAL (SELECT next + CAST(CAST(CAST(CAST(taker AS text) AS bigint) - next AS bit(32)) AS integer) AS id) AS whole
      WHERE CASE WHEN taker <> '0' AND taker <> writer AND id BETWEEN txid_snapshot_xmin(snapshot) AND next + 100000
        THEN txid_status(id) = 'in progress' AND %s END
      ORDER BY position LIMIT %d\
      """
          .formatted(SqlQueuedEvents.IS_FIRST, LISTED);

  private static final String ROWS =
      "SELECT subscription, flow_id, seq, position, attempts, xmax AS taker, xmin AS writer FROM subscription_event WHERE subscription = ?1";

  /** Workers take rows in these two orders, so the taken ones are near the start. */
  private static final String OF_ALL =
      TAKEN.formatted(
          "(%1$s AND ready = 1 ORDER BY position LIMIT 5000) UNION ALL (%1$s AND retry_at IS NOT NULL ORDER BY retry_at LIMIT 300)"
              .formatted(ROWS));

  private static final String OF_FLOW =
      TAKEN.formatted(ROWS + " AND flow_id = ?2 ORDER BY seq LIMIT 1");

  private SqlRunningEvents() {}

  /** The oldest ones, of one flow or of all. Only PostgreSQL has workers. */
  static List<RunningEvent> list(Snapshot view, long subscription, Optional<FlowId> flow) {
    if (view.dialect() != Dialect.POSTGRES) {
      return List.of();
    }
    var source = SourceTable.label(view);
    return view.list(
        flow.isPresent() ? OF_FLOW : OF_ALL,
        row -> new RunningEvent(source, new FlowId(row.text(1)), row.integer(2), row.integer(3)),
        flow.map(only -> new Object[] {subscription, only.value()})
            .orElse(new Object[] {subscription}));
  }
}
