package dev.inorder.consumer.model;

import dev.inorder.consumer.model.Projection.Effect;
import dev.inorder.consumer.model.Projection.StepOutcome;
import dev.inorder.consumer.model.Projection.StepOutcome.Applied;
import dev.inorder.consumer.model.Projection.StepOutcome.Blocked;
import dev.inorder.consumer.model.Projection.StepOutcome.Gap;
import dev.inorder.consumer.model.Projection.StepOutcome.Idle;
import dev.inorder.event.ApplyWord;
import dev.inorder.event.Base;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Deletion;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Kind;
import dev.inorder.event.Standing;
import dev.inorder.event.Word;
import dev.inorder.types.FlowType;
import java.time.Instant;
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
    return switch (rules.validate(event.kind(), event.schema(), event.data())) {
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

  /**
   * The record of one applied event.
   *
   * @param position its place in the order in which steps were done; 0 before it has one
   * @param held what the flow held after it
   * @param at when it was done; nothing before it is on disk, and in old databases
   * @param voidedTo if the event was voided, the state that this left the flow in
   */
  public record Effect(
      long position,
      EventId eventId,
      FlowId flowId,
      long seq,
      Kind kind,
      long held,
      Optional<Instant> at,
      Optional<String> voidedTo) {}

  /** The result of trying to apply a flow's next event (protocol.md, Consumer). */
  public sealed interface StepOutcome {

    /** The event is applied, with this new projection and effect. */
    record Applied(Projection moved, Effect effect) implements StepOutcome {}

    /** The event cannot be applied, and holds up all later ones. */
    sealed interface Stalled extends StepOutcome, ApplyRun.Stop {}

    /** The event is in the inbox, but cannot be applied. */
    record Blocked(EventId eventId, long seq, Word reason) implements Stalled {}

    /** The event is missing, and a later one is in the inbox. */
    record Gap(long waitingFor) implements Stalled {}

    /** The event is an erasure, which waits until the earlier events are handled and deleted. */
    record Erasing() implements StepOutcome, ApplyRun.Stop {}

    /** Nothing beyond the last step is here. */
    record Idle() implements StepOutcome, ApplyRun.Stop {}
  }

  /**
   * The result of applying one flow's events.
   *
   * @param applied how many steps it did
   * @param stopped why it ended; {@link Stop#word()} is the protocol's word
   */
  public record ApplyRun(int applied, Stop stopped) {

    /** Why a run ended. */
    public sealed interface Stop
        permits StepOutcome.Stalled, StepOutcome.Erasing, StepOutcome.Idle, Limit {
      default ApplyWord word() {
        return switch (this) {
          case StepOutcome.Blocked ignored -> ApplyWord.BLOCKED;
          case StepOutcome.Gap ignored -> ApplyWord.GAP;
          case StepOutcome.Erasing ignored -> ApplyWord.IDLE;
          case StepOutcome.Idle ignored -> ApplyWord.IDLE;
          case Limit ignored -> ApplyWord.LIMIT;
        };
      }
    }

    /** The run has reached its limit of events. */
    public record Limit() implements Stop {}

    /** A flow that a run over all left short of idle. */
    public record Unfinished(FlowId flow, ApplyRun run) {}

    /**
     * The result of applying the events of all flows.
     *
     * @param stopped limit where the steps ran out; else blocked or gap where any flow is, in that
     *     order; else idle
     * @param unfinished the first {@value RunOverAll#MOST_UNFINISHED} flows that are not idle
     */
    public record RunOverAll(int applied, ApplyWord stopped, List<Unfinished> unfinished) {
      public static final int MOST_UNFINISHED = 500;
    }
  }
}
