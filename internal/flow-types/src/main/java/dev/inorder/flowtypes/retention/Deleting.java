package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import dev.inorder.kit.service.IdleBackoff;
import dev.inorder.kit.service.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Deletes the old events of one database and finishes its erasures, on a thread of its own. */
public final class Deleting implements AutoCloseable {
  private static final Duration LONGEST_ROUND_INTERVAL = Duration.ofMinutes(10);

  /** Finds the erasures that a replica left when it died. */
  private static final Duration IDLE_POLL = Duration.ofSeconds(30);

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);

  /** A transaction that waited for a lock earns no long rest. */
  private static final Duration LONGEST_REST = Duration.ofSeconds(2);

  private final Deletions deletions;
  private final Optional<Duration> period;
  private final InstantSource clock;
  private final Listener listener;
  private final Throttle throttle = new Throttle();
  private final IdleBackoff polling =
      new IdleBackoff(Duration.ofMillis(100), Duration.ofSeconds(5));
  private final Loop loop;
  private volatile boolean isStarted;
  private volatile boolean isErasureDue = true;
  private volatile Optional<Instant> heldSince = Optional.empty();
  private volatile boolean isFailing;
  private volatile boolean isClosed;
  private Optional<Thread> finishing = Optional.empty();

  private Optional<ErasurePass> pass = Optional.empty();
  private boolean wasErasing;
  private Optional<FlowId> erasedUpTo = Optional.empty();
  private Optional<Place> place = Optional.empty();
  private Optional<Instant> heldInRound = Optional.empty();
  private long nextPass = System.nanoTime();
  private long earliestPass = System.nanoTime();
  private long nextRound = System.nanoTime();
  private long restUntil = System.nanoTime();

  /** Hears what is on disk, and what failed. */
  public interface Listener {
    void deleted(int events);

    void erased(FlowId flow);

    void failed(Throwable cause);
  }

  /**
   * Prepares to delete once it is {@linkplain #start started}.
   *
   * @param period how long events are kept; without it only erasures delete
   */
  public Deleting(
      Deletions deletions, Optional<Duration> period, InstantSource clock, Listener listener) {
    this.deletions = deletions;
    this.period = period;
    this.clock = clock;
    this.listener = listener;
    this.loop = Loop.start("deleting", this::step, listener::failed);
  }

  public void start() {
    isStarted = true;
    loop.wake();
  }

  /** There may be a new erasure. */
  public void wake() {
    isErasureDue = true;
    loop.wake();
  }

  public Deletions deletions() {
    return deletions;
  }

  public Optional<Duration> period() {
    return period;
  }

  /** When the oldest event that the last round found held should have been deleted. */
  public Optional<Instant> heldSince() {
    return heldSince.flatMap(at -> period.map(at::plus));
  }

  public boolean isFailing() {
    return isFailing;
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
      finishing.ifPresent(Thread::interrupt);
    }
    loop.close();
  }

  /** Waking must not cut a rest short. */
  private Duration step() {
    if (!isStarted) {
      return IDLE_POLL;
    }
    if (isOver(restUntil)) {
      var rest = tryWork();
      restUntil = System.nanoTime() + rest.toNanos();
    }
    boolean isWorking = pass.isPresent() || place.isPresent();
    long now = System.nanoTime();
    long idle =
        isWorking
            ? 0
            : Math.min(untilPass(), period.isPresent() ? nextRound - now : Long.MAX_VALUE);
    return Duration.ofNanos(Math.max(0, Math.max(idle, restUntil - now)));
  }

  private Duration tryWork() {
    try {
      var rest = erase().plus(deleteOld());
      isFailing = false;
      return rest.compareTo(LONGEST_REST) < 0 ? rest : LONGEST_REST;
    } catch (RuntimeException e) {
      if (!isFailing && !isClosed) {
        listener.failed(e);
      }
      isFailing = true;
      return AFTER_FAILURE;
    }
  }

  private Duration erase() {
    if (pass.isEmpty() && untilPass() <= 0) {
      isErasureDue = false;
      pass = Optional.of(new ErasurePass(deletions, erasedUpTo));
      boolean isErasing = pass.get().hasNext() || erasedUpTo.isPresent();
      if (isErasing && !wasErasing) {
        polling.reset();
      }
      wasErasing = isErasing;
    }
    if (pass.isEmpty()) {
      return Duration.ZERO;
    }
    var current = pass.get();
    if (current.hasNext()) {
      long start = System.nanoTime();
      listener.deleted(current.next());
      // Somebody waits for an erasure, so it gets a larger share than retention, unless it is held.
      return since(start).multipliedBy(current.wasHeld() ? Throttle.REST : 2);
    }
    pass = Optional.empty();
    erasedUpTo = current.last();
    nextPass = System.nanoTime();
    finish(current);
    nextPass = System.nanoTime() + (wasErasing ? polling.interval() : IDLE_POLL).toNanos();
    return Duration.ZERO;
  }

  /** Sweeping a large SQLite file takes minutes and slows its writer, so a longer rest follows. */
  private void finish(ErasurePass current) {
    long start = System.nanoTime();
    setFinishing(Optional.of(Thread.currentThread()));
    try {
      current.finish().forEach(listener::erased);
    } finally {
      setFinishing(Optional.empty());
      earliestPass = System.nanoTime() + since(start).multipliedBy(3).toNanos();
    }
  }

  private synchronized void setFinishing(Optional<Thread> thread) {
    finishing = thread;
    if (isClosed) {
      thread.ifPresent(Thread::interrupt);
    }
  }

  private Duration deleteOld() {
    if (period.isEmpty() || (place.isEmpty() && !isOver(nextRound))) {
      return Duration.ZERO;
    }
    long start = System.nanoTime();
    if (place.isEmpty()) {
      place = Optional.of(Place.START);
      nextRound =
          start
              + Collections.min(List.of(period.get().dividedBy(2), LONGEST_ROUND_INTERVAL))
                  .toNanos();
      heldInRound = Optional.empty();
      throttle.reset();
    }
    var window = deletions.delete(place.get(), clock.instant().minus(period.get()));
    listener.deleted(window.deleted());
    heldInRound =
        Stream.concat(heldInRound.stream(), window.held().keySet().stream().map(StoredStep::at))
            .min(Comparator.naturalOrder());
    place = window.next();
    if (place.isEmpty() || heldInRound.isPresent()) {
      heldSince = heldInRound;
    }
    return throttle.after(since(start), window);
  }

  private long untilPass() {
    long now = System.nanoTime();
    return Math.max(earliestPass - now, isErasureDue ? 0 : nextPass - now);
  }

  private static boolean isOver(long nanos) {
    return System.nanoTime() - nanos >= 0;
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
