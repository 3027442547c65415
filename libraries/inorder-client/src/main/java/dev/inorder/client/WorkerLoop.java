package dev.inorder.client;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** One thread of a worker: runs batches, and decides what follows a failed one. */
final class WorkerLoop implements Runnable {
  private static final long FIRST_WAIT = Duration.ofMillis(2).toNanos();
  private static final long FIRST_OUTAGE_WAIT = Duration.ofMillis(100).toNanos();
  private static final long LONGEST_OUTAGE_WAIT = Duration.ofSeconds(5).toNanos();

  /** After this many conflicts in a row, an event that was taken alone is backed off. */
  private static final int CONFLICTS = 5;

  /** What the threads of a worker have in common. */
  record Shared(
      Transactions transactions,
      Inbox inbox,
      Handler handler,
      BatchPolicy policy,
      WorkerLog log,
      Duration pollInterval,
      CountDownLatch stop) {}

  private enum Outcome {
    PROGRESS,
    IDLE,
    OUTAGE
  }

  private final Shared shared;
  private final BatchPolicy policy;
  private final WorkerLog log;
  private volatile Batch batch;
  private int conflicts;

  WorkerLoop(Shared shared) {
    this.shared = shared;
    this.policy = shared.policy();
    this.log = shared.log();
    this.batch = new Batch(shared.inbox(), shared.handler());
  }

  @Override
  public void run() {
    long wait = 0;
    while (!isStoppedWithin(wait)) {
      var outcome = step();
      if (outcome != Outcome.OUTAGE) {
        log.available();
      }
      wait =
          switch (outcome) {
            case PROGRESS -> 0;
            case IDLE -> Math.min(Math.max(2 * wait, FIRST_WAIT), shared.pollInterval().toNanos());
            case OUTAGE -> Math.min(Math.max(2 * wait, FIRST_OUTAGE_WAIT), LONGEST_OUTAGE_WAIT);
          };
    }
  }

  void abort() {
    try {
      batch.abort();
    } catch (SQLException e) {
      log.warn("cannot close the connection of a running handler", e);
    }
  }

  private boolean isStoppedWithin(long nanoseconds) {
    try {
      return shared.stop().await(nanoseconds, NANOSECONDS);
    } catch (InterruptedException e) {
      // Only Worker.close ends the loop, not a stray interrupt that was meant for a handler.
      return shared.stop().getCount() == 0;
    }
  }

  private Outcome step() {
    batch = new Batch(shared.inbox(), shared.handler());
    long start = System.nanoTime();
    try {
      shared
          .transactions()
          .run(connection -> {
            if (!policy.isSerial(start) || shared.inbox().tryLock(connection)) {
              batch.takeAndHandle(connection, policy.size());
            }
          });
    } catch (Exception | Error e) {
      return batch.isAborted() ? Outcome.OUTAGE : recover(e);
    }
    if (batch.events().isEmpty()) {
      return Outcome.IDLE;
    }
    conflicts = 0;
    policy.committed(batch.events().size());
    log.handled(batch.events(), Duration.ofNanos(System.nanoTime() - start));
    return Outcome.PROGRESS;
  }

  private Outcome recover(Throwable error) {
    int events = batch.events().size();
    if (SqlErrors.isConflict(error) && (events != 1 || ++conflicts < CONFLICTS)) {
      policy.conflicted(System.nanoTime());
      log.retrying(events, "one batch at a time", error);
      return Outcome.IDLE;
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
    policy.failed();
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
}
