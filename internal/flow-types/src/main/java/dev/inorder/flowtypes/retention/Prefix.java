package dev.inorder.flowtypes.retention;

import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.History;
import dev.inorder.event.Standing;
import dev.inorder.types.FlowType;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What deletion needs to know of a flow.
 *
 * @param now where the flow stands, as the base that deleting all of it would leave
 * @param base where it stood after the events that are deleted already
 * @param keptFrom the seq of its erasure, which is never deleted; otherwise beyond every seq
 * @param hold what keeps one of its events. That also keeps the later ones.
 */
public record Prefix(
    Base now, Optional<Base> base, long keptFrom, Function<StoredStep, Optional<Hold>> hold) {
  long baseSeq() {
    return base.map(Base::seq).orElse(0L);
  }

  /** Whether the new base has to be worked out from the bodies. */
  boolean needsBodies(List<StoredStep> steps) {
    return steps.getLast().seq() != now.seq();
  }

  /**
   * Cuts off some of the flow's first events. A damaged one leaves the state as it is, and the
   * history unknown.
   */
  Cut cut(List<StoredStep> steps, FlowType type, Function<StoredStep, Optional<Event>> events) {
    if (!needsBodies(steps)) {
      return new Cut(baseSeq(), steps, now, type.shape().isFinal(now.standing().state()));
    }
    var standing = base.map(Base::standing).orElse(type.shape().start());
    var history = base.map(Base::history).orElse(History.START);
    long seq = baseSeq();
    for (var step : steps) {
      if (step.seq() > seq) {
        var event = events.apply(step);
        var before = step.seq() == seq + 1 ? history : History.UNKNOWN;
        history = event.map(before::then).orElse(History.UNKNOWN);
        standing = event.isPresent() ? type.skip(standing, event.get()) : standing;
        seq = step.seq();
      }
    }
    var reached = new Standing(standing.state(), now.standing().amount());
    return new Cut(
        baseSeq(),
        steps,
        new Base(now.flowId(), now.type(), seq, reached, history, now.isErased()),
        false);
  }
}
