package dev.inorder.producer.model;

import dev.inorder.event.AdvanceWord;
import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.Fault;
import dev.inorder.event.Kind;
import dev.inorder.event.TraceParent;
import dev.inorder.event.Word;
import java.util.List;
import java.util.Optional;

/** The result of an advance, in the order of the checks (protocol.md, Producer). */
public sealed interface AdvanceOutcome {
  default Word word() {
    return switch (this) {
      case Existing ignored -> AdvanceWord.EXISTING;
      case Conflict ignored -> AdvanceWord.CONFLICT;
      case Damaged ignored -> () -> "damaged_event";
      case Restored ignored -> AdvanceWord.RESTORED;
      case BacklogFull ignored -> AdvanceWord.BACKLOG_FULL;
      case Stale ignored -> AdvanceWord.STALE;
      case Invalid ignored -> () -> "invalid_request";
      case InvalidTransition ignored -> AdvanceWord.INVALID_TRANSITION;
      case Committed ignored -> AdvanceWord.COMMITTED;
    };
  }

  /** The event that is committed, by this request or before; nothing where none is. */
  default Optional<Event> onDisk() {
    return switch (this) {
      case Existing(var event, var flow) -> Optional.of(event);
      case Committed(var event, var flow, var trace) -> Optional.of(event);
      case Refusal ignored -> Optional.empty();
    };
  }

  /** Nothing is written. */
  sealed interface Refusal extends AdvanceOutcome {}

  /** The same event was committed before; {@code flow} is the flow's current state. */
  record Existing(Event event, Flow flow) implements AdvanceOutcome {}

  /** The id belongs to another event. */
  record Conflict(EventId eventId, Difference difference) implements Refusal {}

  /** The id belongs to an event whose stored body is damaged, so this may or may not be a retry. */
  record Damaged(EventId eventId) implements Refusal {}

  /** The producer was restored, and might give the step a number that another event has. */
  record Restored() implements Refusal {}

  /** Too many events wait to be accepted. */
  record BacklogFull() implements Refusal {}

  /**
   * The flow is not where the caller believes it to be.
   *
   * @param baseSeq up to which seq its events are deleted, if the request is for one of those; else
   *     0
   */
  record Stale(long currentSeq, long baseSeq) implements Refusal {
    public Stale(long currentSeq) {
      this(currentSeq, 0);
    }
  }

  /**
   * The event turned out invalid in the transaction: its type changed, or its seq made it too
   * large.
   */
  record Invalid(List<Fault> faults) implements Refusal {}

  /**
   * The event is not legal in the flow's state, or is of another type.
   *
   * @param legal the kinds of the event's type that would be legal
   */
  record InvalidTransition(Flow flow, Kind kind, List<Kind> legal) implements Refusal {}

  /** The step is done; {@code flow} is where it led, and {@code trace} is kept beside the event. */
  record Committed(Event event, Flow flow, Optional<TraceParent> trace) implements AdvanceOutcome {}
}
