package dev.inorder.consumer.model;

import dev.inorder.event.Digest;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import dev.inorder.event.StoredBody;
import dev.inorder.event.TraceParent;
import dev.inorder.event.Word;
import java.time.Instant;
import java.util.Optional;

/**
 * An accepted event in the inbox.
 *
 * @param position its place in the order in which events came
 * @param body its canonical form
 * @param context what came beside it
 * @param reason why it is blocked, where it is
 * @param receivedAt when it came; nothing in old databases
 * @param isVoided whether an operator voided it; read only where it is shown or applied
 */
public record InboxEntry(
    long position,
    EventId eventId,
    FlowId flowId,
    long seq,
    String body,
    EventContext context,
    InboxState state,
    Optional<Word> reason,
    Optional<Instant> receivedAt,
    boolean isVoided)
    implements StoredBody {
  /** The row of an event that is accepted from now on. */
  public static InboxEntry pending(Event event, EventContext context, Instant now) {
    return new InboxEntry(
        0,
        event.eventId(),
        event.flowId(),
        event.seq(),
        event.body(),
        context,
        InboxState.PENDING,
        Optional.empty(),
        Optional.of(now),
        false);
  }

  public InboxEntry voided() {
    return new InboxEntry(
        position, eventId, flowId, seq, body, context, state, reason, receivedAt, true);
  }

  public InboxEntry applied() {
    return new InboxEntry(
        position,
        eventId,
        flowId,
        seq,
        body,
        context,
        InboxState.APPLIED,
        reason,
        receivedAt,
        isVoided);
  }

  public Optional<TraceParent> trace() {
    return context.trace();
  }

  /** Whether this is a flow's next step, given that no unapplied event is before it. */
  public boolean follows(Projection flow) {
    return seq == flow.nextSeq() || base().isPresent();
  }

  public Digest digest() {
    return Digest.of(body);
  }

  /** Which entries a list shows; nothing where all are. */
  public record Filter(Optional<FlowId> flow, Optional<InboxState> state) {}
}
