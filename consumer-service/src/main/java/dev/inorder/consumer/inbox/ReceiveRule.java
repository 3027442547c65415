package dev.inorder.consumer.inbox;

import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.InboxFull;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.event.Base;
import dev.inorder.event.Data;
import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.InboxState;
import dev.inorder.event.StoredBody;
import dev.inorder.types.FlowType;
import java.util.Optional;
import java.util.function.BooleanSupplier;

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
      Event event,
      Optional<InboxEntry> recorded,
      Optional<EventId> holder,
      InboxCapacity capacity) {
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

  /** Whether an event may hold data that an erasure has to delete. */
  public static boolean hasPayload(Event event) {
    return !event.data().equals(Data.EMPTY) && Base.of(event).isEmpty();
  }

  private static Difference difference(InboxEntry stored, Event event) {
    var seq = Optional.of("seq");
    return StoredBody.parse(stored.body())
        .map(intact -> Difference.of(intact, event, seq))
        .orElseGet(() -> Difference.ofPlace(stored.flowId(), stored.seq(), event, seq));
  }

  /**
   * The rule that comes first. It covers an event that cannot be compared with the inbox's event at
   * its seq, because that one is deleted or either is a base.
   *
   * @param applied the event's flow, if that is applied up to its seq. If no stored event then
   *     holds that seq, it was deleted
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
      // This inbox has had another event at the erasure's seq. Dropping the erasure as a duplicate
      // would keep the flow's payloads.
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
}
