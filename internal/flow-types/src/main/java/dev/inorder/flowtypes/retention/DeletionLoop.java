package dev.inorder.flowtypes.retention;

import dev.inorder.kit.service.Loop;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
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

  /**
   * How long one round of retention rests after a transaction: long enough not to be noticed,
   * unless new events have outrun it for some time. A burst is made up for later.
   */
  static final class Throttle {
    /** How many times as long as it worked it rests. */
    static final int REST = 15;

    private static final double SHORT_REST = 0.5;

    /** A transaction that waited for a lock earns no long rest. */
    private static final Duration LONGEST_REST = Duration.ofSeconds(2);

    /** After this long without a new event there is nobody to disturb. */
    private static final Duration QUIET = Duration.ofSeconds(2);

    /** It has to delete this many times what arrives, so that a backlog shrinks. */
    private static final double LEAD = 1.2;

    private static final Duration LONGEST_PATIENCE = Duration.ofHours(1);

    /** How far it may fall behind, which lets a database grow by about a tenth. */
    private final Duration patience;

    private long newest;
    private long steppedAt;
    private long arrivedAt;

    /**
     * The events that it should have deleted by now, and the nanoseconds in which they added up.
     */
    private double debt;

    private double behind;

    /** Times are those of {@link System#nanoTime}. */
    Throttle(Duration period, long now) {
      this.patience = Collections.min(List.of(period.dividedBy(10), LONGEST_PATIENCE));
      this.steppedAt = now;
      this.arrivedAt = now;
    }

    /** So many times as long as has passed since a {@link System#nanoTime}. */
    static Duration rest(long start, double times) {
      return Duration.ofNanos(
          Math.min((long) (times * (System.nanoTime() - start)), LONGEST_REST.toNanos()));
    }

    /** Returns how many times as long as this window took it should rest. */
    double after(DeletionStore.Window window, long now) {
      long arrived = newest == 0 ? 0 : Math.max(0, window.newest() - newest);
      newest = Math.max(newest, window.newest());
      double owed = debt + LEAD * arrived;
      debt = Math.max(0, owed - window.deleted());
      behind = debt == 0 ? 0 : (behind + (now - steppedAt)) * debt / owed;
      steppedAt = now;
      if (arrived > 0) {
        arrivedAt = now;
      }
      boolean mayHurry = behind > patience.toNanos() || now - arrivedAt > QUIET.toNanos();
      return mayHurry && window.deleted() > 0 ? SHORT_REST : REST;
    }
  }
}
