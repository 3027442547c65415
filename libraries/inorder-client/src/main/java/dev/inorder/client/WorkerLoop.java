package dev.inorder.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * One thread of a worker. It runs each {@link Batch} of a subscription in a transaction, and
 * decides what follows a failed one.
 */
final class WorkerLoop implements Runnable {
  private static final long FIRST_WAIT = Duration.ofMillis(2).toNanos();
  private static final long FIRST_OUTAGE_WAIT = Duration.ofMillis(100).toNanos();
  private static final long LONGEST_OUTAGE_WAIT = Duration.ofSeconds(5).toNanos();

  /** While wake-ups arrive, an earlier poll would find nothing. */
  private static final long FIRST_WAIT_IF_WOKEN = Duration.ofMillis(25).toNanos();

  /** Events come in bursts under load, and the time between two is no reason for small batches. */
  private static final long PAUSE = Duration.ofMillis(100).toNanos();

  /** After this many conflicts in a row, an event that was taken alone is backed off. */
  private static final int CONFLICTS = 5;

  /** What the threads of a worker have in common. */
  record Shared(
      Transactions transactions,
      Inbox inbox,
      Declaration declaration,
      KindCheck kindCheck,
      Handler handler,
      BatchPolicy policy,
      WorkerLog log,
      Duration pollInterval,
      Wakeup wakeup,
      Shutdown shutdown) {}

  private enum Outcome {
    HANDLED,
    PROGRESS,
    IDLE,
    CONFLICT,
    OUTAGE
  }

  private final Shared shared;
  private final BatchPolicy policy;
  private final WorkerLog log;
  private final AdaptiveBatchSize batchSize;
  private volatile @Nullable Batch current;
  private int conflicts;
  private long committedAt = System.nanoTime();

  WorkerLoop(Shared shared, int batchSize) {
    this.shared = shared;
    this.policy = shared.policy();
    this.log = shared.log();
    this.batchSize = new AdaptiveBatchSize(batchSize);
  }

  @Override
  public void run() {
    long wait = 0;
    boolean wasWoken = false;
    long signals = 0;
    long pollInterval =
        Math.min(shared.pollInterval().toNanos(), shared.declaration().longestWait());
    while (!shared.shutdown().hasBegun()) {
      var batch = new Batch(shared);
      current = batch;
      var outcome = step(batch);
      // A wake-up is about one source, and a take reads only one. If the only wake-up has been
      // served, another take would find nothing.
      if (signals == 1 && batch.isPartial() && outcome == Outcome.HANDLED) {
        outcome = Outcome.IDLE;
        wait = 0;
      }
      current = null;
      if (outcome == Outcome.OUTAGE) {
        log.outage().ifPresent(shared.declaration()::repeatAfter);
      } else {
        log.available();
      }
      wait =
          switch (outcome) {
            case HANDLED, PROGRESS -> 0;
            case IDLE -> doubled(wait, wasWoken ? FIRST_WAIT_IF_WOKEN : FIRST_WAIT, pollInterval);
            case CONFLICT -> doubled(wait, FIRST_WAIT, pollInterval);
            case OUTAGE -> doubled(wait, FIRST_OUTAGE_WAIT, LONGEST_OUTAGE_WAIT);
          };
      if (outcome == Outcome.IDLE) {
        signals = shared.wakeup().await(wait);
        wasWoken = signals > 0;
      } else if (!shared.shutdown().beginsWithin(wait)) {
        signals = 0;
      }
    }
  }

  /** Empty while the thread waits for its next poll. */
  Optional<Batch> batch() {
    return Optional.ofNullable(current);
  }

  void abort() {
    var batch = current;
    if (batch == null || batch.isAborted()) {
      return;
    }
    var progress = batch.progress();
    try {
      batch.abort();
    } catch (SQLException e) {
      log.warn("cannot close the connection of a running handler", e);
    }
    log.abandoned(progress);
  }

  private static long doubled(long wait, long first, long longest) {
    return Math.min(Math.max(2 * wait, first), longest);
  }

  private Outcome step(Batch batch) {
    if (System.nanoTime() - committedAt > PAUSE) {
      batchSize.restart();
    }
    try {
      shared.declaration().runIfDue(shared.transactions(), log);
      shared.kindCheck().runIfDue(shared.transactions(), log);
      shared
          .transactions()
          .run(connection -> {
            if (!policy.isSerial(System.nanoTime()) || shared.inbox().tryLock(connection)) {
              batch.takeAndHandle(connection, policy.size(batchSize.size()));
            }
          });
    } catch (Exception | Error e) {
      return batch.isAborted() ? Outcome.OUTAGE : recover(batch, e);
    }
    if (batch.events().isEmpty()) {
      return Outcome.IDLE;
    }
    conflicts = 0;
    policy.settled(batch.events().size());
    batchSize.committed(batch.events().size(), batch.handling());
    log.handled(batch.events(), batch.age());
    committedAt = System.nanoTime();
    return Outcome.HANDLED;
  }

  private Outcome recover(Batch batch, Throwable error) {
    int events = batch.events().size();
    // A failed event is retried alone, and failing again says nothing about the others.
    if (events != 1) {
      batchSize.restart();
    }
    if (SqlErrors.isConflict(error) && (events != 1 || ++conflicts < CONFLICTS)) {
      policy.conflicted(System.nanoTime());
      log.retrying(events, "one batch at a time", error);
      return Outcome.CONFLICT;
    }
    if (events == 0 || batch.lostConnection(error)) {
      log.unavailable(error);
      return Outcome.OUTAGE;
    }
    var culprit = batch.culprit(error);
    if (culprit.isPresent()) {
      return fail(culprit.get(), error);
    }
    policy.failedAmong(events);
    log.retrying(events, "them singly", error);
    return Outcome.PROGRESS;
  }

  private Outcome fail(ReceivedEvent event, Throwable error) {
    conflicts = 0;
    policy.settled(1);
    try {
      shared.transactions().run(connection -> shared.inbox().fail(connection, event, error));
      return Outcome.PROGRESS;
    } catch (Exception | Error e) {
      log.unavailable(e);
      return Outcome.OUTAGE;
    } finally {
      log.failed(event, error);
    }
  }

  /**
   * Sizes one thread's batches by the time that its handler takes. A batch locks its flows and
   * cannot commit in part, so a long one keeps work from other threads and is lost to a timeout or
   * shutdown.
   */
  static final class AdaptiveBatchSize {
    private static final long TARGET = Duration.ofMillis(100).toNanos();

    private final int limit;
    private int size = 1;

    AdaptiveBatchSize(int limit) {
      this.limit = limit;
    }

    int size() {
      return size;
    }

    /** Grows to at most twice a batch that was really handled. */
    void committed(int events, Duration handling) {
      long fitting = TARGET * events / Math.max(1, handling.toNanos());
      int proven = Math.min(limit, Math.max(size, 2 * events));
      size = Math.clamp(fitting, 1, proven);
    }

    /** After a pause or a rollback, the past says little about the next events. */
    void restart() {
      size = 1;
    }
  }

  /** Whether a worker is stopping, and how long its batches have left. Times are in nanoseconds. */
  static final class Shutdown {
    private final CountDownLatch begun = new CountDownLatch(1);
    private final Duration timeout;
    private volatile long deadline;

    Shutdown(Duration timeout) {
      this.timeout = timeout;
    }

    /** Only the first call starts the timeout. */
    synchronized void begin() {
      if (!hasBegun()) {
        deadline = System.nanoTime() + timeout.toNanos();
        begun.countDown();
      }
    }

    boolean hasBegun() {
      return begun.getCount() == 0;
    }

    long timeLeft() {
      return hasBegun() ? deadline - System.nanoTime() : Long.MAX_VALUE;
    }

    boolean beginsWithin(long time) {
      try {
        return begun.await(time, NANOSECONDS);
      } catch (InterruptedException e) {
        // A stray interrupt that was meant for a handler does not stop the worker.
        return hasBegun();
      }
    }
  }

  /** Ends one thread's wait. A signal that finds no thread waiting is kept for the next. */
  static final class Wakeup {
    private long signals;
    private boolean isClosed;

    synchronized void signal() {
      signals++;
      notify();
    }

    /** Ends the wait of a thread that is waiting now, and counts as no signal. */
    synchronized void nudge() {
      notify();
    }

    /** Ends all waits, now and later. */
    synchronized void close() {
      isClosed = true;
      notifyAll();
    }

    /** Returns the number of signals. Without one, it may also return before the time is over. */
    synchronized long await(long nanoseconds) {
      try {
        if (signals == 0 && !isClosed) {
          NANOSECONDS.timedWait(this, nanoseconds);
        }
      } catch (InterruptedException e) {
        // A stray interrupt that was meant for a handler only ends this wait.
      }
      long count = signals;
      signals = 0;
      return count;
    }
  }
}
