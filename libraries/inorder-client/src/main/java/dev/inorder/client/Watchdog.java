package dev.inorder.client;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/**
 * Reports batches that do not end. It uses only the clock, so it also notices a thread that waits
 * on a dead connection.
 */
final class Watchdog implements Runnable {
  private static final long INTERVAL = Duration.ofMillis(250).toNanos();

  private final WorkerLoop.Shared shared;
  private final Map<Thread, WorkerLoop> threads;
  private final Duration limit;
  private final Set<Batch> logged = new HashSet<>();

  Watchdog(WorkerLoop.Shared shared, Map<Thread, WorkerLoop> threads, Duration limit) {
    this.shared = shared;
    this.threads = threads;
    this.limit = limit;
  }

  Optional<Throwable> findStuck() {
    return threads.keySet().stream()
        .flatMap(thread -> stuckBatch(thread).map(batch -> describe(thread, batch)).stream())
        .findFirst();
  }

  @Override
  public void run() {
    while (!shared.shutdown().beginsWithin(INTERVAL)) {
      Set<Batch> stuck = new HashSet<>();
      for (var thread : threads.keySet()) {
        stuckBatch(thread).filter(stuck::add).ifPresent(batch -> logOnce(thread, batch));
      }
      if (logged.retainAll(stuck) && logged.isEmpty()) {
        shared.log().info("no batch is stuck any more");
      }
    }
  }

  private void logOnce(Thread thread, Batch batch) {
    // During an outage, which is logged already, every attempt may wait for the pool's timeout.
    boolean isKnown = batch.events().isEmpty() && shared.log().outage().isPresent();
    if (!isKnown && logged.add(batch)) {
      var stuck = describe(thread, batch);
      shared.log().warn(String.valueOf(stuck.getMessage()), stuck);
    }
  }

  private Optional<Batch> stuckBatch(Thread thread) {
    return Optional.ofNullable(threads.get(thread))
        .flatMap(WorkerLoop::batch)
        .filter(batch -> batch.age().compareTo(limit) > 0);
  }

  /** Has the stack trace of the stuck thread. */
  private static Throwable describe(Thread thread, Batch batch) {
    var stuck =
        new TimeoutException(
            "%s is stuck for %d s in %s"
                .formatted(thread.getName(), batch.age().toSeconds(), batch.progress()));
    stuck.setStackTrace(thread.getStackTrace());
    return stuck;
  }
}
