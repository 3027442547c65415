package dev.inorder.kit.postgres;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.Dialect;
import dev.inorder.kit.database.SqlFailure;
import dev.inorder.kit.database.Statements;
import dev.inorder.kit.database.StorageUnavailable;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** A few connections to one database, and the transactions on them. */
final class Pool implements AutoCloseable {
  /** More would wait for the server's processors and disk, and take from other services. */
  private static final int CONNECTIONS = 16;

  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  /**
   * A process that stands still, or whose machine is gone, would keep its locks for hours, and all
   * others waiting. No transaction of ours pauses.
   */
  private static final String LET_NOBODY_WAIT =
      "SET idle_in_transaction_session_timeout = '5s'; SET lock_timeout = '5s'";

  /**
   * Every query finds a few rows by an index. What the server knows of tables that grow all the
   * time is old, and by that it would read the whole of them, or compile what reads a small one.
   */
  private static final String GO_BY_INDEXES = "SET enable_seqscan = off; SET jit = off";

  /** A server that is gone says nothing; whoever needs longer answers says so in the URL. */
  private static final Map<String, String> UNLESS_THE_URL_SAYS_SO =
      Map.of("socketTimeout", "20", "connectTimeout", "5", "tcpKeepAlive", "true");

  /** The last one counts: of statements that it writes anew the driver tells nothing. */
  private static final String TELL_OF_EACH_ROW = "reWriteBatchedInserts=false";

  private static final Duration LONGEST_CHECK = Duration.ofSeconds(1);

  private final HikariDataSource connections;

  private Pool(HikariDataSource connections) {
    this.connections = connections;
  }

  /**
   * Connects.
   *
   * @throws DatabaseUnusable if the database cannot be reached
   */
  static Pool open(String url) {
    var config = new HikariConfig();
    config.setJdbcUrl(url + (url.contains("?") ? "&" : "?") + TELL_OF_EACH_ROW);
    config.setMaximumPoolSize(CONNECTIONS);
    config.setMinimumIdle(1);
    config.setConnectionTimeout(LONGEST_WAIT.toMillis());
    config.setInitializationFailTimeout(LONGEST_WAIT.toMillis());
    config.setValidationTimeout(LONGEST_CHECK.toMillis());
    config.setConnectionInitSql(LET_NOBODY_WAIT + ";" + GO_BY_INDEXES);
    UNLESS_THE_URL_SAYS_SO.forEach(config::addDataSourceProperty);
    try {
      return new Pool(new HikariDataSource(config));
    } catch (RuntimeException e) {
      // That of the pool, or of the driver where the URL has no meaning.
      throw new DatabaseUnusable(reason(e), e);
    }
  }

  /** Of a host that is not known the driver says only that it cannot be reached. */
  private static String reason(RuntimeException failure) {
    return failure.getCause() instanceof SQLException driver
            && driver.getCause() instanceof UnknownHostException host
        ? "the host %s is not known".formatted(host.getMessage())
        : String.valueOf(failure.getMessage());
  }

  /**
   * Does the work in a transaction of its own, once.
   *
   * @param begin the statement that begins it
   * @param commits told how long the commit took
   * @throws SqlFailure if PostgreSQL refused a statement; then nothing of it is there
   * @throws StorageUnavailable if there was no connection
   * @throws CommitUnknown if the connection ended in the commit
   */
  <T> T run(String begin, Function<? super Statements, T> work, Consumer<Duration> commits) {
    return run(take(), begin, work, commits);
  }

  private <T> T run(
      Connection connection,
      String begin,
      Function<? super Statements, T> work,
      Consumer<Duration> commits) {
    try {
      var statements = new Statements(connection, Dialect.POSTGRES);
      statements.run(begin);
      T result;
      try {
        result = work.apply(statements);
      } catch (RuntimeException | Error e) {
        rollBack(statements, e);
        throw e;
      }
      commits.accept(commit(statements));
      return result;
    } finally {
      giveBack(connection);
    }
  }

  /** Like {@link #run}, with another socket timeout for this transaction only. */
  <T> T runWithTimeout(Duration timeout, String begin, Function<? super Statements, T> work) {
    var connection = take();
    try {
      // The pool restores the usual timeout when the connection is returned.
      connection.setNetworkTimeout(Runnable::run, Math.toIntExact(timeout.toMillis()));
    } catch (SQLException e) {
      giveBack(connection);
      throw new SqlFailure("set the socket timeout", e);
    }
    return run(connection, begin, work, _ -> {});
  }

  /** How many wait for a connection. */
  int waiting() {
    return connections.getHikariPoolMXBean().getThreadsAwaitingConnection();
  }

  @Override
  public void close() {
    connections.close();
  }

  private Connection take() {
    try {
      return connections.getConnection();
    } catch (SQLException e) {
      throw new StorageUnavailable("the database gives no connection: " + e.getMessage(), e);
    }
  }

  /** What was done with a connection counts, also where it ends while it is given back. */
  private void giveBack(Connection connection) {
    try {
      connection.close();
    } catch (SQLException _) {
      connections.evictConnection(connection);
    }
  }

  private static Duration commit(Statements statements) {
    long start = System.nanoTime();
    try {
      statements.run("COMMIT");
    } catch (SqlFailure e) {
      throw SqlState.of(e).isOfTheServer() ? new CommitUnknown(e) : e;
    }
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private static void rollBack(Statements statements, Throwable cause) {
    try {
      statements.run("ROLLBACK");
    } catch (SqlFailure e) {
      // The connection ended, and the transaction with it.
      cause.addSuppressed(e);
    }
  }
}
