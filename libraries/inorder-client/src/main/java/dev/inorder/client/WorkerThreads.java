package dev.inorder.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * The threads of a worker, and a watchdog that replaces one whose handler exceeds its time limit.
 * That uses only the clock, so it also notices a thread that waits on a dead connection.
 */
final class WorkerThreads {
  private static final long INTERVAL = Duration.ofMillis(250).toNanos();

  /** So many replaced threads may be left that have not returned. */
  private static final int ABANDONED = 256;

  private final WorkerLoop.Shared shared;
  private final String name;
  private final Duration stuckAfter;
  private final Duration timeLimit;
  private final Map<Thread, WorkerLoop> threads = new ConcurrentHashMap<>();
  private final Set<Thread> abandoned = new HashSet<>();
  private final Set<Batch> logged = new HashSet<>();
  private int started;

  WorkerThreads(
      WorkerLoop.Shared shared, String subscription, Duration stuckAfter, Duration timeLimit) {
    this.shared = shared;
    this.name = "inorder-" + subscription;
    this.stuckAfter = stuckAfter;
    this.timeLimit = timeLimit;
  }

  void start(int concurrency) {
    for (int i = 0; i < concurrency; i++) {
      start(WorkerLoop::run);
    }
    Thread.ofPlatform().name(name + "-watchdog").daemon().start(this::watch);
  }

  private void start(Consumer<WorkerLoop> run) {
    var loop = new WorkerLoop(shared);
    var thread =
        Thread.ofPlatform()
            .name(name + "-" + ++started)
            .daemon(false)
            .unstarted(() -> run.accept(loop));
    threads.put(thread, loop);
    thread.start();
  }

  /** Waits until the shutdown timeout, and then rolls back what is still running. */
  void awaitEnd() {
    threads.forEach((thread, loop) -> {
      if (!thread.equals(Thread.currentThread()) && !ends(thread)) {
        loop.abort();
        thread.interrupt();
      }
    });
  }

  private boolean ends(Thread thread) {
    try {
      NANOSECONDS.timedJoin(thread, shared.shutdown().timeLeft());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return !thread.isAlive();
  }

  Optional<Throwable> findStuck() {
    return threads.keySet().stream()
        .flatMap(thread -> stuckBatch(thread).map(batch -> describe(thread, batch)).stream())
        .findFirst();
  }

  private void watch() {
    while (!shared.shutdown().beginsWithin(INTERVAL)) {
      Map.copyOf(threads).forEach(this::enforceTimeLimit);
      Set<Batch> stuck = new HashSet<>();
      for (var thread : threads.keySet()) {
        stuckBatch(thread).filter(stuck::add).ifPresent(batch -> logOnce(thread, batch));
      }
      if (logged.retainAll(stuck) && logged.isEmpty()) {
        shared.log().info("no batch is stuck any more");
      }
    }
  }

  private void enforceTimeLimit(Thread thread, WorkerLoop loop) {
    var batch = loop.batch().filter(running -> running.exceeds(timeLimit));
    if (batch.isEmpty()) {
      return;
    }
    var error =
        where(
            thread,
            "The handler did not finish within its time limit of %d ms. It is slow or hangs, or waits for a connection of a pool that is used up"
                .formatted(timeLimit.toMillis()));
    abandoned.removeIf(each -> !each.isAlive());
    boolean isReplaced = abandoned.size() < ABANDONED;
    var event = batch.get().expire(timeLimit, isReplaced ? loop::retire : () -> {});
    if (event.isPresent()) {
      thread.interrupt();
      if (isReplaced) {
        threads.remove(thread);
        abandoned.add(thread);
        start(next -> next.runAfterFailure(event.get(), error));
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
        .filter(batch -> batch.age().compareTo(stuckAfter) > 0);
  }

  private static Throwable describe(Thread thread, Batch batch) {
    return where(
        thread,
        "%s is stuck for %d s in %s"
            .formatted(thread.getName(), batch.age().toSeconds(), batch.progress()));
  }

  /** Has the stack trace of the thread. */
  private static Throwable where(Thread thread, String message) {
    var stuck = new TimeoutException(message);
    stuck.setStackTrace(thread.getStackTrace());
    return stuck;
  }
}
