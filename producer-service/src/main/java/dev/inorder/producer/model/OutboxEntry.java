package dev.inorder.producer.model;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Signature;
import dev.inorder.event.StoredBody;
import dev.inorder.event.TraceParent;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/**
 * A committed event in the outbox.
 *
 * @param position its place in the order of the commits
 * @param body its canonical form; empty if a bulk read omitted it because of its size
 * @param trace where its advance stands in a trace, if that is known
 * @param quarantined why and since when it is refused for good; read only where it is shown
 * @param voided who voided it at the consumer; read only where it is shown
 * @param isAcknowledged whether an operator gave up its delivery; read only where it is shown
 */
public record OutboxEntry(
    long position,
    EventId eventId,
    FlowId flowId,
    long seq,
    String body,
    Optional<TraceParent> trace,
    boolean accepted,
    Optional<FlowReport.Quarantined> quarantined,
    Times times,
    Optional<Signature> voided,
    boolean isAcknowledged)
    implements StoredBody {

  /** When an event came how far, where that is known. */
  public record Times(Optional<Instant> committedAt, Optional<Instant> acceptedAt) {}

  /** Whether the consumer has said its last word of it: it has the event, or refuses it. */
  public boolean isSettled() {
    return accepted || isAcknowledged || quarantined.isPresent();
  }

  /** False if the body was omitted: {@link Outbox#find} returns the complete entry. */
  public boolean hasBody() {
    return !body.isEmpty();
  }

  public Digest digest() {
    return Digest.of(body);
  }

  /** The same entry with what the consumer and operators decided about it. */
  public OutboxEntry decided(
      Optional<FlowReport.Quarantined> refusal,
      Optional<Signature> voidedBy,
      Set<Long> acknowledgedPositions) {
    return new OutboxEntry(
        position,
        eventId,
        flowId,
        seq,
        body,
        trace,
        accepted,
        refusal,
        times,
        voidedBy,
        acknowledgedPositions.contains(position));
  }
}
