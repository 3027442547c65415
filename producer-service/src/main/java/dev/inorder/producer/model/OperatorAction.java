package dev.inorder.producer.model;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Signature;
import dev.inorder.event.Word;
import java.time.Instant;
import java.util.Optional;

/**
 * An operator's action on an event.
 *
 * @param position its place in the order in which that was asked for
 */
public record OperatorAction(
    long position, Instant at, FlowId flow, EventId event, Signature by, Word action) {

  /** What an operator can do to an event at the producer. */
  public enum OutboxAction implements Word {
    REDELIVER,
    ACKNOWLEDGE,
    REPAIR
  }

  /** An event that no longer holds its flow back, as it stood before, and who decided that. */
  public record Released(OutboxEntry entry, Signature by, OutboxAction action) {
    /** By how many events this changes the backlog. */
    public int backlogChange() {
      return switch (action) {
        case REDELIVER -> entry.accepted() ? 1 : 0;
        // An erasure is appended again.
        case ACKNOWLEDGE ->
            entry.intact().filter(event -> event.kind().isErasure()).isPresent() ? 0 : -1;
        case REPAIR -> 0;
      };
    }
  }

  /** An empty part matches every quarantined event. */
  public record RetryFilter(
      Optional<ReceiveWord> reason,
      Optional<String> type,
      String flowPrefix,
      Optional<EventId> after) {}

  /** A retried event, and why it was quarantined. */
  public record Retried(EventId eventId, FlowId flowId, long seq, String reason) {}
}
