package dev.inorder.consumer.store;

import dev.inorder.consumer.model.FlowSeq;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import dev.inorder.storage.service.AuditTable.Entry;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The table {@code act} records operator actions. */
public final class OperatorActionTable {
  private static final String ADD_ON_FLOW =
      "INSERT INTO act (act, flow_id, at, actor, reason) VALUES (?, ?, ?, ?, ?)";
  private static final String ADD_ON_SCHEMA =
      "INSERT INTO act (act, schema, at, actor, reason) VALUES (?, ?, ?, ?, ?)";
  private static final String SELECT =
      "SELECT position, at, act, flow_id, schema, actor, reason, event_id, seq, digest, subscription FROM act";

  private static final String LIST = SELECT + " WHERE position < ? ORDER BY position DESC LIMIT ?";
  private static final String LIST_ON_FLOW =
      SELECT + " WHERE flow_id = ? AND position < ? ORDER BY position DESC LIMIT ?";

  private static final String ADD_ON_EVENT =
      """
      INSERT INTO act (act, flow_id, event_id, seq, digest, at, actor, reason)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?)\
      """;

  private static final String ON_EVENTS =
      SELECT + " WHERE event_id IS NOT NULL AND position >= ? ORDER BY position LIMIT ?";

  private static final String VOIDED =
      "SELECT digest FROM act WHERE act = 'void' AND flow_id IN (?)";

  private static final String ADD_ON_SUBSCRIPTION =
      """
      INSERT INTO act (act, subscription_id, subscription, flow_id, seq, at, actor, reason)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?)\
      """;

  private OperatorActionTable() {}

  /** An action on a subscription, or on one of its events. */
  public record OnSubscription(
      What what, long id, String name, Optional<FlowSeq> step, Signature by) {}

  public static void add(Transaction tx, OnSubscription act, Instant now) {
    var by = act.by();
    tx.changeOne(
        ADD_ON_SUBSCRIPTION,
        act.what().word(),
        act.id(),
        act.name(),
        act.step().map(step -> step.flow().value()),
        act.step().map(FlowSeq::seq),
        now.toEpochMilli(),
        by.actor(),
        by.reason());
    audit(tx, act, now);
  }

  /** Adds only the audit entry. */
  public static void audit(Transaction tx, OnSubscription act, Instant now) {
    var by = act.by();
    var event = act.step().map(step -> ", seq " + step.seq() + " of flow " + step.flow());
    var subject = "subscription " + act.name() + event.orElse("");
    AuditTable.add(tx, now, new Entry(act.what().word(), subject, by.actor(), by.reason()));
  }

  /** The audit chain makes these transactions commit in the order of their positions. */
  public static void addOnEvent(
      Transaction tx, What what, InboxEntry event, Signature by, Instant now) {
    tx.changeOne(
        ADD_ON_EVENT,
        what.word(),
        event.flowId().value(),
        event.eventId().value(),
        event.seq(),
        event.digest().value(),
        now.toEpochMilli(),
        by.actor(),
        by.reason());
    AuditTable.add(
        tx, now, new Entry(what.word(), "event " + event.eventId(), by.actor(), by.reason()));
  }

  /** Voids, evictions and acknowledgements from a position on, the oldest first. */
  public static List<OperatorAction> onEvents(Snapshot view, long from, int limit) {
    return view.list(ON_EVENTS, OperatorActionTable::act, from, limit);
  }

  /** The entries with their voids, which the archives do not store. */
  public static List<InboxEntry> withVoids(Snapshot view, List<InboxEntry> entries) {
    var flows = entries.stream().map(entry -> entry.flowId().value()).distinct().toList();
    var voided = Set.copyOf(view.list(VOIDED, row -> new Digest(row.text(1)), flows));
    return voided.isEmpty()
        ? entries
        : entries.stream()
            .map(entry -> voided.contains(entry.digest()) ? entry.voided() : entry)
            .toList();
  }

  static void addApplying(Transaction tx, FlowId flow, Signature by, Instant now) {
    tx.changeOne(
        ADD_ON_FLOW, What.APPLY.word(), flow.value(), now.toEpochMilli(), by.actor(), by.reason());
    var subject = "flow " + flow;
    AuditTable.add(tx, now, new Entry(What.APPLY.word(), subject, by.actor(), by.reason()));
  }

  public static void addDecision(Transaction tx, What what, int schema, Signature by, Instant now) {
    tx.changeOne(ADD_ON_SCHEMA, what.word(), schema, now.toEpochMilli(), by.actor(), by.reason());
  }

  static List<OperatorAction> list(Snapshot view, Optional<FlowId> flow, long before, int limit) {
    return flow.isPresent()
        ? view.list(LIST_ON_FLOW, OperatorActionTable::act, flow.get().value(), before, limit)
        : view.list(LIST, OperatorActionTable::act, before, limit);
  }

  static OperatorAction act(Row row) {
    return new OperatorAction(
        row.integer("position"),
        Instant.ofEpochMilli(row.integer("at")),
        Word.parse(What.class, row.text("act")).orElseThrow(),
        row.optionalText("flow_id").map(FlowId::new),
        row.optionalText("schema").map(Integer::valueOf),
        new Signature(row.text("actor"), row.text("reason")),
        row.optionalText("event_id")
            .map(id ->
                new OperatorAction.Target(
                    new EventId(id), row.integer("seq"), new Digest(row.text("digest")))),
        row.optionalText("subscription")
            .map(name ->
                new OperatorAction.Handler(name, row.optionalText("seq").map(Long::valueOf))));
  }
}
