package dev.inorder.system.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inbox.InboxCapacity;
import dev.inorder.consumer.inbox.ReceiveRule;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.Projection;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.model.StepOutcome.Applied;
import dev.inorder.consumer.model.StepOutcome.Gap;
import dev.inorder.consumer.model.StepOutcome.Idle;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.InboxState;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.AdvanceOutcome.Existing;
import dev.inorder.producer.model.AdvanceOutcome.Stale;
import dev.inorder.producer.model.Flow;
import dev.inorder.system.SampleFlow.Script;
import dev.inorder.types.FlowType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Every state that two flows of three steps can get into, with messages in any order, one of them
 * twice, and one crash that forgets whatever is on the way. The rules are the real ones.
 */
class EveryInterleavingTest {
  private static final int AMOUNT = 3;
  private static final int STEPS = 3;
  private static final Clients CLIENTS =
      new Clients(List.of(Script.BUILT_IN, Script.BUILT_IN), STEPS + 1);
  private static final List<Event> EVENTS = CLIENTS.steps().toList();
  private static final int ALL = (1 << EVENTS.size()) - 1;

  /**
   * Where everything stands: each a set of events, a bit for each.
   *
   * @param sent what is on its way to the consumer
   * @param receipts what is on its way back
   * @param left what may still happen of what happens once, {@link #DOUBLE} and {@link #CRASH}
   */
  private record State(
      int committed, int sent, int inbox, int receipts, int accepted, int applied, int left) {
    static final int DOUBLE = 1;
    static final int CRASH = 2;

    /** A number that no other state has. Millions of them compare much faster than records. */
    long key() {
      long bits = 0;
      for (int set : new int[] {committed, sent, inbox, receipts, accepted, applied, left}) {
        bits = (bits << EVENTS.size()) | set;
      }
      // An odd factor keeps the numbers distinct, and spreads their hashes.
      return bits * 0x9E3779B97F4A7C15L;
    }

    static State start() {
      return new State(0, 0, 0, 0, 0, 0, DOUBLE | CRASH);
    }

    State committing(int event) {
      return new State(committed | event, sent, inbox, receipts, accepted, applied, left);
    }

    State sending(int event) {
      return new State(committed, sent | event, inbox, receipts, accepted, applied, left);
    }

    State receiving(int event) {
      return new State(
          committed, sent & ~event, inbox | event, receipts | event, accepted, applied, left);
    }

    State receivingTheFirstOfTwo(int event) {
      return new State(
          committed, sent, inbox | event, receipts | event, accepted, applied, left & ~DOUBLE);
    }

    State accepting(int event) {
      return new State(committed, sent, inbox, receipts & ~event, accepted | event, applied, left);
    }

    State applying(int event) {
      return new State(committed, sent, inbox, receipts, accepted, applied | event, left);
    }

    State crashing() {
      return new State(committed, 0, inbox, 0, accepted, applied, left & ~CRASH);
    }
  }

  // These keep the result of each rule by its inputs; see question().
  private final Map<Integer, Boolean> commits = new HashMap<>();
  private final Map<Integer, Boolean> receives = new HashMap<>();
  private final Map<Integer, Boolean> applies = new HashMap<>();

  @Test
  @Tag("proof")
  void whateverHappensEveryWayEndsWithEveryStepAppliedOnceAndInOrder() {
    Set<Long> seen = new HashSet<>();
    var open = new ArrayDeque<State>();
    Set<State> ends = new HashSet<>();
    open.add(State.start());
    while (!open.isEmpty()) {
      var state = open.remove();
      if (seen.add(state.key())) {
        requireSound(state);
        var next = next(state);
        open.addAll(next);
        if (next.isEmpty()) {
          ends.add(state);
        }
      }
    }
    assertThat(seen).hasSize(2_130_970);
    assertThat(ends)
        .containsExactlyInAnyOrder(
            new State(ALL, 0, ALL, 0, ALL, ALL, State.DOUBLE),
            new State(ALL, 0, ALL, 0, ALL, ALL, 0));
  }

  private List<State> next(State state) {
    List<State> next = new ArrayList<>();
    for (int i = 0; i < EVENTS.size(); i++) {
      int event = 1 << i;
      if (commits(ofFlow(state.committed, i), i)) {
        next.add(state.committing(event));
      }
      if (isIn(state.committed, event)
          && !isIn(state.sent | state.receipts | state.accepted, event)) {
        next.add(state.sending(event));
      }
      if (isIn(state.sent, event)) {
        requireReceived(isIn(state.inbox, event), i);
        next.add(state.receiving(event));
        if (isIn(state.left, State.DOUBLE)) {
          next.add(state.receivingTheFirstOfTwo(event));
        }
      }
      if (isIn(state.receipts, event)) {
        next.add(state.accepting(event));
      }
      if (applies(ofFlow(state.applied, i), ofFlow(state.inbox, i), i)) {
        next.add(state.applying(event));
      }
    }
    if (isIn(state.left, State.CRASH)) {
      next.add(state.crashing());
    }
    return next;
  }

  /** Whether the producer's rule commits this step, which it must if it is the next. */
  private boolean commits(int committed, int i) {
    return commits.computeIfAbsent(
        question(committed, 0, i),
        ignored -> {
          var flow = Flow.unknown(EVENTS.get(i).flowId());
          for (int step = 0; isIn(committed, 1 << step); step++) {
            flow = ((Committed) decide(flow, first(i) + step, Optional.empty())).flow();
          }
          var recorded = Optional.of(EVENTS.get(i)).filter(_ -> isIn(committed, place(i)));
          return switch (decide(flow, i, recorded)) {
            case Committed _ when (committed + 1) == place(i) -> true;
            case Existing _ when recorded.isPresent() -> false;
            case Stale _ when (committed + 1) < place(i) -> false;
            case AdvanceOutcome other -> throw new Violation(EVENTS.get(i) + ": " + other);
          };
        });
  }

  private static AdvanceOutcome decide(Flow flow, int i, Optional<Event> recorded) {
    return flow.decide(
        new Advance(
            EVENTS.get(i), Advance.Placement.EXPECTED, FlowType.BUILT_IN, AMOUNT, Optional.empty()),
        recorded,
        1);
  }

  private void requireReceived(boolean isKnown, int i) {
    receives.computeIfAbsent(
        question(isKnown ? 1 : 0, 0, i),
        ignored -> {
          var event = EVENTS.get(i);
          var recorded = Optional.of(entry(event)).filter(_ -> isKnown);
          var holder = Optional.<EventId>of(event.eventId()).filter(_ -> isKnown);
          var room =
              new InboxCapacity(
                  InboxLimits.DEFAULT, 0, () -> 0, () -> Projection.unknown(event.flowId()));
          assertThat(ReceiveRule.decide(event, recorded, holder, room))
              .isInstanceOf(isKnown ? Duplicate.class : Accepted.class);
          return true;
        });
  }

  /** Whether the consumer's rule applies this step, which it must if it is next and here. */
  private boolean applies(int applied, int inbox, int i) {
    return applies.computeIfAbsent(
        question(applied, inbox, i),
        ignored -> {
          if (applied + 1 != place(i)) {
            return false;
          }
          var projection = Projection.unknown(EVENTS.get(i).flowId());
          for (int step = 0; isIn(applied, 1 << step); step++) {
            var event = Optional.of(EVENTS.get(first(i) + step));
            projection =
                ((Applied)
                        projection.decide(
                            event, true, Set.of(1), _ -> Optional.of(FlowType.BUILT_IN)))
                    .moved();
          }
          var here = Optional.of(EVENTS.get(i)).filter(_ -> isIn(inbox, place(i)));
          boolean isBeyond = inbox > applied;
          return switch (projection.decide(
              here, isBeyond, Set.of(1), _ -> Optional.of(FlowType.BUILT_IN))) {
            case Applied _ when here.isPresent() -> true;
            case Gap _ when here.isEmpty() && isBeyond -> false;
            case Idle _ when here.isEmpty() && !isBeyond -> false;
            case StepOutcome other -> throw new Violation(EVENTS.get(i) + ": " + other);
          };
        });
  }

  /** Applied is accepted, accepted is committed, and each flow's are its first steps. */
  private static void requireSound(State state) {
    boolean isSound =
        isIn(state.committed, state.inbox)
            && isIn(state.inbox, state.accepted | state.receipts | state.applied)
            && List.of(0, STEPS).stream()
                .allMatch(i ->
                    isPrefix(ofFlow(state.committed, i)) && isPrefix(ofFlow(state.applied, i)));
    if (!isSound) {
      throw new Violation("must not be: " + state);
    }
  }

  private static boolean isPrefix(int steps) {
    return (steps & (steps + 1)) == 0;
  }

  private static boolean isIn(int set, int events) {
    return (set & events) == events;
  }

  /** The steps of one flow that are in a set. */
  private static int ofFlow(int set, int i) {
    return (set >> first(i)) & ((1 << STEPS) - 1);
  }

  /** A step among those of its flow. */
  private static int place(int i) {
    return 1 << (i % STEPS);
  }

  /** The first step of the flow of a step. */
  private static int first(int i) {
    return i - i % STEPS;
  }

  private static InboxEntry entry(Event event) {
    return new InboxEntry(
        1,
        event.eventId(),
        event.flowId(),
        event.seq(),
        event.body(),
        EventContext.UNKNOWN,
        InboxState.PENDING,
        Optional.empty(),
        Optional.empty(),
        false);
  }

  /** Packs two sets of one flow's steps, and an event's index, into one number. */
  private static int question(int first, int second, int i) {
    return (((i << STEPS) | first) << STEPS) | second;
  }
}
