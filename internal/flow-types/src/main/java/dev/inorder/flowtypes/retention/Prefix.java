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
   * Cuts off some of the flow's first events. A damaged one stays until the flow can go as a whole,
   * or is erased.
   */
  Optional<Cut> cut(
      List<StoredStep> steps, FlowType type, Function<StoredStep, Optional<Event>> events) {
    if (!needsBodies(steps)) {
      return Optional.of(
          new Cut(baseSeq(), steps, now, type.shape().isFinal(now.standing().state())));
    }
    var standing = base.map(Base::standing).orElse(type.shape().start());
    var history = base.map(Base::history).orElse(History.START);
    long seq = baseSeq();
    int taken = 0;
    for (; taken < steps.size(); taken++) {
      var step = steps.get(taken);
      var event = events.apply(step);
      if (event.isEmpty() && !now.isErased()) {
        break;
      }
      if (event.isPresent() && step.seq() > seq) {
        standing = type.skip(standing, event.get());
        history = (step.seq() == seq + 1 ? history : History.UNKNOWN).then(event.get());
      }
      seq = step.seq();
    }
    var next =
        new Base(
            now.flowId(),
            now.type(),
            seq,
            new Standing(standing.state(), now.standing().amount()),
            history,
            now.isErased());
    return taken == 0
        ? Optional.empty()
        : Optional.of(new Cut(baseSeq(), steps.subList(0, taken), next, false));
  }
}
