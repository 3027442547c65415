package dev.inorder.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One transaction's events, and how far their handling came. Only {@link #abort} may be called by
 * another thread.
 */
final class Batch {
  private static final int VALIDATION_SECONDS = 5;

  private final Inbox inbox;
  private final Handler handler;
  private List<ReceivedEvent> events = List.of();
  private @Nullable ReceivedEvent running;
  private boolean isDisconnected;
  private @Nullable Connection inUse;
  private volatile boolean isAborted;

  Batch(Inbox inbox, Handler handler) {
    this.inbox = inbox;
    this.handler = handler;
  }

  void takeAndHandle(Connection connection, int limit) throws Exception {
    use(connection);
    try {
      requireNotAborted();
      var taken = inbox.take(connection, limit);
      events = taken.events();
      if (!events.isEmpty()) {
        handle(connection);
        inbox.requireIntact(connection, taken);
      }
    } finally {
      use(null);
    }
  }

  private void handle(Connection connection) throws Exception {
    var guarded = GuardedConnection.of(connection);
    try {
      for (var event : events) {
        running = event;
        handler.handle(guarded, event);
        requireNotAborted();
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

  List<ReceivedEvent> events() {
    return events;
  }

  /** Whether the database is at fault. A handler's error may be about another connection. */
  boolean lostConnection(Throwable error) {
    return running == null ? SqlErrors.isDisconnect(error) : isDisconnected;
  }

  /** The event that caused an error; empty if it could be any of several. */
  Optional<ReceivedEvent> culprit(Throwable error) {
    if (events.size() == 1) {
      return Optional.of(events.get(0));
    }
    return SqlErrors.followsEarlierError(error) ? Optional.empty() : Optional.ofNullable(running);
  }

  boolean isAborted() {
    return isAborted;
  }

  /** Closes the connection under a handler that does not return, which rolls the batch back. */
  synchronized void abort() throws SQLException {
    isAborted = true;
    if (inUse != null) {
      inUse.abort(Runnable::run);
    }
  }

  private synchronized void use(@Nullable Connection connection) {
    inUse = connection;
  }

  private void requireNotAborted() throws SQLException {
    if (isAborted) {
      throw new SQLException("The worker's shutdown timeout has passed", "57014");
    }
  }
}
