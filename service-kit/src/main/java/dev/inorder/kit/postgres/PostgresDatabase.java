package dev.inorder.kit.postgres;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.DiskUse;
import dev.inorder.kit.database.RowsLocked;
import dev.inorder.kit.database.Schema;
import dev.inorder.kit.database.Snapshot;
import dev.inorder.kit.database.SqlFailure;
import dev.inorder.kit.database.Statements;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.database.Transaction;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL database that any number of processes serve together. Each write is a transaction of
 * its own.
 *
 * <p>A transaction sees the state of its first statement. Where somebody else has changed since
 * what it wants to change, PostgreSQL refuses it, and it runs again on what there is by then. So
 * two wait for each other only where they change the same rows.
 */
public final class PostgresDatabase implements Database {
  private static final String SET_UP = "BEGIN ISOLATION LEVEL READ COMMITTED";
  private static final String WRITE = "BEGIN ISOLATION LEVEL REPEATABLE READ";
  private static final String READ = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY";

  private static final String OTHERS =
      """
      SELECT substr(nspname, length(current_schema()) + 2) FROM pg_namespace
      WHERE starts_with(nspname, current_schema() || '_') ORDER BY nspname\
      """;

  /** Each time at least one other has gone on, so only a crowd at one flow needs many. */
  private static final int MOST_ATTEMPTS = 100;

  private static final int LONGEST_PAUSE_MS = 20;

  private final String url;
  private final Pool pool;
  private final Identity identity;
  private final Consumer<DatabaseEvent> events;
  private volatile @Nullable Throwable fault;

  private PostgresDatabase(
      String url, Pool pool, Identity identity, Consumer<DatabaseEvent> events) {
    this.url = url;
    this.pool = pool;
    this.identity = identity;
    this.events = events;
  }

  /**
   * Connects, and makes the tables or brings them up to date.
   *
   * @param url as the driver takes it: {@code jdbc:postgresql://...}
   * @param events told of everything that happens to the database
   * @throws DatabaseUnusable if it cannot be reached, or is not a database of this schema
   */
  public static PostgresDatabase open(
      String url, Schema schema, InstantSource clock, Consumer<DatabaseEvent> events) {
    return open(url, schema, (setup, tx) -> setup.run(tx, clock.instant()), events);
  }

  /**
   * Connects to a database that is to take the place of another one, and makes its tables if need
   * be. Nobody can serve it until it {@linkplain #markWhole is whole}.
   *
   * @param id of the other one
   * @throws DatabaseUnusable if it cannot be reached, or is not that
   */
  public static PostgresDatabase openToFill(
      String url, Schema schema, String id, InstantSource clock) {
    return open(url, schema, (setup, tx) -> setup.runToFill(tx, id, clock.instant()), _ -> {});
  }

  private static PostgresDatabase open(
      String url,
      Schema schema,
      BiFunction<Setup, Statements, Setup.Ready> step,
      Consumer<DatabaseEvent> events) {
    var name = name(url);
    try {
      var pool = Pool.open(url);
      try {
        var setup = new Setup(schema, name, events);
        var ready =
            pool.runWithTimeout(Schema.MIGRATION_TIMEOUT, SET_UP, tx -> step.apply(setup, tx));
        events.accept(ready.how());
        return new PostgresDatabase(url, pool, ready.identity(), events);
      } catch (RuntimeException e) {
        pool.close();
        throw e;
      }
    } catch (DatabaseUnusable | SqlFailure | StorageUnavailable | CommitUnknown e) {
      throw new DatabaseUnusable(name + " cannot be served: " + e.getMessage(), e);
    }
  }

  /** Whether all is in it that is to be there at the start. */
  public boolean isWhole() {
    return read(view -> view.find("SELECT is_whole FROM identity", row -> row.flag(1)))
        .orElseThrow();
  }

  /** Which opening of the file that this is filled from was the last; 0 before the first. */
  public long opening() {
    return read(
            view -> view.find("SELECT coalesce(opening, 0) FROM identity", row -> row.integer(1)))
        .orElseThrow();
  }

  /** Notes that it is filled from this opening of the file. */
  public void fillFrom(long opening) {
    var _ = write(tx -> tx.change("UPDATE identity SET opening = ?", opening));
  }

  /** Says that all is in it, so that it can be served. */
  public void markWhole() {
    var _ = write(tx -> tx.change("UPDATE identity SET is_whole = 1"));
  }

  /** Its URL, which names the schema also where the one that it was opened with does not. */
  public String place() {
    if (url.contains("currentSchema=")) {
      return url;
    }
    var schema = read(view -> view.find("SELECT current_schema()", row -> row.text(1)));
    return url + (url.contains("?") ? "&" : "?") + "currentSchema=" + schema.orElseThrow();
  }

  /** The URL without its parameters, of which one may be a password. */
  public static String name(String url) {
    return url.replaceFirst("\\?.*", "");
  }

  @Override
  public <T> T write(Function<Transaction, T> work) {
    try {
      T result =
          untilNobodyIsInTheWay(
              WRITE, work, took -> events.accept(new DatabaseEvent.Committed(1, took)));
      succeed();
      return result;
    } catch (SqlFailure e) {
      events.accept(new DatabaseEvent.WriteUndone(e));
      throw e;
    } catch (RowsLocked e) {
      throw e;
    } catch (StorageUnavailable e) {
      fail(e);
      throw e;
    }
  }

  @Override
  public <T> T read(Function<Snapshot, T> work) {
    try {
      return untilNobodyIsInTheWay(READ, work, _ -> {});
    } catch (CommitUnknown e) {
      throw new StorageUnavailable("the connection ended while the storage was read", e);
    }
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public String identity() {
    return identity.id();
  }

  @Override
  public String incarnation() {
    return identity.incarnation();
  }

  @Override
  public List<String> others() {
    return read(view -> view.list(OTHERS, row -> row.text(1).replace('_', '-')));
  }

  /** After a failure it is tried again first, since nobody else may write meanwhile. */
  @Override
  public Optional<String> fault() {
    if (fault != null) {
      tryAgain();
    }
    return Optional.ofNullable(fault)
        .map(cause -> "the database cannot be written: " + cause.getMessage());
  }

  @Override
  public int waitingWrites() {
    return pool.waiting();
  }

  /** Nothing: it is the server's disk. */
  @Override
  public Optional<DiskUse> diskUse() {
    return Optional.empty();
  }

  /** PostgreSQL does that by itself. */
  @Override
  public void shrink() {}

  @Override
  public void close() {
    pool.close();
  }

  private <T> T untilNobodyIsInTheWay(
      String begin, Function<? super Statements, T> work, Consumer<Duration> commits) {
    for (int attempt = 1; ; attempt++) {
      try {
        return pool.run(begin, work, commits);
      } catch (SqlFailure e) {
        var state = SqlState.of(e);
        boolean mayPass = state.isConflict() || (state.isOfTheServer() && !tookTooLong(e));
        if (!mayPass || attempt == MOST_ATTEMPTS) {
          throw refusal(e, state);
        }
        pause(attempt);
      }
    }
  }

  private static RuntimeException refusal(SqlFailure failure, SqlState state) {
    if (state.isOfTheStatement()) {
      return failure;
    }
    return state.isLocked()
        ? new RowsLocked(failure)
        : new StorageUnavailable("the storage failed; nothing was written", failure);
  }

  /** The server may still be at it, and would be at it twice. */
  private static boolean tookTooLong(SqlFailure failure) {
    return failure.refusal().getCause() instanceof SocketTimeoutException;
  }

  /** The jitter keeps those who were in each other's way from meeting again. */
  private static void pause(int attempt) {
    long most = Duration.ofMillis(Math.min(attempt, LONGEST_PAUSE_MS)).toNanos();
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(most));
  }

  private void tryAgain() {
    try {
      var _ = write(tx -> tx.change("UPDATE identity SET is_whole = is_whole"));
    } catch (StorageUnavailable | CommitUnknown e) {
      fault = e;
    }
  }

  private void fail(Throwable cause) {
    if (fault == null) {
      events.accept(new DatabaseEvent.Unwritable(cause));
    }
    fault = cause;
  }

  private void succeed() {
    if (fault != null) {
      fault = null;
      events.accept(new DatabaseEvent.Writable());
    }
  }
}
