package dev.inorder.producer.store;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.StoredTime;
import dev.inorder.producer.model.Stall;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Sql;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The table {@code stall} holds the gaps and blocks that the consumer has reported. */
public final class StallTable {
  private static final String FIND =
      "SELECT seq, since, lost, event_id, reason FROM stall WHERE flow_id = ?";
  private static final String KEEP =
      """
      INSERT INTO stall (flow_id, seq, since, lost, event_id, reason) VALUES (?, ?, ?, ?, ?, ?)
      ON CONFLICT (flow_id) DO UPDATE
      SET seq = excluded.seq, since = excluded.since, lost = excluded.lost,
        event_id = excluded.event_id, reason = excluded.reason\
      """;
  private static final Sql END =
      new Sql(
          "DELETE FROM stall WHERE flow_id = ? AND seq <= ?",
          """
          DELETE FROM stall WHERE flow_id = ANY (?1::text[])
          AND seq <= (?2::bigint[])[array_position(?1::text[], flow_id)]\
          """);

  private StallTable() {}

  public static Optional<Stall> find(Snapshot view, FlowId flow) {
    return view.find(FIND, StallTable::stall, flow.value());
  }

  public static void keep(Transaction tx, FlowId flow, Stall stall) {
    var since = stall.since().toString();
    switch (stall) {
      case Stall.Gap(long seq, var ignored, boolean isLost) ->
          tx.changeOne(KEEP, flow.value(), seq, since, isLost, Optional.empty(), Optional.empty());
      case Stall.Blocked(long seq, var ignored, var event, var reason) ->
          tx.changeOne(KEEP, flow.value(), seq, since, false, event.value(), reason);
    }
  }

  /** Ends the stalls of flows that are applied so far. */
  public static void end(Transaction tx, Map<FlowId, Long> applied) {
    var rows =
        applied.entrySet().stream().map(flow -> List.of(flow.getKey().value(), flow.getValue()));
    tx.changeEach(END, rows.toList());
  }

  private static Stall stall(Row row) {
    long seq = row.integer("seq");
    var since = StoredTime.parse(row.text("since"));
    return row.optionalText("event_id")
        .<Stall>map(event -> new Stall.Blocked(seq, since, new EventId(event), row.text("reason")))
        .orElseGet(() -> new Stall.Gap(seq, since, row.flag("lost")));
  }
}
