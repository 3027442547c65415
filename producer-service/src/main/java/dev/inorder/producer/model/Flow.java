package dev.inorder.producer.model;

import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.event.FlowShape;
import dev.inorder.event.History;
import dev.inorder.event.Kind;
import dev.inorder.event.Standing;
import dev.inorder.producer.model.AdvanceOutcome.BacklogFull;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.AdvanceOutcome.Existing;
import dev.inorder.producer.model.AdvanceOutcome.InvalidTransition;
import dev.inorder.producer.model.AdvanceOutcome.Stale;
import dev.inorder.types.FlowType;
import dev.inorder.types.Timeout;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A flow as the producer committed it.
 *
 * @param seq the number of its steps so far; 0 for a flow that does not exist yet
 * @param history what these steps were
 * @param type as {@link Kind#type}; empty before the first step
 * @param dueAt when the timeout of its state is due, if one is running
 */
public record Flow(
    FlowId id,
    long seq,
    Standing standing,
    History history,
    Optional<String> type,
    Optional<Instant> dueAt) {
  /** A flow without a running timeout. */
  public Flow(FlowId id, long seq, Standing standing, History history, Optional<String> type) {
    this(id, seq, standing, history, type, Optional.empty());
  }

  public Flow withDueAt(Optional<Instant> other) {
    return new Flow(id, seq, standing, history, type, other);
  }

  /** A flow before its first step. */
  public static Flow unknown(FlowId id) {
    return new Flow(id, 0, FlowType.START, History.START, Optional.empty());
  }

  /**
   * The advance rule (outcomes.md), first match first.
   *
   * @param recorded the event that was committed before under the id of the request, if one was
   * @param room how many more events may wait to be accepted
   */
  public AdvanceOutcome decide(Advance request, Optional<Event> recorded, int room) {
    if (recorded.isPresent()) {
      var event = recorded.get();
      return request.isRetryOf(event) ? new Existing(event, this) : request.conflictWith(event);
    }
    if (room == 0) {
      return new BacklogFull();
    }
    if (!request.mayFollow(seq)) {
      return new Stale(seq);
    }
    return switch (request
        .event()
        .at(request.event().kind().isBase() ? request.event().seq() : seq + 1)) {
      case EventReader.Reading.Read(var event) -> step(request, event);
      case EventReader.Reading.NotAnEvent(var faults) -> new AdvanceOutcome.Invalid(faults);
    };
  }

  /** Decides under the definition that is stored now, which may not be the request's. */
  public AdvanceOutcome decide(
      Advance request, Optional<FlowType> stored, Optional<Event> recorded, int room) {
    var faults =
        stored
            .map(request::faultsUnder)
            .orElseGet(() -> List.of(FlowType.unknown(request.event().kind())));
    return faults.isEmpty()
        ? decide(request.withType(stored.orElseThrow()), recorded, room)
        : new AdvanceOutcome.Invalid(faults);
  }

  /** The timeout of its state. A definition may lose it while the flow still has a due time. */
  public Optional<Timeout> timeoutIn(FlowType rules) {
    return Optional.ofNullable(rules.timeouts().get(standing.state()));
  }

  private AdvanceOutcome step(Advance request, Event event) {
    return request
        .type()
        .step(type, standing, event, request.amount())
        .map(to -> new Flow(id, event.seq(), to, history.then(event), event.kind().type()))
        .<AdvanceOutcome>map(moved -> new Committed(event, moved, request.trace()))
        .orElseGet(() -> illegal(request.type().shape(), event.kind()));
  }

  private InvalidTransition illegal(FlowShape shape, Kind kind) {
    var from = seq == 0 ? new Flow(id, 0, shape.start(), history, kind.type()) : this;
    return new InvalidTransition(
        from,
        kind,
        from.type.equals(kind.type()) ? shape.stepsFrom(from.standing.state()) : List.of());
  }

  /** Which flows a list shows; an empty part matches all. */
  public record Filter(Optional<String> type, Optional<String> state) {}
}
