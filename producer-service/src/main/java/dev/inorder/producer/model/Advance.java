package dev.inorder.producer.model;

import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.Fault;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import dev.inorder.types.FlowType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A request to move a flow one step.
 *
 * @param event what is committed if the request succeeds
 * @param type the definition that the payload was validated against
 * @param amount what the validation found in the payload
 * @param trace where the caller stands in a trace, if it said so
 * @param committedAt when a recovered event was first committed, if that is known
 */
public record Advance(
    Event event,
    Placement placement,
    FlowType type,
    long amount,
    Optional<TraceParent> trace,
    Optional<Instant> committedAt) {
  /** A request for a new event. */
  public Advance(
      Event event, Placement placement, FlowType type, long amount, Optional<TraceParent> trace) {
    this(event, placement, type, amount, trace, Optional.empty());
  }

  /** Which seq the event gets. */
  public enum Placement {
    /** Its own, which is one more than the caller's expected_seq. */
    EXPECTED,

    /** The flow's next, whatever seq it carries so far. */
    END
  }

  public Advance withTrace(Optional<TraceParent> other) {
    return new Advance(event, placement, type, amount, other, committedAt);
  }

  Advance withType(FlowType other) {
    return new Advance(event, placement, other, amount, trace, committedAt);
  }

  boolean isRetryOf(Event recorded) {
    long seq = placement == Placement.END ? recorded.seq() : event.seq();
    return event.at(seq).equals(new EventReader.Reading.Read(recorded));
  }

  AdvanceOutcome.Conflict conflictWith(Event recorded) {
    return new AdvanceOutcome.Conflict(
        event.eventId(), Difference.of(recorded, event, seqMember()));
  }

  /** The conflict with an event whose body was not read. */
  public AdvanceOutcome.Conflict conflictAt(FlowId flow, long seq) {
    return new AdvanceOutcome.Conflict(
        event.eventId(), Difference.ofPlace(flow, seq, event, seqMember()));
  }

  private Optional<String> seqMember() {
    return placement == Placement.END ? Optional.empty() : Optional.of("expected_seq");
  }

  boolean mayFollow(long seq) {
    if (event.kind().isBase()) {
      return event.seq() > seq;
    }
    return placement == Placement.END || event.seq() == seq + 1;
  }

  /** Validates the payload again if the definition has changed since the request was read. */
  List<Fault> faultsUnder(FlowType current) {
    return current.digest().equals(type.digest())
        ? List.of()
        : current.validate(event.kind(), event.schema(), event.data()).faults();
  }
}
