package dev.inorder.storage.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.postgres.Identity.Stamp;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connections to one database, for any number of its schemas. One is the monitors'. Another is
 * a spare for work that already holds a connection, which could otherwise deadlock a full pool.
 */
final class Pool {
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  /** How soon a waiting request moves to a renewed pool. */
  private static final Duration WAIT_SLICE = Duration.ofMillis(500);

  private static final Duration LONGEST_CHECK = Duration.ofSeconds(1);

  private static final int SMALLEST_WITH_HELD = 6;

  private final Connector connector;
  private final Object lock = new Object();
  private final int size;
  private final Admission admission;
  private final MonitorConnection monitorConnection = new MonitorConnection();
  private final Set<Thread> borrowers = ConcurrentHashMap.newKeySet();
  private final ReentrantLock spare = new ReentrantLock(true);
  private final List<Share> shares = new CopyOnWriteArrayList<>();
  private volatile HikariDataSource connections;

  /** Why the last attempt to get a connection failed, if it did. */
  private volatile @Nullable SQLException failure;

  private Stamp server;

  Pool(Connector connector, int size, Stamp server) {
    this.connector = connector;
    this.size = size;
    this.server = server;
    this.admission = new Admission(size - 2);
    this.connections = open(connector, size - 1);
  }

  private static HikariDataSource open(Connector connector, int size) {
    var config = new HikariConfig();
    config.setDataSource(connector);
    config.setMaximumPoolSize(size);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(WAIT_SLICE.toMillis());
    config.setInitializationFailTimeout(-1);
    config.setValidationTimeout(LONGEST_CHECK.toMillis());
    return new HikariDataSource(config);
  }

  /** Whether the pool works, and has most of its connections to spare. */
  boolean isIdle() {
    return failure == null && borrowers.size() < size / 2 - 1;
  }

  /** Nothing if the last schema has left, which closes the pool. */
  Optional<Share> join() {
    synchronized (lock) {
      if (connections.isClosed()) {
        return Optional.empty();
      }
      var share = new Share();
      shares.add(share);
      return Optional.of(share);
    }
  }

  /** The pool as one schema uses it. */
  final class Share implements AutoCloseable {
    private final Admission.Tenant tenant = admission.join();
    private final Set<Connection> inUse = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;
    private volatile Optional<String> refusal = Optional.empty();

    /** Why this release must not use this schema, if that is so. */
    void setRefusal(Optional<String> cause) {
      refusal = cause;
    }

    /**
     * Throws {@link StorageUnavailable} while any schema of the pool has a refusal. A consumer must
     * also leave its sources alone when its first schema needs a newer release.
     */
    void requireNoRefusal() {
      for (var share : shares) {
        var cause = share.refusal;
        if (cause.isPresent()) {
          throw new StorageUnavailable(cause.get());
        }
      }
    }

    /**
     * Lends a connection. A read-only session may be on a former primary, so all are replaced then.
     *
     * @throws StorageUnavailable if there is none
     */
    <T> T use(Function<Connection, T> work) {
      return use(tenant, work);
    }

    private <T> T use(Admission.Tenant tenant, Function<Connection, T> work) {
      long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
      var release = admit(tenant);
      try {
        return lend(take(deadline), work);
      } finally {
        release.run();
      }
    }

    /**
     * Lends a connection for long, which does not count against this schema's part of the pool.
     * Nothing if the pool is too small to spare one.
     */
    <T> Optional<T> hold(Function<Connection, T> work) {
      if (size < SMALLEST_WITH_HELD) {
        return Optional.empty();
      }
      var holder = admission.join();
      try {
        return Optional.of(use(holder, work));
      } finally {
        holder.leave();
      }
    }

    private Runnable admit(Admission.Tenant tenant) {
      if (isClosed) {
        throw new StorageUnavailable("cannot get a database connection: the pool is closed");
      }
      boolean isNested = borrowers.contains(Thread.currentThread());
      if (tenant.acquire(isNested ? 0 : LONGEST_WAIT.toNanos())) {
        return tenant::release;
      }
      if (isNested && lockSpare()) {
        return spare::unlock;
      }
      throw Optional.ofNullable(failure)
          .map(Pool::unavailable)
          .orElseGet(() ->
              new StorageUnavailable(
                  "cannot get a database connection: the pool of %d was busy for %d s"
                      .formatted(size, LONGEST_WAIT.toSeconds())));
    }

    private <T> T lend(Connection connection, Function<Connection, T> work) {
      inUse.add(connection);
      boolean isOutermost = borrowers.add(Thread.currentThread());
      try {
        return work.apply(connection);
      } catch (SqlFailure e) {
        if (SqlState.of(e).isReadOnly()) {
          retire();
        }
        throw e;
      } finally {
        if (isOutermost) {
          borrowers.remove(Thread.currentThread());
        }
        inUse.remove(connection);
        giveBack(connection);
      }
    }

    /** Replaces each connection as soon as it is idle. */
    void retire() {
      Pool.this.retire();
    }

    /**
     * Drops the connections that may hang after this schema's stamp has changed. For a new server
     * those are all, however many schemas notice it; for restored tables, only this schema's.
     */
    void renew(Stamp before, Stamp found) {
      if (!moveTo(found) && before.isSameServer(found)) {
        inUse.forEach(Pool::abort);
        retire();
      }
    }

    /** The schemas take turns at checking the server, so that it gets one check per interval. */
    boolean isDueToCheck(Duration interval) {
      long slot = Math.floorDiv(System.nanoTime(), interval.toNanos());
      return Math.floorMod(slot, Math.max(1, shares.size())) == shares.indexOf(this);
    }

    /** How many wait for a connection. */
    int waiting() {
      return tenant.waiting() + connections.getHikariPoolMXBean().getThreadsAwaitingConnection();
    }

    Connector connector() {
      return connector;
    }

    MonitorConnection monitorConnection() {
      return monitorConnection;
    }

    private void disconnect() {
      isClosed = true;
      inUse.forEach(Pool::abort);
    }

    @Override
    public void close() {
      disconnect();
      tenant.leave();
      leave(this);
    }
  }

  /** Fails the running and all later work of its schemas, which still have to be closed. */
  void disconnect() {
    shares.forEach(Share::disconnect);
  }

  private void retire() {
    connections.getHikariPoolMXBean().softEvictConnections();
  }

  /** If the server is new, drops every connection and the backoff for opening new ones. */
  private boolean moveTo(Stamp found) {
    synchronized (lock) {
      var old = connections;
      if (old.isClosed() || found.isSameServer(server)) {
        return false;
      }
      server = found;
      var stale = shares.stream().flatMap(share -> share.inUse.stream()).toList();
      connections = open(connector, size - 1);
      stale.forEach(Pool::abort);
      Thread.ofPlatform().daemon().name("closing a pool").start(old::close);
      return true;
    }
  }

  private void leave(Share share) {
    synchronized (lock) {
      if (shares.remove(share) && shares.isEmpty()) {
        monitorConnection.close();
        connections.close();
      }
    }
  }

  private boolean lockSpare() {
    try {
      return spare.tryLock(LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static void abort(Connection connection) {
    try {
      connection.abort(Runnable::run);
    } catch (SQLException e) {
      // It is closed already.
    }
  }

  private Connection take(long deadline) {
    while (true) {
      try {
        var connection = connections.getConnection();
        failure = null;
        return connection;
      } catch (SQLException e) {
        failure = e;
        if (System.nanoTime() - deadline >= 0
            || connections.isClosed()
            || Thread.currentThread().isInterrupted()) {
          throw unavailable(e);
        }
      }
    }
  }

  private static StorageUnavailable unavailable(SQLException failure) {
    var cause = Objects.requireNonNullElse(failure.getCause(), failure);
    return new StorageUnavailable(
        "cannot get a database connection: " + Diagnosis.of(cause), failure);
  }

  /** What was done with a connection counts, also where it ends while it is given back. */
  private void giveBack(Connection connection) {
    try {
      connection.close();
    } catch (SQLException e) {
      retire();
    }
  }

  /**
   * The connection that the monitors of a pool's schemas take turns on. If one keeps it for long,
   * the next opens another, and whichever is returned last is closed.
   */
  static final class MonitorConnection {
    private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

    /** Has no element during a turn, and an empty one while there is no connection. */
    private final BlockingQueue<Optional<Connection>> idle =
        new ArrayBlockingQueue<>(1, true, List.of(Optional.empty()));

    private final Object lock = new Object();

    private boolean isClosed;

    /** Nothing if the caller has to connect. Either way, {@link #giveBack} must follow. */
    Optional<Connection> take() throws InterruptedException {
      return Optional.ofNullable(idle.poll(LONGEST_WAIT.toMillis(), TimeUnit.MILLISECONDS))
          .flatMap(found -> found);
    }

    void giveBack(Optional<Connection> connection) {
      synchronized (lock) {
        if (isClosed || !idle.offer(connection)) {
          connection.ifPresent(MonitorConnection::disconnect);
        }
      }
    }

    void close() {
      synchronized (lock) {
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
}
