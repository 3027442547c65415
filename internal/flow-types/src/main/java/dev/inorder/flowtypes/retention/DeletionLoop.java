package dev.inorder.flowtypes.retention;

import dev.inorder.kit.service.Loop;
import java.time.Duration;
import java.util.function.Consumer;

/** Repeats one kind of deletion once it is started, and remembers whether that fails. */
final class DeletionLoop implements AutoCloseable {
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(5);
  private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

  private final Work work;
  private final Consumer<Throwable> failures;
  private final Loop loop;
  private volatile boolean isStarted;
  private volatile boolean isClosed;
  private volatile boolean isFailing;
  private long restUntil = System.nanoTime();

  /** A transaction or so of the work. */
  @FunctionalInterface
  interface Work {
    Next step();
  }

  /**
   * What follows a step.
   *
   * @param rest what waking does not cut short
   * @param idle how long nothing is to be done unless the loop is woken; zero in the middle of a
   *     pass
   */
  record Next(Duration rest, Duration idle) {}

  DeletionLoop(String name, Work work, Consumer<Throwable> failures) {
    this.work = work;
    this.failures = failures;
    this.loop = Loop.start(name, this::step, failures);
  }

  void start() {
    isStarted = true;
    loop.wake();
  }

  void wake() {
    loop.wake();
  }

  /** From a failure until a pass has come to its end. */
  boolean isFailing() {
    return isFailing;
  }

  /** Reports no more failures, since the work may be interrupted. */
  void stop() {
    isClosed = true;
  }

  @Override
  public void close() {
    stop();
    loop.close();
  }

  private Duration step() {
    long left = restUntil - System.nanoTime();
    if (!isStarted || left > 0) {
      return isStarted ? Duration.ofNanos(left) : UNTIL_WOKEN;
    }
    var next = tryStep();
    restUntil = System.nanoTime() + next.rest.toNanos();
    return next.rest.plus(next.idle);
  }

  private Next tryStep() {
    try {
      var next = work.step();
      if (!next.idle.isZero()) {
        isFailing = false;
      }
      return next;
    } catch (RuntimeException e) {
      if (!isFailing && !isClosed) {
        failures.accept(e);
      }
      isFailing = true;
      return new Next(AFTER_FAILURE, Duration.ZERO);
    }
  }
}
