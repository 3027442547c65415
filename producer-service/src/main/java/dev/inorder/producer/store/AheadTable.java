package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.producer.model.ConsumerChanges.AppliedPrefix;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.Map;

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

  private static final String SET_HISTORY =
      "UPDATE ahead SET history = ?3, history_seq = ?2 WHERE flow_id = ?1 AND applied = ?2";
  private static final String REACHED =
      """
      SELECT flow_id, history_seq, history FROM ahead
      WHERE history IS NOT NULL AND history_seq <= (SELECT seq FROM flow WHERE flow_id = ahead.flow_id)
        AND history_seq < coalesce((SELECT seq FROM unsent WHERE flow_id = ahead.flow_id ORDER BY seq LIMIT 1), history_seq + 1)
      LIMIT 500\
      """;
  private static final String FORGET_HISTORY =
      "UPDATE ahead SET history = NULL, history_seq = NULL WHERE flow_id = ?";

  private AheadTable() {}

  /** Up to which step a flow is applied, where that is or was more than is committed; else 0. */
  public static long applied(Snapshot view, FlowId flow) {
    return view.find(FIND, row -> row.integer(1), flow.value()).orElse(0L);
  }

  /** Notes up to which step a flow is applied, where that is more than is committed. */
  public static void keep(Transaction tx, FlowId flow, long applied) {
    tx.change(KEEP, flow.value(), applied);
  }

  /** Keeps the history of a flow that is listed, because nothing can be compared with it yet. */
  public static void keepHistory(Transaction tx, FlowId flow, AppliedPrefix applied) {
    applied
        .history()
        .digest()
        .ifPresent(digest -> tx.defer(SET_HISTORY, flow.value(), applied.seq(), digest));
  }

  /** Returns some kept histories whose flows are now committed and accepted as far. */
  public static Map<FlowId, AppliedPrefix> reached(Snapshot view) {
    return view.map(
        REACHED,
        row -> new FlowId(row.text(1)),
        row -> new AppliedPrefix(row.integer(2), new History(row.text(3))));
  }

  /** Ends the wait for a comparison, during which retention holds the flow's events. */
  public static void forgetHistory(Transaction tx, FlowId flow) {
    tx.defer(FORGET_HISTORY, flow.value());
  }
}
