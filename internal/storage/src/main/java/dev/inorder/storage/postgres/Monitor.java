package dev.inorder.storage.postgres;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.postgres.Identity.Stamp;
import dev.inorder.storage.postgres.Pool.MonitorConnection;
import dev.inorder.storage.postgres.release.ReleaseGuard;
import dev.inorder.storage.postgres.schema.Requirements;
import dev.inorder.storage.postgres.schema.Tuning;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches the server for one schema, outside the pool's connections for requests, so that a busy
 * pool does not delay it.
 *
 * <p>Every second one of the pool's monitors checks that the server is the same and writable. On
 * request a monitor also commits, which proves that the synchronous standby has everything that was
 * visible before. Concurrent requests share one commit. Less often, it checks the {@link Tuning}
 * and the {@link ReleaseGuard}.
 */
final class Monitor implements AutoCloseable {
  /** The weakest row lock: it is logged, waits for nobody and leaves no dead row. */
  static final String WRITE_TO_WAL = "SELECT 1 FROM identity FOR KEY SHARE";

  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(3);

  private static final Duration TUNING_INTERVAL = Duration.ofSeconds(5);

  private final Tuning tuning;
  private final ReleaseGuard releases;
  private final Connector connector;
  private final SchemaChoice home;
  private final Continuity continuity;
  private final Pool.Share pool;
  private final BlockingQueue<CompletableFuture<Stamp>> requests = new LinkedBlockingQueue<>();
  private final Thread thread =
      Thread.ofPlatform().daemon().name("database monitor").unstarted(this::run);
  private volatile boolean isSuspect;
  private volatile boolean isClosed;
  private @Nullable Connection connection;
  private Stamp lastSeen;
  private long tuningCheckedAt = System.nanoTime();
  private volatile Optional<String> tuningFault = Optional.empty();

  /** What is checked every few seconds. */
  record Checks(Tuning tuning, ReleaseGuard releases) {}

  Monitor(SchemaChoice home, Continuity continuity, Pool.Share pool, Checks checks) {
    this.tuning = checks.tuning;
    this.releases = checks.releases;
    this.connector = pool.connector();
    this.home = home;
    this.continuity = continuity;
    this.pool = pool;
    this.lastSeen = continuity.verified().stamp();
  }

  void start() {
    thread.start();
  }

  /**
   * Waits for a commit that begins after this call, and returns where it ran.
   *
   * @throws StorageUnavailable with the reason, if it fails or takes too long
   */
  Stamp confirm(Duration timeout) {
    var request = new CompletableFuture<Stamp>();
    requests.add(request);
    try {
      return request.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw new StorageUnavailable(Diagnosis.of(Objects.requireNonNull(e.getCause())), e);
    } catch (TimeoutException e) {
      throw new StorageUnavailable(
          "the server or its synchronous standby confirmed no commit within %d ms"
              .formatted(timeout.toMillis()),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StorageUnavailable("interrupted while waiting for the database", e);
    }
  }

  /** Throws {@link StorageUnavailable} while the tables have a change that is refused. */
  void requireSafeTuning() {
    tuningFault.ifPresent(fault -> {
      throw new StorageUnavailable(fault);
    });
  }

  ReleaseGuard releases() {
    return releases;
  }

  /** Has the next check use a new connection: an old one may work while new ones do not. */
  void reconnect() {
    isSuspect = true;
  }

  @Override
  public void close() {
    isClosed = true;
    thread.interrupt();
  }

  private void run() {
    try {
      while (!isClosed) {
        List<CompletableFuture<Stamp>> waiting = new ArrayList<>();
        Optional.ofNullable(requests.poll(INTERVAL.toMillis(), TimeUnit.MILLISECONDS))
            .ifPresent(waiting::add);
        requests.drainTo(waiting);
        if (!waiting.isEmpty() || isSuspect || pool.isDueToCheck(INTERVAL)) {
          takeTurn(waiting);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void takeTurn(List<CompletableFuture<Stamp>> waiting) throws InterruptedException {
    connection = pool.monitorConnection().take().orElse(null);
    try {
      requests.drainTo(waiting);
      serve(waiting);
    } finally {
      pool.monitorConnection().giveBack(Optional.ofNullable(connection));
      connection = null;
    }
  }

  private void serve(List<CompletableFuture<Stamp>> waiting) {
    if (isSuspect) {
      isSuspect = false;
      disconnect();
    }
    boolean isReused = connection != null;
    try {
      if (waiting.isEmpty() && !isTuningDue() && isUnchanged()) {
        return;
      }
      var stamp =
          check(
              waiting.isEmpty()
                  ? Monitor::requireWritable
                  : tx -> tx.statements().find(WRITE_TO_WAL, ignored -> true));
      waiting.forEach(request -> request.complete(stamp));
    } catch (SQLException | RuntimeException e) {
      disconnect();
      if (isReused && Diagnosis.isTimeout(e)) {
        connector.avoidCurrentHost();
      }
      if (isReused && !(e instanceof CommitUnknown)) {
        serve(waiting);
      } else {
        waiting.forEach(request -> request.completeExceptionally(e));
      }
    }
  }

  private boolean isTuningDue() {
    return tuningFault.isPresent()
        || System.nanoTime() - tuningCheckedAt >= TUNING_INTERVAL.toNanos();
  }

  /** The routine check, in one statement. */
  private boolean isUnchanged() {
    if (connection == null) {
      return false;
    }
    try (var tx =
        new OpenTransaction(connection, OpenTransaction.Mode.SINGLE_QUERY, Optional.of(home))) {
      return tx.stamp().equals(continuity.verified().stamp()) && !tx.isReadOnly();
    }
  }

  /** The stamp shows that the server's version is the same, so only its mode can have changed. */
  private static void requireWritable(OpenTransaction tx) {
    if (tx.isReadOnly()) {
      Requirements.requireWritableServer(tx.statements());
    }
  }

  private Stamp check(Consumer<OpenTransaction> work) throws SQLException {
    if (connection == null) {
      connection = connector.connect(SOCKET_TIMEOUT);
      releases.forgetPrivilege();
    }
    while (true) {
      try (var tx =
          new OpenTransaction(connection, OpenTransaction.Mode.READ_COMMITTED, Optional.of(home))) {
        if (tx.stamp().equals(continuity.verified().stamp())) {
          if (isTuningDue()) {
            tuningFault = tuning.fault(tx.expecting(tx.stamp()));
            pool.setRefusal(releases.check(tx.statements()));
            tuningCheckedAt = System.nanoTime();
          }
          work.accept(tx);
          tx.commit();
          return tx.stamp();
        }
        Requirements.requireWritableServer(tx.statements());
        if (!tx.stamp().equals(lastSeen)) {
          pool.renew(lastSeen, tx.stamp());
          lastSeen = tx.stamp();
        }
        continuity.adopt(tx);
      }
    }
  }

  private void disconnect() {
    Optional.ofNullable(connection).ifPresent(MonitorConnection::disconnect);
    connection = null;
  }
}
