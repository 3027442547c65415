package dev.inorder.producer.store;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.StoredTime;
import dev.inorder.flowtypes.retention.ErasureTable;
import dev.inorder.producer.model.UnhandledEvent;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The table {@code unhandled} holds the events that the consumer has reported as applied and not
 * being handled.
 */
public final class UnhandledTable {
  private static final String FIND =
      "SELECT seq, subscription, cause, since, reason FROM unhandled WHERE flow_id = ?";

  private static final String ADD =
      """
      INSERT INTO unhandled (flow_id, seq, subscription, cause, since, reason)
      VALUES (?, ?, ?, ?, ?, ?)\
      """;

  private static final String CLEAR = "DELETE FROM unhandled";

  private UnhandledTable() {}

  public static Optional<UnhandledEvent> find(Snapshot view, FlowId flow) {
    return view.find(FIND, UnhandledTable::unhandled, flow.value());
  }

  /** A handler's error may quote personal data, so it is not stored for an erased flow. */
  public static void replace(Transaction tx, Map<FlowId, UnhandledEvent> flows) {
    tx.change(CLEAR);
    var erasures = ErasureTable.findAll(tx, List.copyOf(flows.keySet()));
    flows.forEach((flow, event) ->
        tx.defer(
            ADD,
            flow.value(),
            event.seq(),
            event.subscription(),
            event.cause().word(),
            event.since().toString(),
            event.reason().filter(ignored -> !erasures.containsKey(flow))));
  }

  private static UnhandledEvent unhandled(Row row) {
    return new UnhandledEvent(
        row.integer("seq"),
        row.text("subscription"),
        UnhandledEvent.Cause.of(row.text("cause")),
        StoredTime.parse(row.text("since")),
        row.optionalText("reason"));
  }
}
