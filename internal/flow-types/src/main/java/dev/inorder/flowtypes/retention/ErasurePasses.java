package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.DeletionLoop.Next;
import dev.inorder.flowtypes.retention.DeletionLoop.Throttle;
import dev.inorder.kit.service.IdleBackoff;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Passes over the flows that are being erased, one transaction per step. */
final class ErasurePasses implements DeletionLoop.Work {
  /** Flows that are finished together, since SQLite's file is swept once for all of them. */
  private static final int FLOWS = 10_000;

  /** Finds the erasures that a replica left when it died. */
  private static final Duration IDLE_POLL = Duration.ofSeconds(30);

  private final DeletionStore deletions;
  private final EventDeleter.Listener listener;
  private final IdleBackoff polling =
      new IdleBackoff(Duration.ofMillis(100), Duration.ofSeconds(5));
  private final Deque<FlowId> left = new ArrayDeque<>();
  private final List<FlowId> cleared = new ArrayList<>();
  private Optional<FlowId> listedUpTo = Optional.empty();
  private boolean wasIdle = true;
  private boolean hasReopened;
  private Optional<Thread> finishing = Optional.empty();
  private boolean isCancelled;

  ErasurePasses(DeletionStore deletions, EventDeleter.Listener listener) {
    this.deletions = deletions;
    this.listener = listener;
  }

  @Override
  public Next step() {
    if (!hasReopened) {
      deletions.reopenErasures();
      hasReopened = true;
    }
    if (left.isEmpty() && cleared.isEmpty() && !list()) {
      return new Next(Duration.ZERO, IDLE_POLL);
    }
    var rest = left.isEmpty() ? finish() : erase(left.removeFirst());
    return new Next(rest, left.isEmpty() && cleared.isEmpty() ? polling.interval() : Duration.ZERO);
  }

  /** Ends a sweep of SQLite's file, which may take minutes. */
  synchronized void cancel() {
    isCancelled = true;
    finishing.ifPresent(Thread::interrupt);
  }

  /** Begins a pass, and returns whether it has any flow. */
  private boolean list() {
    left.addAll(deletions.erasing(listedUpTo, FLOWS));
    if (left.isEmpty() && listedUpTo.isPresent()) {
      left.addAll(deletions.erasing(Optional.empty(), FLOWS));
    }
    listedUpTo = left.size() == FLOWS ? Optional.of(left.getLast()) : Optional.empty();
    if (wasIdle) {
      polling.reset();
    }
    wasIdle = left.isEmpty();
    return !wasIdle;
  }

  /**
   * Somebody waits for an erasure, so it gets a larger share of the time than retention, unless it
   * is held.
   */
  private Duration erase(FlowId flow) {
    long start = System.nanoTime();
    var erased = deletions.erase(flow);
    listener.deleted(erased.deleted());
    if (erased.isCleared()) {
      cleared.add(flow);
    } else if (erased.deleted() > 0) {
      left.addLast(flow);
    } else {
      return Throttle.rest(start, Throttle.REST);
    }
    return Throttle.rest(start, 2);
  }

  /** A sweep slows SQLite's writer, so a longer rest follows. */
  private Duration finish() {
    long start = System.nanoTime();
    var flows = List.copyOf(cleared);
    cleared.clear();
    setFinishing(Optional.of(Thread.currentThread()));
    try {
      deletions.finish(flows).forEach(listener::erased);
    } finally {
      setFinishing(Optional.empty());
    }
    return Duration.ofNanos(3 * (System.nanoTime() - start));
  }

  private synchronized void setFinishing(Optional<Thread> thread) {
    finishing = thread;
    if (isCancelled) {
      thread.ifPresent(Thread::interrupt);
    }
  }
}
