package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.producer.model.ConsumerChanges.AppliedPrefix;
import dev.inorder.producer.model.FlowReport.Diverged;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The table {@code diverged} lists flows whose history at the consumer differs from the committed
 * one.
 */
public final class DivergedTable {
  private static final String FIND = "SELECT seq, since FROM diverged WHERE flow_id = ?";

  /**
   * Finds flows only where this table has to change. A typed flow that has moved on is compared by
   * the digest in its outbox row; a built-in one when the consumer has caught up.
   */
  private static final Sql COMPARE =
      Sql.on(
          """
          SELECT flow_id, seq, differs FROM (
            SELECT flow_id, seq, (
              SELECT told.history <> CASE
                WHEN flow.seq = told.seq THEN flow.history
                WHEN flow.type IS NOT NULL THEN
                  (SELECT history FROM outbox WHERE flow_id = told.flow_id AND seq = told.seq)
              END
              FROM flow WHERE flow.flow_id = told.flow_id
            ) AS differs
            FROM %1$s
          ) AS compared
          WHERE differs <> EXISTS (SELECT 1 FROM diverged WHERE diverged.flow_id = compared.flow_id)
            AND NOT EXISTS (SELECT 1 FROM acknowledged WHERE acknowledged.flow_id = compared.flow_id)\
          """,
          """
          (SELECT value ->> 0 AS flow_id, value ->> 1 AS seq, value ->> 2 AS history
            FROM json_each(?)) AS told\
          """,
          """
          (SELECT value ->> 0 AS flow_id, CAST(value ->> 1 AS bigint) AS seq, value ->> 2 AS history
            FROM jsonb_array_elements(CAST((SELECT ?) AS jsonb))) AS told\
          """);

  private static final String ADD = "INSERT INTO diverged (flow_id, seq, since) VALUES (?, ?, ?)";
  private static final String REMOVE = "DELETE FROM diverged WHERE flow_id = ?";

  private DivergedTable() {}

  public static Optional<Diverged> find(Snapshot view, FlowId flow) {
    return view.find(
        FIND, row -> new Diverged(row.integer(1), row.time(2).orElseThrow()), flow.value());
  }

  /** Compares what the consumer has applied with what is committed; the flows that differ anew. */
  public static Set<FlowId> compare(Transaction tx, Map<FlowId, AppliedPrefix> told, Instant now) {
    List<List<?>> rows = new ArrayList<>();
    // A flow is left out if it is not known what its steps were.
    told.forEach((flow, far) ->
        far.history()
            .digest()
            .ifPresent(steps -> rows.add(List.of(flow.value(), far.seq(), steps))));
    Row.Reader<Compared> reader =
        row -> new Compared(new FlowId(row.text(1)), row.integer(2), row.flag(3));
    Set<FlowId> diverged = new HashSet<>();
    for (var flow : tx.list(COMPARE.in(tx), reader, rows)) {
      if (flow.differs) {
        tx.changeOne(ADD, flow.id.value(), flow.seq, now.toEpochMilli());
        diverged.add(flow.id);
      } else {
        tx.changeOne(REMOVE, flow.id.value());
      }
    }
    return diverged;
  }

  private record Compared(FlowId id, long seq, boolean differs) {}

  public static void remove(Transaction tx, FlowId flow) {
    AheadTable.forgetHistory(tx, flow);
    tx.change(REMOVE, flow.value());
  }
}
