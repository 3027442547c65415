package dev.inorder.consumer.apply;

import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.event.ApplyWord;
import dev.inorder.event.FlowId;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.service.Signal;
import dev.inorder.kit.service.SteadyClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Calls the {@link Applier} for each flow that has received an event. At the start and on request
 * it visits every flow with unapplied events. A stalled flow costs nothing until it changes.
 */
public final class ApplyLoop implements AutoCloseable {
  private static final int FLOWS_IN_A_ROUND = 500;
  private static final int STEPS_IN_A_TURN = 64;
  private static final Duration UNTIL_WOKEN = Duration.ofHours(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private final Applier applier;
  private final Inbox inbox;
  private final InstantSource clock;
  private final Consumer<ApplyEvent> events;

  private final SequencedSet<FlowId> woken = new LinkedHashSet<>();

  /** When each failed flow comes again. Only the loop's thread uses it. */
  private final SequencedMap<FlowId, Instant> failed = new LinkedHashMap<>();

  private Optional<Sweep> sweep = Optional.of(Sweep.START);

  /** Flows in the next round. */
  private int most = FLOWS_IN_A_ROUND;

  private final Signal rounds = new Signal();
  private volatile boolean isInRound;
  private final Loop loop;

  private ApplyLoop(
      Applier applier, Inbox inbox, InstantSource clock, Consumer<ApplyEvent> events) {
    this.applier = applier;
    this.inbox = inbox;
    this.clock = new SteadyClock(clock);
    this.events = events;
    this.loop = Loop.start("apply", this::round, e -> events.accept(new ApplyEvent.LoopFailed(e)));
  }

  /** Starts with every flow that has something to apply. */
  public static ApplyLoop start(
      Applier applier, Inbox inbox, InstantSource clock, Consumer<ApplyEvent> events) {
    return new ApplyLoop(applier, inbox, clock, events);
  }

  /** The position of a sweep over all flows with unapplied events. */
  private record Sweep(Optional<FlowId> after) {
    static final Sweep START = new Sweep(Optional.empty());
  }

  /** Schedules flows that have received an event. */
  public void received(Collection<FlowId> flows) {
    addWoken(flows);
    loop.wake();
  }

  /** Waits until every flow that was announced has gone as far as it can, at most so long. */
  public void awaitIdle(Duration longest) throws InterruptedException {
    long end = System.nanoTime() + longest.toNanos();
    for (long seen = rounds.last();
        !isIdle() && end - System.nanoTime() > 0;
        seen = rounds.last()) {
      rounds.awaitAfter(seen, Duration.ofNanos(end - System.nanoTime()));
    }
  }

  private synchronized boolean isIdle() {
    return woken.isEmpty() && !isInRound;
  }

  /** Starts a new sweep over all flows with unapplied events. */
  public void lookAgain() {
    synchronized (this) {
      sweep = Optional.of(Sweep.START);
    }
    loop.wake();
  }

  @Override
  public void close() {
    loop.close();
  }

  private Duration round() {
    // First what can fail: a flow that was taken from the woken must get its turn.
    addWoken(takeSwept());
    isInRound = true;
    var flows = takeWoken();
    if (!flows.isEmpty()) {
      takeTurns(flows);
    }
    isInRound = false;
    rounds.raise();
    // Alone: it would fail the others each time they meet.
    takeFailed().ifPresent(this::retry);
    return untilNextRound();
  }

  /**
   * All flows share one attempt, which a single flow can fail. Ever smaller rounds then find that
   * flow, in few attempts even if the storage fails for every flow.
   */
  private void takeTurns(List<FlowId> flows) {
    try {
      var runs = applier.apply(flows, STEPS_IN_A_TURN);
      putBack(flows.subList(runs.size(), flows.size()));
      most = Math.min(2 * most, FLOWS_IN_A_ROUND);
      addWoken(
          IntStream.range(0, runs.size())
              .filter(i -> isUnfinished(runs.get(i)))
              .mapToObj(flows::get)
              .toList());
    } catch (RuntimeException | Error e) {
      if (flows.size() == 1) {
        fail(flows.getFirst(), e);
      } else {
        most = flows.size() / 2;
        putBack(flows);
      }
    }
  }

  /** After a failure a flow goes step by step, so that what can be done is done. */
  private void retry(FlowId flow) {
    try {
      int steps = 0;
      while (steps < STEPS_IN_A_TURN && isUnfinished(applier.apply(flow, 1))) {
        steps++;
      }
      if (steps == STEPS_IN_A_TURN) {
        addWoken(List.of(flow));
      }
    } catch (RuntimeException | Error e) {
      fail(flow, e);
    }
  }

  private static boolean isUnfinished(ApplyRun run) {
    return run.stopped().word() == ApplyWord.LIMIT;
  }

  private synchronized void addWoken(Collection<FlowId> flows) {
    woken.addAll(flows);
  }

  private synchronized void putBack(List<FlowId> flows) {
    flows.reversed().forEach(woken::addFirst);
  }

  private synchronized List<FlowId> takeWoken() {
    woken.removeAll(failed.keySet());
    List<FlowId> taken = new ArrayList<>();
    while (!woken.isEmpty() && taken.size() < most) {
      taken.add(woken.removeFirst());
    }
    return taken;
  }

  /** The flow that failed first, when its time has come. */
  private Optional<FlowId> takeFailed() {
    if (failed.isEmpty() || clock.instant().isBefore(failed.firstEntry().getValue())) {
      return Optional.empty();
    }
    return Optional.of(failed.pollFirstEntry().getKey());
  }

  private List<FlowId> takeSwept() {
    var current = sweep();
    if (current.isEmpty()) {
      return List.of();
    }
    var flows = inbox.flowsToApply(current.get().after(), FLOWS_IN_A_ROUND / 2);
    synchronized (this) {
      // A sweep that was requested meanwhile starts at the first flow, and must not be overwritten.
      if (sweep.equals(current)) {
        boolean isDone = flows.size() < FLOWS_IN_A_ROUND / 2;
        sweep = isDone ? Optional.empty() : Optional.of(new Sweep(Optional.of(flows.getLast())));
      }
    }
    return flows;
  }

  /** The sweep pauses while the woken flows fill a whole round. */
  private synchronized Optional<Sweep> sweep() {
    return woken.size() < FLOWS_IN_A_ROUND ? sweep : Optional.empty();
  }

  private void fail(FlowId flow, Throwable cause) {
    // A look at every flow may find it before its time; that does not put the time off.
    failed.putIfAbsent(flow, clock.instant().plus(AFTER_FAILURE));
    events.accept(new ApplyEvent.TurnFailed(flow, cause));
  }

  private synchronized Duration untilNextRound() {
    if (!woken.isEmpty() || sweep.isPresent()) {
      return Duration.ZERO;
    }
    return failed.isEmpty()
        ? UNTIL_WOKEN
        : Duration.between(clock.instant(), failed.firstEntry().getValue());
  }
}
