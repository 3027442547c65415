package dev.inorder.storage.postgres;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Database.DiskUse;
import dev.inorder.storage.OldestRelease;
import dev.inorder.storage.Row;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.Transaction.RowsLocked;
import dev.inorder.storage.postgres.OpenTransaction.Mode;
import dev.inorder.storage.postgres.release.ReleaseGuard;
import dev.inorder.storage.postgres.schema.Ddl;
import dev.inorder.storage.postgres.schema.Tuning;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL database that any number of processes serve together. Each write is a transaction of
 * its own.
 *
 * <p>A transaction sees the state of its first statement. Where somebody else has changed since
 * what it wants to change, PostgreSQL refuses it, and it runs again on what there is by then. So
 * two wait for each other only where they change the same rows. Rows are committed in another order
 * than that of their positions, and some positions are never used.
 */
public final class PostgresDatabase implements Database {
  /** Leaves time to respond within two seconds. */
  private static final Duration READINESS_TIMEOUT = Duration.ofMillis(1500);

  private static final String OTHERS =
      """
      SELECT substr(nspname, length(current_schema()) + 2) FROM pg_namespace
      WHERE starts_with(nspname, current_schema() || '_') AND EXISTS (
        SELECT FROM pg_class WHERE relnamespace = pg_namespace.oid AND relname = 'identity'
        AND (relowner = to_regrole(quote_ident(current_user)) OR %s)
      ) ORDER BY nspname\
      """
          .formatted(Ddl.isTrusted("relowner", "current_schema()"));

  private final String url;
  private final Pool.Share pool;
  private final SchemaChoice home;
  private final Continuity continuity;
  private final Monitor monitor;
  private final Transactions transactions;
  private final Notifications notifications;
  private final Consumer<DatabaseEvent> events;
  private volatile @Nullable Throwable fault;

  private PostgresDatabase(
      String url,
      SchemaChoice home,
      Continuity continuity,
      Monitor.Checks checks,
      Pools pools,
      Consumer<DatabaseEvent> events) {
    this.url = url;
    this.home = home;
    this.continuity = continuity;
    this.events = events;
    this.pool = pools.join(url, continuity.verified().stamp());
    this.monitor = new Monitor(home, continuity, pool, checks);
    this.transactions = new Transactions(pool, home, continuity, monitor, new AtomicBoolean(true));
    this.notifications = new Notifications(pool);
    monitor.start();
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
    return open(url, Pools.UNSHARED, schema, clock, events);
  }

  /** The same, on connections that it shares with other schemas. */
  public static PostgresDatabase open(
      String url, Pools pools, Schema schema, InstantSource clock, Consumer<DatabaseEvent> events) {
    return open(new Setup(schema, url, events), pools, Optional.empty(), clock);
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
    return open(new Setup(schema, url, ignored -> {}), Pools.UNSHARED, Optional.of(id), clock);
  }

  private static PostgresDatabase open(
      Setup setup, Pools pools, Optional<String> filledFrom, InstantSource clock) {
    try {
      return pools.forSetup(
          setup.url(),
          connection ->
              open(setup, pools, connection, setup.run(connection, filledFrom, clock.instant())));
    } catch (DatabaseUnusable | StorageUnavailable | SQLException | SqlFailure | CommitUnknown e) {
      throw new DatabaseUnusable(
          PostgresUrl.name(setup.url()) + " cannot be used: " + Diagnosis.of(e), e);
    }
  }

  private static PostgresDatabase open(
      Setup setup, Pools pools, Connection connection, Setup.Ready ready) {
    var url = setup.url();
    var events = setup.events();
    var name = PostgresUrl.name(url);

    var tuning = Tuning.of(setup.schema());
    Continuity continuity;
    try (var tx = new OpenTransaction(connection, Mode.READ_COMMITTED, Optional.of(ready.home()))) {
      tuning
          .fault(tx.statements())
          .ifPresent(fault -> {
            throw new DatabaseUnusable(fault);
          });
      continuity = new Continuity(name, setup.schema(), tx, events);
    }
    events.accept(ready.how());
    var releases =
        new ReleaseGuard(
            ready.home().describe(url), setup.schema(), ready.home().searchPath(), events);
    var checks = new Monitor.Checks(tuning, releases);
    return new PostgresDatabase(url, ready.home(), continuity, checks, pools, events);
  }

  /** Whether all is in it that is to be there at the start. */
  public boolean isWhole() {
    return read(view -> view.one("SELECT is_whole FROM identity", row -> row.flag(1)));
  }

  /** Which opening of the file that this is filled from was the last; 0 before the first. */
  public long opening() {
    return read(
        view -> view.one("SELECT coalesce(opening, 0) FROM identity", row -> row.integer(1)));
  }

  /** Notes that it is filled from this opening of the file. */
  public void fillFrom(long opening) {
    write(tx -> tx.change("UPDATE identity SET opening = ?", opening));
  }

  /** Says that all is in it, so that it can be served. */
  public void markWhole() {
    write(tx -> tx.change("UPDATE identity SET is_whole = 1"));
  }

  /** Its URL, naming exactly the schema that has its tables. */
  public String place() {
    return PostgresUrl.withSchema(url, home.name());
  }

  @Override
  public <T> T write(Function<Transaction, T> work) {
    return write(Mode.WRITE, work);
  }

  @Override
  public <T> Optional<T> tryWrite(Function<Transaction, Optional<T>> work) {
    return writing(() ->
        transactions
            .tryOnce(work)
            .filter(done -> done.result().isPresent())
            .flatMap(this::confirmed));
  }

  private <T> T write(Mode mode, Function<Transaction, T> work) {
    return writing(() -> confirmed(transactions.run(mode, work)));
  }

  private <T> T confirmed(Transactions.Done<T> done) {
    transactions.awaitReplication(done);
    events.accept(new DatabaseEvent.Committed(1, done.commit()));
    succeed();
    return done.result();
  }

  private <T> T writing(Supplier<T> write) {
    try {
      monitor.requireSafeTuning();
      return write.get();
    } catch (SqlFailure e) {
      events.accept(new DatabaseEvent.WriteUndone(e));
      throw e;
    } catch (RowsLocked | ReplicaTooOld e) {
      throw e;
    } catch (StorageUnavailable e) {
      monitor.reconnect();
      fail(e);
      throw e;
    }
  }

  @Override
  public <T> T writeReadCommitted(Function<Transaction, T> work) {
    return write(Mode.READ_COMMITTED, work);
  }

  @Override
  public <T> T read(Function<Snapshot, T> work) {
    return poll(work, ignored -> true);
  }

  @Override
  public <T> T poll(Function<Snapshot, T> work, Predicate<T> isReported) {
    try {
      var done = transactions.run(Mode.READ, work);
      if (isReported.test(done.result())) {
        transactions.awaitReplication(done);
      }
      return done.result();
    } catch (CommitUnknown e) {
      throw new StorageUnavailable("the database cannot be read: " + Diagnosis.of(e), e);
    }
  }

  @Override
  public <T> Optional<T> peek(String sql, Row.Reader<T> reader, Object... arguments) {
    return transactions.run(Mode.SINGLE_QUERY, tx -> tx.find(sql, reader, arguments)).result();
  }

  @Override
  public void requireRelease(Transaction tx, OldestRelease needed) {
    monitor.releases().raise(tx, needed);
  }

  @Override
  public void onReconnect(Consumer<Transaction> hook) {
    continuity.onReconnect(hook);
  }

  @Override
  public void announce(String channel, String text) {
    notifications.send(channel, text);
  }

  @Override
  public void listen(String channel, Consumer<String> listener) {
    notifications.listen(channel, listener);
  }

  @Override
  public String identity() {
    return continuity.identity().id();
  }

  @Override
  public String incarnation() {
    return continuity.identity().incarnation();
  }

  @Override
  public List<String> others() {
    return read(view -> view.list(OTHERS, row -> row.text(1).replace('_', '-')));
  }

  /** Tries a commit. */
  @Override
  public Optional<String> fault() {
    try {
      monitor.confirm(READINESS_TIMEOUT);
      monitor.requireSafeTuning();
      pool.requireNoRefusal();
      succeed();
      return Optional.empty();
    } catch (StorageUnavailable e) {
      fail(e);
      return Optional.of("the database is not writable: " + e.getMessage());
    }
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
    monitor.close();
    pool.close();
    notifications.close();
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
