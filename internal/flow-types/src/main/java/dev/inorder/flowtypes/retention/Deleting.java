package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Deletes the old events of one database and finishes its erasures, each on a thread of its own.
 */
public final class Deleting implements AutoCloseable {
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
  public Deleting(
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
}
