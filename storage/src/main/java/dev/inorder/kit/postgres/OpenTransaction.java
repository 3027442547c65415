package dev.inorder.kit.postgres;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.Dialect;
import dev.inorder.kit.database.Row;
import dev.inorder.kit.database.SqlFailure;
import dev.inorder.kit.database.Statements;
import dev.inorder.kit.database.StorageUnavailable;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.postgresql.jdbc.PgStatement;
import org.postgresql.util.PSQLWarning;

/**
 * A transaction that brings its settings along and leaves none in the session. Beginning and
 * committing take one round trip each. Closing rolls back what was not committed.
 */
final class OpenTransaction implements AutoCloseable {
  /**
   * The timeouts free the locks of a frozen process. Statistics of growing tables are always stale,
   * so the planner is told to use indexes. All result columns have a fixed width, or the driver
   * would send this apart from BEGIN.
   */
  private static final String PREPARE =
      """
      SELECT CAST(date_part('epoch', pg_postmaster_start_time()) * 1e6 AS bigint),
        (SELECT CAST(oid AS bigint) FROM pg_database WHERE datname = current_database()),
        CAST(CAST(to_regclass(?) AS oid) AS bigint),
        current_setting('synchronous_standby_names') <> '',
        length(concat(
          set_config('search_path', coalesce(?, current_setting('search_path')), true),
          set_config('idle_in_transaction_session_timeout', '5s', true),
          set_config('lock_timeout', '5s', true),
          set_config('enable_seqscan', 'off', true),
          set_config('jit', 'off', true),
          set_config('client_min_messages', 'warning', true),
          CASE WHEN current_setting('synchronous_commit') IN ('off', 'local')
            THEN set_config('synchronous_commit', 'on', true) END))\
      """;

  private static final String COMMIT_AND_TELL_IF_EMPTY =
      "SELECT pg_current_xact_id_if_assigned() IS NULL; COMMIT";
  private static final int STANDBY_TIMEOUT_MS = 10_000;

  private final Connection connection;
  private final Statements statements;
  private final Stamp stamp;
  private final boolean hasStandby;
  private boolean isCommitted;

  enum Mode {
    READ("REPEATABLE READ READ ONLY"),
    WRITE("REPEATABLE READ"),
    READ_COMMITTED("READ COMMITTED");

    private final String begin;

    Mode(String level) {
      begin = "BEGIN ISOLATION LEVEL " + level + "; " + PREPARE;
    }
  }

  /** Begins. Without a schema, the server's search path applies. */
  OpenTransaction(Connection connection, Mode mode, Optional<SchemaChoice> schema) {
    this.connection = connection;
    this.statements = new Statements(connection, Dialect.POSTGRES);
    try (var begin = connection.prepareStatement(mode.begin)) {
      begin.setString(
          1, schema.map(own -> SchemaChoice.quote(own.name()) + ".identity").orElse(null));
      begin.setString(2, schema.map(SchemaChoice::searchPath).orElse(null));
      begin.execute();
      begin.getMoreResults();
      var row = firstRow(begin);
      stamp = new Stamp(row.integer(1), row.integer(2), row.integer(3));
      hasStandby = row.flag(4);
    } catch (SQLException e) {
      try (this) {
        throw new SqlFailure("BEGIN", e);
      }
    }
  }

  Statements statements() {
    return statements;
  }

  Stamp stamp() {
    return stamp;
  }

  /**
   * Commits.
   *
   * @return whether what it has read may still be missing on a synchronous standby: PostgreSQL
   *     waits for the standby only if the transaction wrote something
   * @throws CommitUnknown if the connection ended, or the standby did not confirm
   */
  boolean commit() {
    try (var commit =
        connection.prepareStatement(hasStandby ? COMMIT_AND_TELL_IF_EMPTY : "COMMIT")) {
      if (hasStandby) {
        // Only a cancel request ends the backend's wait; closing the socket does not.
        int half = connection.getNetworkTimeout() / 2;
        commit
            .unwrap(PgStatement.class)
            .setQueryTimeoutMs(half == 0 ? STANDBY_TIMEOUT_MS : Math.min(half, STANDBY_TIMEOUT_MS));
      }
      commit.execute();
      isCommitted = true;
      requireReplicated(commit.getWarnings());
      return hasStandby && firstRow(commit).flag(1);
    } catch (SQLException e) {
      var failure = new SqlFailure("COMMIT", e);
      throw SqlState.of(e).isOfTheServer() ? new CommitUnknown(failure) : failure;
    }
  }

  @Override
  public void close() {
    if (!isCommitted) {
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
      if (next instanceof PSQLWarning warning
          && "SyncRepWaitForLSN".equals(warning.getServerErrorMessage().getRoutine())) {
        throw new CommitUnknown(
            new StorageUnavailable(
                "no synchronous standby confirmed the commit; start one, or change synchronous_standby_names"));
      }
    }
  }
}
