package dev.inorder.producer.relay;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Signature;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.model.OperatorAction.Released;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads committed events and records their delivery. Each method is one whole transaction. */
public interface Outbox {

  Optional<OutboxEntry> find(EventId event);

  /** Entries in the order of the commits, behind a position. */
  List<OutboxEntry> list(Filter filter, long after, int limit);

  /** The entries of one flow in seq order, including archived ones. */
  List<OutboxEntry> listBySeq(FlowId flow, long afterSeq, int limit);

  /** Unsent events after a position, in commit order. Large bodies are omitted. */
  List<OutboxEntry> toSend(long after, int limit);

  /** Unsent events of one flow, in seq order. Large bodies are omitted. */
  List<OutboxEntry> toSend(FlowId flow, int limit);

  /** The position up to which all unsent events after {@code after} belong to these flows. */
  long skip(long after, Set<FlowId> flows);

  long countToSend();

  /** The flows that a quarantined event holds back. */
  List<FlowId> quarantinedFlows();

  /** Keeps what the receipts say: delivered events become accepted, refused ones quarantined. */
  StoredReceipts keep(List<Receipt> receipts, Instant now);

  /**
   * Schedules an event for redelivery, and records who requested it. The event is not accepted
   * until the consumer says so again, and no longer holds its flow if it was quarantined.
   *
   * @return nothing where there is no such event
   */
  Optional<Released> redeliver(EventId event, Signature by, Instant now);

  /**
   * Lists the operator actions, the newest first.
   *
   * @param flow the events of one flow, or of all where empty
   * @param before only what was asked for before this position
   */
  List<OperatorAction> redeliveries(Optional<FlowId> flow, long before, int limit);

  /**
   * Which entries a list shows.
   *
   * @param flow those of one flow, or of all where empty
   */
  record Filter(Optional<FlowId> flow, Which which) {}

  /** The entries of a list, by how far they have come. */
  enum Which {
    ALL,
    ACCEPTED,
    TO_SEND,
    /** The events that were permanently rejected, and hold their flows. */
    QUARANTINED
  }

  /**
   * The result of storing receipts.
   *
   * @param leftOut those that do not fit what was committed: an unknown id, the digest of another
   *     body, or the refusal of what is accepted
   * @param accepted how many events they made accepted
   * @param delivered the events that the consumer has, as they stood before; large bodies are
   *     omitted
   * @param refused those that it refuses for good
   * @param named every committed event that a receipt names, like {@code delivered}
   */
  record StoredReceipts(
      List<Receipt> leftOut,
      int accepted,
      List<OutboxEntry> delivered,
      List<QuarantinedEvent> refused,
      List<OutboxEntry> named) {

    /** The flows of which something may have changed. */
    public Set<FlowId> changed() {
      return Stream.concat(delivered.stream(), refused.stream().map(QuarantinedEvent::entry))
          .map(OutboxEntry::flowId)
          .collect(toSet());
    }
  }

  /** An event that the consumer rejects permanently, with its result code. */
  record QuarantinedEvent(OutboxEntry entry, ReceiveWord reason) {}
}
