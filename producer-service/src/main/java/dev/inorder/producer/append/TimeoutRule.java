package dev.inorder.producer.append;

import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.TraceParent;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.Flow;
import dev.inorder.types.FlowType;
import dev.inorder.types.Timeout;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Starts, keeps and fires the timeouts of one type. The SQL function append does the first two. */
public record TimeoutRule(FlowType type) {
  /** By its ID, resume tells a timeout that has fired from an application's event. */
  private static final String ID_PREFIX = "timeout-";

  private static final Pattern ID = Pattern.compile(ID_PREFIX + "[0-9a-f-]{36}");

  /** The step that a due flow takes; none if its state has lost its timeout. */
  public Optional<Committed> fire(Flow flow, Optional<TraceParent> trace, Instant now) {
    return flow.timeoutIn(type)
        .map(timeout -> flow.decide(advance(flow, timeout, trace, now), Optional.empty(), 1))
        // A definition is refused unless its timeouts are legal.
        .map(outcome -> timed(flow, (Committed) outcome, () -> now));
  }

  /**
   * A step with the due time that it leaves its flow with.
   *
   * @param committedAt only asked for if a timeout starts
   */
  Committed timed(Flow before, Committed step, Supplier<Instant> committedAt) {
    var dueAt = dueAt(before, step, committedAt);
    return dueAt.isEmpty()
        ? step
        : new Committed(step.event(), step.flow().withDueAt(dueAt), step.trace());
  }

  private Optional<Instant> dueAt(Flow before, Committed step, Supplier<Instant> committedAt) {
    var event = step.event();
    var after = step.flow();
    var timeout = after.timeoutIn(type).filter(ignored -> !event.kind().isErasure());
    if (event.kind().isBase()) {
      // The deleted events may include a timeout that kept the state.
      timeout =
          timeout.filter(own -> !type.skip(after.standing(), own.kind()).equals(after.standing()));
    } else if (before.seq() > 0 && before.standing().equals(after.standing())) {
      return before.dueAt().filter(ignored -> !isTimeout(before, event));
    }
    return timeout.map(own -> committedAt.get().plus(own.after()));
  }

  private boolean isTimeout(Flow flow, Event event) {
    return flow.timeoutIn(type).filter(own -> own.kind().equals(event.kind())).isPresent()
        && ID.matcher(event.eventId().value()).matches();
  }

  private Advance advance(Flow flow, Timeout timeout, Optional<TraceParent> trace, Instant now) {
    var id = new EventId(ID_PREFIX + EventId.timeOrdered(now).value());
    var event =
        new Event(id, flow.id(), flow.seq() + 1, timeout.kind(), timeout.schema(), Data.EMPTY);
    return new Advance(event, Advance.Placement.EXPECTED, type, 0, trace);
  }
}
