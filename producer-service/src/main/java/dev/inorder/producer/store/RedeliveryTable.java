package dev.inorder.producer.store;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.StoredTime;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.AuditTable.Entry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The table {@code redelivery}: operators' actions on events. */
public final class RedeliveryTable {
  private static final String ADD =
      "INSERT INTO redelivery (event_id, actor, reason, at, act) VALUES (?, ?, ?, ?, ?)";
  private static final String ERASE = "erase";

  private static final String ADD_ERASURE =
      """
      INSERT INTO redelivery (event_id, actor, reason, at, act) SELECT event_id, ?2, ?3, ?4, ?5 FROM outbox
      WHERE flow_id = ?1 AND seq = (SELECT seq FROM erasure WHERE flow_id = ?1)\
      """;

  private static final String SELECT =
      """
      SELECT redelivery.position, at, flow_id, event_id, actor, reason, act
      FROM redelivery JOIN outbox USING (event_id)
      WHERE %sredelivery.position < ? ORDER BY redelivery.position DESC LIMIT ?\
      """;
  private static final String LIST = SELECT.formatted("");
  private static final String LIST_OF_FLOW = SELECT.formatted("flow_id = ? AND ");

  private RedeliveryTable() {}

  public static void add(Transaction tx, OperatorAction.Released act, Instant now) {
    var event = act.entry().eventId();
    var by = act.by();
    tx.changeOne(ADD, event.value(), by.actor(), by.reason(), now.toString(), act.action().word());
    AuditTable.add(
        tx, now, new Entry(act.action().word(), "event " + event, by.actor(), by.reason()));
  }

  /** Records who asked for a flow's erasure. */
  public static void addErasure(Transaction tx, FlowId flow, Signature by, Instant at) {
    tx.change(ADD_ERASURE, flow.value(), by.actor(), by.reason(), at.toString(), ERASE);
    AuditTable.add(tx, at, new Entry(ERASE, "flow " + flow, by.actor(), by.reason()));
  }

  public static List<OperatorAction> list(
      Snapshot view, Optional<FlowId> flow, long before, int limit) {
    return flow.isPresent()
        ? view.list(LIST_OF_FLOW, RedeliveryTable::redelivery, flow.get().value(), before, limit)
        : view.list(LIST, RedeliveryTable::redelivery, before, limit);
  }

  private static OperatorAction redelivery(Row row) {
    return new OperatorAction(
        row.integer("position"),
        StoredTime.parse(row.text("at")),
        new FlowId(row.text("flow_id")),
        new EventId(row.text("event_id")),
        new Signature(row.text("actor"), row.text("reason")),
        Word.parse(OperatorAction.OutboxAction.class, row.text("act"))
            .map(Word.class::cast)
            .orElse(() -> ERASE));
  }
}
