package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.retention.DeletionLoop.Next;
import dev.inorder.flowtypes.retention.DeletionLoop.Throttle;
import dev.inorder.flowtypes.retention.DeletionStore.ScanPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Deletes the old events of one database and finishes its erasures, each on a thread of its own.
 */
public final class EventDeleter implements AutoCloseable {
  private final DeletionStore deletions;
  private final Optional<Duration> period;
  private final ErasurePasses passes;
  private final Optional<RetentionRounds> rounds;
  private final DeletionLoop erasing;
  private final List<DeletionLoop> loops;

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
  public EventDeleter(
      DeletionStore deletions, Optional<Duration> period, InstantSource clock, Listener listener) {
    this.deletions = deletions;
    this.period = period;
    passes = new ErasurePasses(deletions, listener);
    rounds = period.map(duration -> new RetentionRounds(deletions, duration, clock, listener));
    erasing = new DeletionLoop("erasure", passes, listener::failed);
    loops =
        Stream.concat(
                Stream.of(erasing),
                rounds.stream().map(each -> new DeletionLoop("retention", each, listener::failed)))
            .toList();
  }

  public void start() {
    loops.forEach(DeletionLoop::start);
  }

  /** There may be a new erasure. */
  public void wake() {
    erasing.wake();
  }

  public DeletionStore deletions() {
    return deletions;
  }

  public Optional<Duration> period() {
    return period;
  }

  /** When the oldest event that is held should have been deleted. */
  public Optional<Instant> heldSince() {
    return rounds.flatMap(RetentionRounds::heldSince);
  }

  public boolean isFailing() {
    return loops.stream().anyMatch(DeletionLoop::isFailing);
  }

  @Override
  public void close() {
    loops.forEach(DeletionLoop::stop);
    passes.cancel();
    loops.forEach(DeletionLoop::close);
  }

  /** Walks over the old events again and again, one transaction per step. */
  static final class RetentionRounds implements DeletionLoop.Work {
    private static final Duration LONGEST_INTERVAL = Duration.ofMinutes(10);

    private final DeletionStore deletions;
    private final Duration period;
    private final InstantSource clock;
    private final EventDeleter.Listener listener;
    private volatile Optional<Instant> oldestHeld = Optional.empty();
    private Optional<Instant> heldInRound = Optional.empty();
    private Optional<ScanPosition> place = Optional.empty();
    private Throttle throttle;
    private long roundStart;

    RetentionRounds(
        DeletionStore deletions,
        Duration period,
        InstantSource clock,
        EventDeleter.Listener listener) {
      this.deletions = deletions;
      this.period = period;
      this.clock = clock;
      this.listener = listener;
      this.throttle = new Throttle(period, System.nanoTime());
    }

    /** When the oldest event that the latest round found held should have been deleted. */
    Optional<Instant> heldSince() {
      return oldestHeld.map(at -> at.plus(period));
    }

    @Override
    public Next step() {
      long start = System.nanoTime();
      if (place.isEmpty()) {
        roundStart = start;
        heldInRound = Optional.empty();
        throttle = new Throttle(period, start);
      }
      var window =
          deletions.delete(place.orElse(ScanPosition.START), new Cutoff(clock.instant(), period));
      listener.deleted(window.deleted());
      heldInRound =
          Stream.concat(heldInRound.stream(), window.held().keySet().stream().map(StoredStep::at))
              .min(Comparator.naturalOrder());
      place = window.next();
      if (place.isEmpty() || heldInRound.isPresent()) {
        oldestHeld = heldInRound;
      }
      var rest = Throttle.rest(start, throttle.after(window, System.nanoTime()));
      long interval = Math.min(period.toMillis() / 2, LONGEST_INTERVAL.toMillis());
      var left = Duration.ofMillis(interval).minusNanos(System.nanoTime() - roundStart).minus(rest);
      return new Next(
          rest,
          place.isPresent() ? Duration.ZERO : Collections.max(List.of(left, Duration.ofMillis(1))));
    }
  }
}
