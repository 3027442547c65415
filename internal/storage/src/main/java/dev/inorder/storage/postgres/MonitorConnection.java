package dev.inorder.storage.postgres;

import dev.inorder.kit.service.Mutex;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * The connection that the monitors of a pool's schemas take turns on. If one keeps it for long, the
 * next opens another, and whichever is returned last is closed.
 */
final class MonitorConnection {
  private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

  /** Has no element during a turn, and an empty one while there is no connection. */
  private final BlockingQueue<Optional<Connection>> idle =
      new ArrayBlockingQueue<>(1, true, List.of(Optional.empty()));

  private final Mutex lock = new Mutex();

  private boolean isClosed;

  /** Nothing if the caller has to connect. Either way, {@link #giveBack} must follow. */
  Optional<Connection> take() throws InterruptedException {
    return Optional.ofNullable(idle.poll(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS))
        .flatMap(found -> found);
  }

  void giveBack(Optional<Connection> connection) {
    try (var held = lock.hold()) {
      if (isClosed || !idle.offer(connection)) {
        connection.ifPresent(MonitorConnection::disconnect);
      }
    }
  }

  void close() {
    try (var held = lock.hold()) {
      isClosed = true;
      Optional.ofNullable(idle.poll())
          .flatMap(found -> found)
          .ifPresent(MonitorConnection::disconnect);
    }
  }

  static void disconnect(Connection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      // It is not used again either way.
    }
  }
}
