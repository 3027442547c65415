package dev.inorder.consumer.inbox;

import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.InboxFull;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.event.Base;
import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.InboxState;
import dev.inorder.event.StoredBody;
import dev.inorder.types.FlowType;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Decides from its envelope whether a received event is new, a duplicate or a conflict. The first
 * match counts (protocol.md, Consumer).
 */
public final class ReceiveRule {
  private ReceiveRule() {}

  /**
   * Decides on an event that came.
   *
   * @param recorded what the inbox has under the id of the event
   * @param holder which event has its place in the flow
   * @param capacity what capacity there is for it
   */
  public static ReceiveOutcome decide(
      Event event, Optional<InboxEntry> recorded, Optional<EventId> holder, Capacity capacity) {
    if (recorded.isPresent()) {
      var entry = recorded.get();
      return entry.body().equals(event.body())
          ? new Duplicate(entry.eventId(), entry.digest(), entry.state())
          : new IdConflict(event, difference(entry, event));
    }
    if (holder.isPresent()) {
      return new SequenceConflict(event, holder.get());
    }
    return capacity.isFor(event) ? new Accepted(event) : new InboxFull(event.eventId());
  }

  private static Difference difference(InboxEntry stored, Event event) {
    var seq = Optional.of("seq");
    return StoredBody.parse(stored.body())
        .map(intact -> Difference.of(intact, event, seq))
        .orElseGet(() -> Difference.ofPlace(stored.flowId(), stored.seq(), event, seq));
  }

  /**
   * The rule that comes first, for an event that cannot be compared because one of the two is
   * deleted.
   *
   * @param applied the event's flow, if that is applied up to its seq
   * @param isSeqReused whether the commit times suggest a restore between the deleted event and
   *     this one
   */
  static Optional<ReceiveOutcome> ofDeleted(
      Event event,
      Optional<EventId> holder,
      Optional<Projection> applied,
      BooleanSupplier isSeqReused) {
    boolean isDeleted = applied.isPresent() && holder.filter(id -> !Base.isId(id)).isEmpty();
    if (isDeleted
        && event.kind().isErasure()
        && !applied.get().standing().equals(FlowType.ERASED)) {
      // The flow went on with other events here, so nothing would be erased.
      return Optional.of(new SequenceConflict(event, holder.orElse(event.eventId())));
    }
    if (isDeleted && !event.kind().isBase() && isSeqReused.getAsBoolean()) {
      return Optional.of(new SequenceConflict(event, holder.orElse(event.eventId())));
    }
    if (isDeleted || (holder.isPresent() && Base.of(event).isPresent())) {
      return Optional.of(
          new Duplicate(
              event.eventId(),
              event.digest(),
              applied.isPresent() ? InboxState.APPLIED : InboxState.PENDING));
    }
    return Optional.empty();
  }

  /**
   * What room one more event finds in the inbox. The two that are dear to look up are looked up
   * only where they count.
   *
   * @param waiting events that are not yet applied
   * @param waitingOfFlow those of the event's flow; a count that may stop at the limit
   * @param projection how far the event's flow is applied
   */
  public record Capacity(
      InboxLimits limits,
      long waiting,
      LongSupplier waitingOfFlow,
      Supplier<Projection> projection) {

    /** The next step of a flow always has room: it is what the others wait for. */
    boolean isFor(Event event) {
      return !isFull() || event.kind().isBase() || event.seq() == projection.get().nextSeq();
    }

    private boolean isFull() {
      boolean mayFlowBeFull = waiting >= limits.flow();
      return waiting >= limits.inbox()
          || (mayFlowBeFull && waitingOfFlow.getAsLong() >= limits.flow());
    }
  }
}
