package dev.inorder.kit.service;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Repeats a step on a thread of its own until it is closed. Each step says how long to wait before
 * the next; waking ends the wait, and is not lost when it comes while a step runs.
 */
public final class Loop implements AutoCloseable {
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  private static final ThreadLocal<CompletableFuture<?>> POSTPONED =
      ThreadLocal.withInitial(() -> CompletableFuture.completedFuture(true));

  private static final ThreadLocal<Loop> OF_THREAD = new ThreadLocal<>();

  private final CountDownLatch begin = new CountDownLatch(1);
  private final Signal signal = new Signal();
  private final Step step;
  private final Consumer<Throwable> failures;
  private final ExecutorService executor;
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  private Loop(String name, Step step, Consumer<Throwable> failures) {
    this.step = step;
    this.failures = failures;
    this.executor = Executors.newSingleThreadExecutor(Thread.ofPlatform().name(name).factory());
  }

  /** One step of the work; it returns how long to wait before the next. */
  @FunctionalInterface
  public interface Step {
    Duration run() throws InterruptedException;
  }

  /**
   * Starts to repeat.
   *
   * @param failures told of a step that threw; the next one follows after a second
   */
  public static Loop start(String name, Step step, Consumer<Throwable> failures) {
    var loop = new Loop(name, step, failures);
    var _ = POSTPONED.get().thenRun(loop.begin::countDown);
    loop.executor.execute(loop::repeat);
    return loop;
  }

  /**
   * Runs the wiring of a service. The loops that this thread starts meanwhile take their first step
   * only when the future has completed.
   */
  public static <T> T postponedUntil(CompletableFuture<?> due, Supplier<T> wiring) {
    POSTPONED.set(due);
    try {
      return wiring.get();
    } finally {
      POSTPONED.remove();
    }
  }

  /** Ends the wait, or skips the next one. */
  public void wake() {
    signal.raise();
  }

  /**
   * Ends the calling thread's step if its loop has been closed, by an exception that the loop does
   * not report. Work that takes many transactions calls this between them. It does nothing on a
   * thread that is not a loop's.
   */
  public static void endStepIfClosed() {
    var loop = OF_THREAD.get();
    if (loop != null && loop.closed) {
      throw new Closed();
    }
  }

  private static final class Closed extends RuntimeException {
    Closed() {
      super("the service is stopping");
    }
  }

  /** Lets the running step end and starts no other. Only a {@link StopDeadline} limits the wait. */
  @Override
  public void close() {
    closed = true;
    begin.countDown();
    wake();
    // A thread that has yet to begin takes no step.
    StopDeadline.waitFor(requireNonNullElse(thread, Thread.currentThread()), executor::close);
  }

  private void repeat() {
    thread = Thread.currentThread();
    OF_THREAD.set(this);
    try {
      begin.await();
      for (long seen = signal.last(); !closed; seen = signal.last()) {
        signal.awaitAfter(seen, runStep());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Duration runStep() throws InterruptedException {
    try {
      return step.run();
    } catch (Closed e) {
      return Duration.ZERO;
    } catch (RuntimeException | Error e) {
      failures.accept(e);
      return AFTER_FAILURE;
    }
  }
}
