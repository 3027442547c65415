package dev.inorder.consumer.model;

import dev.inorder.consumer.model.StepOutcome.Applied;
import dev.inorder.consumer.model.StepOutcome.Blocked;
import dev.inorder.consumer.model.StepOutcome.Gap;
import dev.inorder.consumer.model.StepOutcome.Idle;
import dev.inorder.event.Base;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Deletion;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Kind;
import dev.inorder.event.Standing;
import dev.inorder.types.FlowType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A flow's state after its applied events. It decides whether the next event can be applied.
 *
 * @param lastSeq the seq of the last applied step; 0 where none is
 * @param history what the applied steps were
 * @param type as {@link Kind#type}
 */
public record Projection(
    FlowId flowId, long lastSeq, Standing standing, History history, Optional<String> type) {
  /** A flow before its first step. */
  public static Projection unknown(FlowId flow) {
    return new Projection(flow, 0, FlowType.START, History.START, Optional.empty());
  }

  /** The only seq that may be applied next: not a later one, however long it has waited. */
  public long nextSeq() {
    return lastSeq + 1;
  }

  public long held() {
    return FlowType.held(standing);
  }

  /**
   * The rule of applying (protocol.md, Consumer).
   *
   * @param next the event at {@link #nextSeq()}, if it is here
   * @param hasLater whether any event beyond that is here
   * @param supported those of the {@link FlowType#switchableSchemas} that are switched on
   * @param types finds the definition of a kind's type
   */
  public StepOutcome decide(
      Optional<Event> next,
      boolean hasLater,
      Set<Integer> supported,
      Function<Kind, Optional<FlowType>> types) {
    if (next.isEmpty()) {
      return hasLater ? new Gap(nextSeq()) : new Idle();
    }
    var event = next.get();
    if (!FlowType.requiredSchema(event).map(supported::contains).orElse(true)) {
      return blocked(event, BlockReason.UNSUPPORTED_SCHEMA);
    }
    return types
        .apply(event.kind())
        .map(rules -> decide(event, rules))
        .orElseGet(() -> blocked(event, BlockReason.UNKNOWN_KIND));
  }

  /**
   * The rule for a voided next event: it counts as a step and its payload is ignored.
   *
   * @param rules the definition of the event's type, if that is registered
   */
  public Applied skip(Event event, Optional<FlowType> rules) {
    var known = rules.orElse(FlowType.UNREGISTERED);
    var to = known.skip(lastSeq == 0 ? known.shape().start() : standing, event);
    return applied(event, to, lastSeq == 0 ? event.kind().type() : type, Optional.of(to.state()));
  }

  /**
   * The rule for a base. A flow that has begun here would miss events, which an operator has to
   * allow.
   *
   * @param unwantedSeq up to this seq the flow's events reach no subscription anyway
   * @param isRestored whether the flow may have begun here before a restore
   */
  public StepOutcome jump(
      Event event, Base base, long unwantedSeq, boolean isRestored, Optional<FlowType> rules) {
    if ((lastSeq > 0 || isRestored) && !base.isErased() && base.seq() > unwantedSeq) {
      return new Blocked(event.eventId(), nextSeq(), Deletion.HISTORY_GONE);
    }
    return rules.isEmpty()
        ? new Blocked(event.eventId(), nextSeq(), BlockReason.UNKNOWN_KIND)
        : applied(event, base.standing(), lastSeq == 0 ? base.type() : type, Optional.empty());
  }

  /**
   * The rule for an erasure whose flow has nothing else left. It needs no definition, and cannot be
   * voided.
   */
  public Applied erase(Event event) {
    return applied(
        event, FlowType.ERASED, lastSeq == 0 ? event.kind().type() : type, Optional.empty());
  }

  /** Works out the state of a flow whose events were all voided before its type was registered. */
  public Projection afterVoided(List<Kind> kinds, FlowType rules) {
    return new Projection(flowId, lastSeq, rules.replay(kinds), history, type);
  }

  private StepOutcome decide(Event event, FlowType rules) {
    return switch (rules.validateCommitted(event.kind(), event.schema(), event.data())) {
      case FlowType.Validation.UnknownVersion ignored ->
          blocked(event, BlockReason.UNSUPPORTED_SCHEMA);
      case FlowType.Validation.Invalid ignored -> blocked(event, BlockReason.INVALID_PAYLOAD);
      case FlowType.Validation.Valid(long amount) -> step(event, rules, amount);
    };
  }

  private StepOutcome step(Event event, FlowType rules, long amount) {
    if (!rules.shape().knows(event.kind())) {
      return blocked(event, BlockReason.UNKNOWN_KIND);
    }
    return rules
        .step(type, standing, event, amount)
        .<StepOutcome>map(to -> applied(event, to, event.kind().type(), Optional.empty()))
        .orElseGet(() -> blocked(event, BlockReason.INVALID_TRANSITION));
  }

  private Applied applied(
      Event event, Standing to, Optional<String> flowType, Optional<String> voidedTo) {
    var moved = new Projection(flowId, event.seq(), to, history.then(event), flowType);
    var effect =
        new Effect(
            0,
            event.eventId(),
            flowId,
            event.seq(),
            event.kind(),
            moved.held(),
            Optional.empty(),
            voidedTo);
    return new Applied(moved, effect);
  }

  private static Blocked blocked(Event event, BlockReason reason) {
    return new Blocked(event.eventId(), event.seq(), reason);
  }
}
