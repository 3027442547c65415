package dev.inorder.storage.postgres;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Row;
import dev.inorder.storage.SqlFailure;
import dev.inorder.storage.Statements;
import dev.inorder.storage.Statements.Call;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.Continuity.Verified;
import dev.inorder.storage.postgres.Identity.Stamp;
import dev.inorder.storage.postgres.release.Replicas;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A transaction that brings its settings along and leaves none in the session. BEGIN is sent with
 * the first statement, and COMMIT with the deferred ones. Closing rolls back what was not
 * committed.
 */
final class OpenTransaction implements AutoCloseable {
  /**
   * The timeouts free the locks of a frozen process. Statistics of growing tables are always stale,
   * so the planner is told to use indexes. It also takes any range of a large table for large, and
   * would start worker processes to read a few rows. Without {@code row_security}, a policy that
   * would hide rows fails the query instead.
   */
  private static final String PREPARE =
      """
      SELECT CAST(date_part('epoch', pg_postmaster_start_time()) * 1e6 AS bigint),
        (SELECT CAST(oid AS bigint) FROM pg_database WHERE datname = current_database()),
        CAST(CAST(to_regclass(nullif(?, '')) AS oid) AS bigint),
        current_setting('synchronous_standby_names') <> '',
        current_setting('transaction_read_only') = 'on',
        length(concat(
          set_config('search_path', coalesce(nullif(?, ''), current_setting('search_path')), true),
          set_config('idle_in_transaction_session_timeout', '5s', true),
          set_config('lock_timeout', '5s', true),
          set_config('enable_seqscan', 'off', true),
          set_config('jit', 'off', true),
          set_config('max_parallel_workers_per_gather', '0', true),
          CASE WHEN ? = 1 THEN set_config('plan_cache_mode', 'force_generic_plan', true) END,
          set_config('array_nulls', 'on', true),
          set_config('row_security', 'off', true),
          CASE WHEN current_setting('session_replication_role') = 'replica'
            THEN set_config('session_replication_role', 'origin', true) END,
          set_config('client_min_messages', 'warning', true),
          CASE WHEN current_setting('synchronous_commit') IN ('off', 'local')
            THEN set_config('synchronous_commit', 'on', true) END))\
      """;

  /**
   * The same for a transaction whose commit is sent before the result arrives. It fails on another
   * database than the expected one, and if the commit would have to wait for a standby.
   */
  private static final String PREPARE_AND_CHECK =
      """
      SELECT *, CAST(CASE WHEN (started, database, identity, has_standby) <> (?, ?, ?, false) OR identity IS NULL THEN '%s' END AS integer)
      FROM (%s) AS server (started, database, identity, has_standby)\
      """
          .formatted(Dialect.GUARD_FAILED, PREPARE);

  private static final int STANDBY_TIMEOUT_MS = 10_000;

  private final Connection connection;
  private final Statements statements;
  private final Pipeline pipeline;
  private final Mode mode;
  private @Nullable Server server;
  private Optional<Stamp> expected = Optional.empty();
  private Optional<RewriteCheck> rewrites = Optional.empty();
  private boolean isCommittingAtOnce;
  private boolean isCommitted;

  enum Mode {
    READ("BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"),
    WRITE("BEGIN ISOLATION LEVEL REPEATABLE READ"),
    READ_COMMITTED("BEGIN ISOLATION LEVEL READ COMMITTED"),
    /** Like READ_COMMITTED, but the commit may be part of the first round trip. */
    AT_ONCE(READ_COMMITTED.begin),
    /** No BEGIN and COMMIT: the settings and one query are a transaction of one round trip. */
    SINGLE_QUERY("");

    private final String begin;

    Mode(String begin) {
      this.begin = begin;
    }
  }

  private record Server(Stamp stamp, boolean hasStandby, boolean isReadOnly) {}

  /** The connection leads to another database than the expected one. */
  static final class WrongDatabase extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  /** Without a schema, the server's search path applies. */
  OpenTransaction(Connection connection, Mode mode, Optional<SchemaChoice> schema) {
    this.connection = connection;
    this.mode = mode;
    this.statements = new Statements(connection, Dialect.POSTGRES);
    this.pipeline =
        new Pipeline(
            statements,
            schema.map(SchemaChoice::searchPath).orElse(""),
            reusesPlans -> opening(schema, reusesPlans));
  }

  private List<Call> opening(Optional<SchemaChoice> schema, boolean reusesPlans) {
    List<Object> arguments = new ArrayList<>();
    if (isCommittingAtOnce) {
      var stamp = expected.orElseThrow();
      arguments.addAll(List.of(stamp.started(), stamp.database(), stamp.table()));
    }
    arguments.add(schema.map(own -> SchemaChoice.quote(own.name()) + ".identity").orElse(""));
    arguments.add(schema.map(SchemaChoice::searchPath).orElse(""));
    arguments.add(reusesPlans);
    var prepare =
        Call.query(
            isCommittingAtOnce ? PREPARE_AND_CHECK : PREPARE, this::begun, arguments.toArray());
    return mode == Mode.SINGLE_QUERY ? List.of(prepare) : List.of(Call.of(mode.begin), prepare);
  }

  private void begun(Row row) {
    var stamp = new Stamp(row.integer(1), row.integer(2), row.integer(3));
    server = new Server(stamp, row.flag(4), row.flag(5));
    if (!expected.orElse(stamp).equals(stamp)) {
      throw new WrongDatabase();
    }
  }

  /** Its first round trip throws {@link WrongDatabase} unless it runs where expected. */
  Transaction expecting(Stamp stamp) {
    expected = Optional.of(stamp);
    return pipeline;
  }

  /**
   * Runs work on the verified database. If the transaction has one snapshot, and a table was
   * rewritten after it, neither the work's result nor its exception counts: this or the commit then
   * fails with the {@link RewriteCheck}.
   */
  <T> T run(Verified database, Function<? super Transaction, T> work) {
    // Otherwise each statement takes its snapshot once it has its locks.
    if (mode == Mode.READ || mode == Mode.WRITE) {
      rewrites = Optional.of(database.rewrites());
    }
    try {
      return work.apply(expecting(database.stamp()));
    } catch (SqlFailure | WrongDatabase e) {
      throw e;
    } catch (RuntimeException e) {
      throw rewrites.filter(ignored -> hasBegun()).flatMap(this::failureOf).orElse(e);
    }
  }

  /** Any other failure means that the work's own has already ended the transaction. */
  private Optional<RuntimeException> failureOf(RewriteCheck check) {
    try {
      statements.defer(check.sql());
      return Optional.empty();
    } catch (SqlFailure e) {
      return RewriteCheck.hasFailed(e) ? Optional.of(e) : Optional.empty();
    }
  }

  /** Begins, and returns statements that are each sent at once. */
  Statements statements() {
    server();
    return statements;
  }

  Stamp stamp() {
    return server().stamp;
  }

  boolean hasStandby() {
    return server().hasStandby;
  }

  boolean isReadOnly() {
    return server().isReadOnly;
  }

  /** False until a first round trip has succeeded. */
  boolean hasBegun() {
    return server != null;
  }

  private Server server() {
    if (server == null) {
      pipeline.flush();
    }
    return Objects.requireNonNull(server);
  }

  /**
   * Commits.
   *
   * @return whether what it has read may still be missing on a synchronous standby: PostgreSQL
   *     waits for the standby only if the transaction wrote something
   * @throws CommitUnknown if the connection ended, or the standby did not confirm
   */
  boolean commit() {
    isCommittingAtOnce = mode == Mode.AT_ONCE && server == null;
    boolean hasStandby = !isCommittingAtOnce && hasStandby();
    if (mode == Mode.SINGLE_QUERY) {
      return hasStandby;
    }
    if (hasStandby) {
      // The timeout of the commit must not include waits for locks.
      pipeline.flush();
    }
    try {
      if (hasStandby) {
        return commitWithStandby();
      }
      rewrites.ifPresent(check -> pipeline.defer(check.sql()));
      pipeline.change("COMMIT");
      isCommitted = true;
      return false;
    } catch (SqlFailure e) {
      // This mode's caller copes with a lost connection, which may have been dead for long.
      boolean isHandled = isCommittingAtOnce && !Diagnosis.isTimeout(e);
      throw SqlState.of(e).isOfTheServer() && !isHandled ? new CommitUnknown(e) : e;
    }
  }

  private boolean commitWithStandby() {
    var sql =
        "SELECT pg_current_xact_id_if_assigned() IS NULL, (%s); COMMIT"
            .formatted(rewrites.map(RewriteCheck::sql).orElse("NULL"));
    try (var commit = connection.prepareStatement(sql + pipeline.comment)) {
      // Only a cancel request ends the backend's wait; closing the socket does not.
      int half = connection.getNetworkTimeout() / 2;
      new DriverApi(connection)
          .setTimeout(commit, half == 0 ? STANDBY_TIMEOUT_MS : Math.min(half, STANDBY_TIMEOUT_MS));
      commit.execute();
      isCommitted = true;
      requireReplicated(commit.getWarnings());
      return firstRow(commit).flag(1);
    } catch (SQLException e) {
      throw new SqlFailure("COMMIT", e);
    }
  }

  @Override
  public void close() {
    if (!isCommitted && mode != Mode.SINGLE_QUERY) {
      statements.run("ROLLBACK");
    }
  }

  private static Row firstRow(Statement statement) throws SQLException {
    var result = statement.getResultSet();
    result.next();
    return new Row(result);
  }

  /** A cancelled wait is only a warning, with no SQLSTATE of its own and a translated text. */
  private static void requireReplicated(@Nullable SQLWarning first) {
    for (var next = first; next != null; next = next.getNextWarning()) {
      if (DriverApi.serverField(next, "Routine").equals(Optional.of("SyncRepWaitForLSN"))) {
        throw new CommitUnknown(
            new StorageUnavailable(
                "no synchronous standby confirmed the commit; start one, or change synchronous_standby_names"));
      }
    }
  }

  /** Queues deferred statements and sends them with the next one whose result is needed. */
  static final class Pipeline implements Transaction {
    private final Statements statements;
    private final List<Call> queued = new ArrayList<>();
    private final String comment;
    private final Function<Boolean, List<Call>> opening;
    private int roundTrips;
    private boolean reusesPlans;

    /**
     * Prepares to send.
     *
     * @param opening gives the statements that go first, by whether plans are to be reused
     */
    Pipeline(Statements statements, String searchPath, Function<Boolean, List<Call>> opening) {
      this.statements = statements;
      this.opening = opening;
      this.comment = Replicas.comment(searchPath);
    }

    void add(Call call) {
      queued.add(call);
    }

    void flush() {
      if (roundTrips == 0) {
        queued.addAll(0, opening.apply(reusesPlans));
      }
      if (!queued.isEmpty()) {
        var calls = List.copyOf(queued);
        queued.clear();
        roundTrips++;
        statements.send(calls, comment);
      }
    }

    @Override
    public Dialect dialect() {
      return Dialect.POSTGRES;
    }

    @Override
    public void reusePlans() {
      if (!reusesPlans && roundTrips > 0) {
        Transaction.super.reusePlans();
      }
      reusesPlans = true;
    }

    @Override
    public void defer(String sql, Object... arguments) {
      add(Call.of(sql, arguments));
    }

    @Override
    public <T> Optional<T> find(String sql, Row.Reader<T> reader, Object... arguments) {
      return list(sql, reader, arguments).stream().findFirst();
    }

    @Override
    public <T> List<T> list(String sql, Row.Reader<T> reader, Object... arguments) {
      return listLater(sql, reader, arguments).get();
    }

    @Override
    public <T> Supplier<List<T>> listLater(String sql, Row.Reader<T> reader, Object... arguments) {
      List<T> rows = new ArrayList<>();
      add(Call.query(sql, row -> rows.add(reader.read(row)), arguments));
      int queuedAt = roundTrips;
      return () -> {
        if (roundTrips == queuedAt) {
          flush();
        }
        return rows;
      };
    }

    @Override
    public int change(String sql, Object... arguments) {
      var changed = new AtomicInteger();
      add(new Call(sql, List.of(arguments), ignored -> {}, changed::set));
      flush();
      return changed.get();
    }

    @Override
    public int[] changeEach(String sql, List<? extends List<?>> arguments) {
      flush();
      return statements.changeEach(sql, arguments);
    }
  }
}
