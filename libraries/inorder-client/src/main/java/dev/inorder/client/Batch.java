package dev.inorder.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Takes a subscription's next events with the SQL function {@code take}, and passes each to the
 * {@link Handler} in the same transaction. They are handled when it commits. Other threads may ask
 * for the batch's {@link #age} and {@link #progress}, and {@link #abort} it.
 */
final class Batch {
  private static final int VALIDATION_SECONDS = 5;

  /** Half the shortest transaction timeout that Spring or JDBC can express. */
  private static final Duration MAY_TIME_OUT = Duration.ofMillis(500);

  private final WorkerLoop.Shared shared;
  private final long start = System.nanoTime();
  private volatile List<ReceivedEvent> events = List.of();
  private volatile @Nullable ReceivedEvent running;
  private volatile long calledAt;
  private boolean isInHandler;
  private Duration handling = Duration.ZERO;
  private boolean isDisconnected;
  private boolean isPartial;
  private boolean hasTaken;
  private @Nullable Connection inUse;
  private volatile boolean isAborted;

  Batch(WorkerLoop.Shared shared) {
    this.shared = shared;
  }

  void takeAndHandle(Connection connection, Inbox.Request request) throws Exception {
    use(connection);
    try {
      if (shared.shutdown().hasBegun()) {
        return;
      }
      var taken = shared.inbox().take(connection, request);
      if (shared.around().isPresent()
          && !taken.stream().map(Inbox.Request::choiceOf).allMatch(request.choice()::equals)) {
        throw new SQLException("AroundTransaction needs a node of release 0.6 or later", "0A000");
      }
      events = taken;
      hasTaken = true;
      int limit = request.limit();
      isPartial = events.size() < limit && events.stream().allMatch(event -> event.attempt() <= 1);
      if (events.size() == limit) {
        // More may be waiting, which another thread can handle meanwhile.
        shared.wakeup().nudge();
      }
      if (!events.isEmpty()) {
        var guard = new BatchGuard(connection);
        handle(connection, guard);
        shared.transactions().beforeCommit(connection, last -> guard.release());
      }
    } finally {
      use(null);
    }
  }

  private void handle(Connection connection, BatchGuard guard) throws Exception {
    var guarded = guard.forHandler();
    try {
      long latest = 0;
      for (int done = 0; done < events.size(); done++) {
        requireTimeFor(events.size() - done, latest);
        var event = events.get(done);
        latest = call(guarded, event);
        handling = handling.plusNanos(latest);
        requireNotAborted();
        guard.requireOpen();
      }
      running = null;
    } catch (Exception | Error e) {
      isDisconnected = !connection.isValid(VALIDATION_SECONDS);
      throw e;
    } finally {
      // A leftover interrupt would fail the pool's next call.
      Thread.interrupted();
    }
  }

  /** Returns the nanoseconds that the handler has taken. */
  private long call(Connection guarded, ReceivedEvent event) throws Exception {
    calledAt = System.nanoTime();
    running = event;
    setInHandler(true);
    try {
      shared.handler().handle(guarded, event);
    } finally {
      setInHandler(false);
    }
    return System.nanoTime() - calledAt;
  }

  private synchronized void setInHandler(boolean value) {
    isInHandler = value;
  }

  synchronized boolean exceeds(Duration timeLimit) {
    return isInHandler && !isAborted && System.nanoTime() - calledAt > timeLimit.toNanos();
  }

  /**
   * Rolls the batch back if its handler still exceeds the limit, and returns that handler's event.
   *
   * @param then runs before the batch's own thread can go on
   */
  synchronized Optional<ReceivedEvent> expire(Duration timeLimit, Runnable then) {
    if (!exceeds(timeLimit)) {
      return Optional.empty();
    }
    abort();
    then.run();
    return Optional.ofNullable(running);
  }

  /** Only a whole batch can commit, so one that cannot finish starts no further event. */
  private void requireTimeFor(int remaining, long nanosecondsEach) throws SQLException {
    if (remaining * nanosecondsEach > shared.shutdown().timeLeft() && !isAborted) {
      isAborted = true;
      shared
          .log()
          .abandoned(
              "a batch of %d events, whose last %d would not finish in time"
                  .formatted(events.size(), remaining));
    }
    requireNotAborted();
  }

  List<ReceivedEvent> events() {
    return events;
  }

  /**
   * Whether nothing more was ready in the source that it read. A retry is always taken alone, so it
   * says nothing about that.
   */
  boolean isPartial() {
    return isPartial;
  }

  /** Whether its take has run, with or without finding events. */
  boolean hasTaken() {
    return hasTaken;
  }

  /** The time spent in the handler. */
  Duration handling() {
    return handling;
  }

  Duration age() {
    return Duration.ofNanos(System.nanoTime() - start);
  }

  String progress() {
    var event = running;
    return "a batch of %d events, %s"
        .formatted(
            events.size(),
            event == null
                ? "waiting for the database"
                : "at seq %d of flow %s (%s)".formatted(event.seq(), event.flowId(), event.kind()));
  }

  /** Whether the database is at fault. A handler's error may be about another connection. */
  boolean lostConnection(Throwable error) {
    return running == null ? SqlErrors.isDisconnect(error) : isDisconnected;
  }

  /**
   * The event that caused an error; empty if it could be any of several. A transaction timeout has
   * many forms, and strikes whichever event is running when earlier ones have used up the time.
   */
  Optional<ReceivedEvent> culprit(Throwable error) {
    if (events.size() == 1 || events.getFirst().equals(running)) {
      return Optional.of(events.getFirst());
    }
    return SqlErrors.followsEarlierError(error) || age().compareTo(MAY_TIME_OUT) > 0
        ? Optional.empty()
        : Optional.ofNullable(running);
  }

  boolean isAborted() {
    return isAborted;
  }

  /** Closes the connection under a handler that does not return, which rolls the batch back. */
  synchronized void abort() {
    isAborted = true;
    if (inUse != null) {
      BatchGuard.cancelStatement(inUse);
      try {
        inUse.abort(Runnable::run);
      } catch (SQLException e) {
        shared.log().warn("cannot close the connection of a running handler", e);
        return;
      }
      try {
        // Otherwise it would keep its place in the pool until the handler returns.
        inUse.close();
      } catch (SQLException _) {
        // The pool has tried to roll back, and discards the connection.
      }
    }
  }

  private synchronized void use(@Nullable Connection connection) {
    inUse = connection;
  }

  private void requireNotAborted() throws SQLException {
    if (isAborted) {
      throw new SQLException(
          "The batch cannot finish within its time limit or the shutdown timeout", "57014");
    }
  }
}
