package dev.inorder.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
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
      Optional<AroundTransaction> around,
      int batchLimit,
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

  /** Rolls back the transaction that has only looked for an event. */
  private static final class Looked extends Exception {
    Looked() {
      super(null, null, false, false);
    }
  }

  private final Shared shared;
  private final BatchPolicy policy;
  private final WorkerLog log;
  private final AdaptiveBatchSize batchSize;
  private volatile @Nullable Batch current;
  private final Deque<ReceivedEvent> rolledBack = new ArrayDeque<>();
  private volatile boolean isRetired;
  private int conflicts;
  private long committedAt = System.nanoTime();

  WorkerLoop(Shared shared) {
    this.shared = shared;
    this.policy = shared.policy();
    this.log = shared.log();
    this.batchSize = new AdaptiveBatchSize(shared.batchLimit());
  }

  /** Takes the place of a thread whose handler has exceeded its time limit. */
  void runAfterFailure(ReceivedEvent event, Throwable error) {
    fail(event, error);
    run();
  }

  /** Ends the loop when its batch returns, because another thread has taken its place. */
  void retire() {
    isRetired = true;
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
      if (isRetired) {
        return;
      }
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
    batch.abort();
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
      var own = Optional.ofNullable(rolledBack.peek());
      var event = own.isPresent() || shared.around().isEmpty() ? own : look();
      if (event.isPresent()) {
        return runChosen(
            batch,
            event.get(),
            own.map(Inbox.Request::forRolledBack).orElse(Inbox.Request.forLookedAt(event.get())));
      }
      if (shared.around().isEmpty()) {
        take(batch, Inbox.Request.forAny(batchSize.size()));
      }
    } catch (Exception | Error e) {
      return recover(batch, e);
    }
    return committed(batch);
  }

  private Optional<ReceivedEvent> look() throws Exception {
    var found = new AtomicReference<Optional<ReceivedEvent>>(Optional.empty());
    try {
      shared
          .transactions()
          .run(connection -> {
            found.set(shared.inbox().take(connection, Inbox.Request.LOOK).stream().findFirst());
            throw new Looked();
          });
    } catch (Looked _) {
      // The transaction has rolled back, as intended.
    }
    return found.get();
  }

  /** The hook sees the transaction's error, but cannot change what follows from it. */
  private Outcome runChosen(Batch batch, ReceivedEvent event, Inbox.Request request) {
    var hasRun = new AtomicBoolean();
    var failure = new AtomicReference<@Nullable Throwable>();
    Callable<Boolean> transaction =
        () -> {
          if (!hasRun.getAndSet(true)) {
            try {
              take(batch, request);
            } catch (Exception | Error e) {
              failure.set(e);
              throw e;
            }
          }
          return true;
        };
    try {
      shared.around().orElse((_, own) -> own.call()).run(event, transaction);
      if (!hasRun.get()) {
        throw new IllegalStateException("AroundTransaction must call its second argument");
      }
    } catch (Exception | Error e) {
      if (!hasRun.get()) {
        rolledBack.poll();
        return fail(event, e);
      }
      if (failure.get() == null) {
        log.warn("AroundTransaction failed after the commit", e);
      }
    }
    var error = failure.get();
    var outcome = error == null ? committed(batch) : recover(batch, error);
    // Another thread was faster, and more events may be waiting.
    return outcome == Outcome.IDLE && batch.hasTaken() ? Outcome.PROGRESS : outcome;
  }

  private void take(Batch batch, Inbox.Request request) throws Exception {
    try {
      shared
          .transactions()
          .run(connection -> {
            if (!policy.isSerial(System.nanoTime()) || shared.inbox().tryLock(connection)) {
              batch.takeAndHandle(connection, request);
            }
          });
    } finally {
      if (request.mayRetake() && batch.hasTaken()) {
        rolledBack.poll();
      }
    }
  }

  private Outcome committed(Batch batch) {
    if (batch.events().isEmpty()) {
      return Outcome.IDLE;
    }
    conflicts = 0;
    batchSize.committed(batch.events().size(), batch.handling());
    log.handled(batch.events(), batch.age());
    committedAt = System.nanoTime();
    return Outcome.HANDLED;
  }

  private Outcome recover(Batch batch, Throwable error) {
    if (batch.isAborted()) {
      return Outcome.OUTAGE;
    }
    int events = batch.events().size();
    // A failed event is retried alone, and failing again says nothing about the others.
    if (events != 1) {
      batchSize.restart();
    }
    if (SqlErrors.isConflict(error) && (events != 1 || ++conflicts < CONFLICTS)) {
      policy.conflicted(System.nanoTime());
      retakeSingly(batch);
      log.retrying(events, "one batch at a time", error);
      return Outcome.CONFLICT;
    }
    if (events == 0 || batch.lostConnection(error)) {
      retakeSingly(batch);
      log.unavailable(error);
      return Outcome.OUTAGE;
    }
    var culprit = batch.culprit(error);
    if (culprit.isPresent()) {
      return fail(culprit.get(), error);
    }
    retakeSingly(batch);
    log.retrying(events, "them singly", error);
    return Outcome.PROGRESS;
  }

  /** No other thread takes these until the consumer has counted their rollback. */
  private void retakeSingly(Batch batch) {
    batch.events().reversed().forEach(rolledBack::push);
  }

  private Outcome fail(ReceivedEvent event, Throwable error) {
    conflicts = 0;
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
}
