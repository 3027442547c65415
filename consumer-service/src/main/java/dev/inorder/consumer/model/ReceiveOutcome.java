package dev.inorder.consumer.model;

import dev.inorder.event.Difference;
import dev.inorder.event.Digest;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.Fault;
import dev.inorder.event.InboxState;
import dev.inorder.event.ReceiveWord;
import java.util.List;

/** The result of receiving an event, in the order of the checks (protocol.md, Consumer). */
public sealed interface ReceiveOutcome {
  default ReceiveWord word() {
    return switch (this) {
      case InvalidEvent ignored -> ReceiveWord.INVALID_EVENT;
      case Duplicate ignored -> ReceiveWord.DUPLICATE;
      case IdConflict ignored -> ReceiveWord.ID_CONFLICT;
      case SequenceConflict ignored -> ReceiveWord.SEQUENCE_CONFLICT;
      case InboxFull ignored -> ReceiveWord.INBOX_FULL;
      case Accepted ignored -> ReceiveWord.ACCEPTED;
    };
  }

  /** Whether the inbox has the event now, or has had it. */
  default boolean isStored() {
    return this instanceof Accepted || this instanceof Duplicate;
  }

  /** The body is not an event. */
  record InvalidEvent(List<Fault> faults) implements ReceiveOutcome {}

  /** The event was accepted before; {@code state} is its current one. */
  record Duplicate(EventId eventId, Digest digest, InboxState state) implements ReceiveOutcome {}

  /** The id belongs to an event with another body. */
  record IdConflict(Event event, Difference difference) implements ReceiveOutcome {}

  /** The event's place in its flow is held by another event. */
  record SequenceConflict(Event event, EventId holder, boolean isErased) implements ReceiveOutcome {
    public SequenceConflict(Event event, EventId holder) {
      this(event, holder, /* isErased= */ false);
    }
  }

  /** Too much waits in the inbox already, and this is not the next step of its flow. */
  record InboxFull(EventId eventId) implements ReceiveOutcome {}

  /** The event is in the inbox from now on. */
  record Accepted(Event event) implements ReceiveOutcome {}
}
