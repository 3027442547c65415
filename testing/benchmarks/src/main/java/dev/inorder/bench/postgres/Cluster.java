package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Databases;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Usage;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.stream.Stream;

/** A fully durable scratch PostgreSQL server, and its statistics over all databases. */
public final class Cluster implements AutoCloseable {
  /** When a row was committed, as an expression of its {@code xmin}. */
  public static final String COMMITTED_MICROS =
      "(extract(epoch FROM pg_xact_commit_timestamp(xmin)) * 1000000)::bigint";

  private final PostgresServer server;
  private final Session session;
  private int created;
  private boolean isClosed;

  /** Commit timestamps give the time of each effect without a poller that competes for CPU. */
  public Cluster(String... settings) {
    if (!PostgresServer.isLocal()) {
      throw new IllegalStateException("this benchmark needs PostgreSQL");
    }
    server =
        PostgresServer.with(
            Stream.concat(Stream.of("track_commit_timestamp=on"), Stream.of(settings))
                .toArray(String[]::new));
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::close));
    session = new Session(server.url());
  }

  public String describe() {
    return server.query(
        """
        SELECT format('PostgreSQL %s, fsync=%s, synchronous_commit=%s', current_setting('server_version'),
          current_setting('fsync'), current_setting('synchronous_commit'))
        """);
  }

  /** Imitates slower storage. */
  void delayFlushes(Duration delay) {
    session.execute("ALTER SYSTEM SET commit_siblings = 0");
    session.execute("ALTER SYSTEM SET commit_delay = " + delay.toNanos() / 1_000);
    session.execute("SELECT pg_reload_conf()");
  }

  Databases createDatabases() {
    return createDatabases(1);
  }

  Databases createDatabases(int consumers) {
    return new Databases(
        create("producer" + ++created),
        Stream.generate(() -> create("consumer" + ++created)).limit(consumers).toList());
  }

  /** In a database that no contender uses. */
  Session session() {
    return session;
  }

  /** Returns the new database's URL. */
  public String create(String database) {
    session.execute("CREATE DATABASE " + database);
    return server.url().replace("/postgres?", "/" + database + "?");
  }

  /** Suspends the whole server with STOP, autovacuum included, or resumes it with CONT. */
  public void signal(String name) {
    try {
      server.signal(name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  long walBytes() {
    return session.number("SELECT pg_current_wal_insert_lsn() - '0/0'");
  }

  /** Of all server processes, including those that have exited. */
  public double cpuSeconds() {
    var postmaster =
        ProcessHandle.of(session.number("SELECT pg_backend_pid()"))
            .flatMap(ProcessHandle::parent)
            .orElseThrow();
    double running = postmaster.children().mapToDouble(Cluster::cpuSeconds).sum();
    var usage = Usage.of(postmaster.pid());
    return running + usage.cpuSeconds() + usage.exitedChildrenCpuSeconds();
  }

  private static double cpuSeconds(ProcessHandle process) {
    try {
      return Usage.of(process.pid()).cpuSeconds();
    } catch (UncheckedIOException e) {
      return 0; // It has just exited, so the postmaster accounts for it.
    }
  }

  @Override
  public synchronized void close() {
    if (!isClosed) {
      isClosed = true;
      server.close();
      session.close();
    }
  }
}
