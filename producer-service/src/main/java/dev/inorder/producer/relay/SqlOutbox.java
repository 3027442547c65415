package dev.inorder.producer.relay;

import static dev.inorder.producer.store.OutboxTable.INLINE_BYTES;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.model.OperatorAction.OutboxAction;
import dev.inorder.producer.model.OperatorAction.Released;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Outbox.StoredReceipts;
import dev.inorder.producer.store.AcknowledgedTable;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.QuarantineTable;
import dev.inorder.producer.store.RedeliveryTable;
import dev.inorder.producer.store.VoidedTable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The outbox in the producer's database, on both engines. */
public record SqlOutbox(Database database) implements Outbox {
  /** Omits the columns after a large body too: SQLite would read the body to reach them. */
  private static final String UNSENT =
      """
      SELECT position, event_id, flow_id, seq,
        CASE WHEN octet_length(body) <= ?1 THEN body ELSE '' END AS body,
        CASE WHEN octet_length(body) <= ?1 THEN traceparent END AS traceparent, 0 AS accepted,
        CASE WHEN octet_length(body) <= ?1 THEN committed_at END AS committed_at, NULL AS accepted_at
      FROM unsent\
      """;

  private static final String TO_SEND = UNSENT + " WHERE position > ?2 ORDER BY position LIMIT ?3";
  private static final String TO_SEND_OF_FLOW =
      UNSENT + " WHERE flow_id = ?2 ORDER BY seq LIMIT ?3";
  private static final String SKIP =
      """
      SELECT coalesce(
        (SELECT position - 1 FROM unsent
          WHERE position > ? AND NOT (flow_id IN (?)) ORDER BY position LIMIT 1),
        (SELECT max(position) FROM outbox))\
      """;

  private static final String QUARANTINED_FLOWS =
      "SELECT DISTINCT flow_id FROM quarantine WHERE holds = 1";

  @Override
  public Optional<OutboxEntry> find(EventId event) {
    return database.read(
        view -> OutboxTable.find(view, event).map(entry -> shown(view, List.of(entry)).getFirst()));
  }

  @Override
  public List<OutboxEntry> listBySeq(FlowId flow, long afterSeq, int limit) {
    return database.read(
        view -> shown(view, SqlOutboxPages.PAGES.listBySeq(view, flow, afterSeq, limit)));
  }

  @Override
  public List<OutboxEntry> list(Filter filter, long after, int limit) {
    return database.read(view -> shown(view, SqlOutboxPages.list(view, filter, after, limit)));
  }

  @Override
  public List<OutboxEntry> toSend(long after, int limit) {
    return database.read(
        view -> view.list(TO_SEND, OutboxTable::entry, INLINE_BYTES, after, limit));
  }

  @Override
  public List<OutboxEntry> toSend(FlowId flow, int limit) {
    return database.read(
        view -> view.list(TO_SEND_OF_FLOW, OutboxTable::entry, INLINE_BYTES, flow.value(), limit));
  }

  @Override
  public long skip(long after, Set<FlowId> flows) {
    var ids = flows.stream().map(FlowId::value).toList();
    return database.read(view -> view.one(SKIP, row -> row.integer(1), after, ids));
  }

  @Override
  public List<FlowId> quarantinedFlows() {
    return database.read(view -> view.list(QUARANTINED_FLOWS, row -> new FlowId(row.text(1))));
  }

  @Override
  public long countToSend() {
    return database.read(OutboxTable::countToSend);
  }

  @Override
  public StoredReceipts keep(List<Receipt> receipts, Instant now) {
    return database.write(tx -> keep(tx, receipts, now));
  }

  @Override
  public Optional<Released> redeliver(EventId event, Signature by, Instant now) {
    return database.write(
        tx -> OutboxTable.find(tx, event).map(entry -> redeliver(tx, entry, by, now)));
  }

  public static Released redeliver(Transaction tx, OutboxEntry entry, Signature by, Instant now) {
    var released = new Released(entry, by, OutboxAction.REDELIVER);
    RedeliveryTable.add(tx, released, now);
    QuarantineTable.release(tx, entry.eventId());
    OutboxTable.sendAgain(tx, entry.flowId(), entry.seq(), entry.seq());
    return released;
  }

  @Override
  public List<OperatorAction> redeliveries(Optional<FlowId> flow, long before, int limit) {
    return database.read(view -> RedeliveryTable.list(view, flow, before, limit));
  }

  public static StoredReceipts keep(Transaction tx, List<Receipt> receipts, Instant now) {
    var committed = OutboxTable.findAll(tx, receipts.stream().map(Receipt::eventId).toList());
    List<Receipt> leftOut = new ArrayList<>();
    List<OutboxEntry> delivered = new ArrayList<>();
    List<QuarantinedEvent> refused = new ArrayList<>();
    for (var receipt : receipts) {
      var entry = committed.get(receipt.eventId());
      switch (receipt) {
        case Receipt.Delivered(var eventId, var digest)
            when entry != null && digest.equals(OutboxTable.digest(tx, entry)) ->
            delivered.add(entry);
        case Receipt.Quarantine(var event, var reason)
            when entry != null
                && !entry.accepted()
                && !delivered.contains(entry)
                && lockUnlessAcknowledged(tx, entry) -> {
          QuarantineTable.add(tx, event, reason, now);
          VoidedTable.removeRivals(tx, entry.flowId(), entry.seq());
          refused.add(new QuarantinedEvent(entry, reason));
        }
        case Receipt.Delivered ignored -> leftOut.add(receipt);
        case Receipt.Quarantine ignored -> leftOut.add(receipt);
        case Receipt.Deferred ignored -> {}
        case Receipt.Returned ignored -> {}
        case Receipt.Sent ignored -> {}
      }
    }
    QuarantineTable.remove(tx, delivered.stream().map(OutboxEntry::eventId).toList());
    int accepted = OutboxTable.accept(tx, delivered, now);
    return new StoredReceipts(
        leftOut, accepted, delivered, refused, List.copyOf(committed.values()));
  }

  /** Locks first, so that a concurrent acknowledgement is either seen or has to run again. */
  private static boolean lockUnlessAcknowledged(Transaction tx, OutboxEntry entry) {
    QuarantineTable.lockUnaccepted(tx, entry.eventId());
    return !AcknowledgedTable.has(tx, entry);
  }

  private static List<OutboxEntry> shown(Snapshot view, List<OutboxEntry> entries) {
    var voided = VoidedTable.find(view, entries);
    var acknowledged = AcknowledgedTable.positions(view, entries);
    return entries.stream()
        .map(entry ->
            entry.decided(
                entry.accepted() ? Optional.empty() : QuarantineTable.find(view, entry.eventId()),
                voided.isEmpty()
                    ? Optional.empty()
                    : Optional.ofNullable(voided.get(entry.digest())),
                acknowledged))
        .toList();
  }
}
