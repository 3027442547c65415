package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;

/**
 * The table {@code ahead} lists flows of which the consumer has applied more than is committed
 * here.
 */
public final class AheadTable {
  private static final String FIND = "SELECT applied FROM ahead WHERE flow_id = ?";

  private static final String KEEP =
      """
      INSERT INTO ahead (flow_id, applied)
      SELECT ?1, ?2 WHERE ?2 > coalesce((SELECT seq FROM flow WHERE flow_id = ?1), 0)
      ON CONFLICT (flow_id) DO UPDATE SET applied = excluded.applied
      WHERE excluded.applied > ahead.applied\
      """;

  private AheadTable() {}

  /** Up to which step a flow is applied, where that is or was more than is committed; else 0. */
  public static long applied(Snapshot view, FlowId flow) {
    return view.find(FIND, row -> row.integer(1), flow.value()).orElse(0L);
  }

  /** Notes up to which step a flow is applied, where that is more than is committed. */
  public static void keep(Transaction tx, FlowId flow, long applied) {
    tx.change(KEEP, flow.value(), applied);
  }
}
