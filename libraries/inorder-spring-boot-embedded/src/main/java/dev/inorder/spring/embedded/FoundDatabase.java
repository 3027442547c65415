package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.spring.embedded.ConnectionRecipe.ByDataSource;
import dev.inorder.spring.embedded.ConnectionRecipe.ByDriver;
import dev.inorder.spring.internal.ApplicationDatabase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** The database that a data source leads to. */
record FoundDatabase(String fingerprint, String address, boolean hasOutbox) {
  /** The data source leads to no PostgreSQL database. */
  static final FoundDatabase NONE = new FoundDatabase("", "", false);

  static final Duration TIMEOUT = Duration.ofSeconds(10);

  private static final String NO_SUCH_DATABASE = "3D000";

  /** The catalog needs no grant. A standby has its primary's outbox, but takes no append. */
  private static final String QUERY =
      "SELECT (%s), EXISTS (SELECT FROM pg_catalog.pg_proc WHERE proname = 'append_validated') AND NOT pg_catalog.pg_is_in_recovery()"
          .formatted(PreparedNode.FINGERPRINT);

  /** Reads in the connection's current transaction. */
  static FoundDatabase of(Connection connection) throws SQLException {
    try (var query = connection.createStatement();
        var row = query.executeQuery(QUERY)) {
      row.next();
      var url = String.valueOf(connection.getMetaData().getURL());
      return new FoundDatabase(
          row.getString(1), ApplicationLogin.withoutQuery(url), row.getBoolean(2));
    }
  }

  /** Borrows a connection, because a pool may hold some to an address's former server. */
  static FoundDatabase throughPool(DataSource source) throws SQLException {
    return hasOneConnection(source) ? besidePool(source) : readAndClose(source.getConnection());
  }

  /** Opens a connection of its own if it can, so that an idle tenant's pool stays closed. */
  static FoundDatabase besidePool(DataSource source) throws SQLException {
    try {
      var connection = open(ConnectionRecipe.of(source));
      return connection == null ? NONE : readAndClose(connection);
    } catch (Exception e) {
      if (meansNone(e)) {
        return NONE;
      }
      if (e.getCause() instanceof IOException || hasOneConnection(source)) {
        throw new IllegalStateException(e.getMessage(), e);
      }
      // The server may be there, with a login that only the data source knows.
      return readAndClose(source.getConnection());
    }
  }

  /** Whether a failure shows that there is no PostgreSQL database to find. */
  static boolean meansNone(Exception failure) {
    return failure instanceof ApplicationDatabase.NotPostgres
        || (failure instanceof SQLException refusal
            && NO_SUCH_DATABASE.equals(refusal.getSQLState()));
  }

  private static @Nullable Connection open(ConnectionRecipe recipe) throws Exception {
    if (!(recipe instanceof ByDriver known)) {
      return ((ByDataSource) recipe).open().call();
    }
    known.parameters().put("socketTimeout", String.valueOf(TIMEOUT.toSeconds()));
    return known.url().contains("postgres")
        ? known
            .driver()
            .connect(
                known.url().replaceAll("(?<=[?&])socketTimeout=[^&]*&?", ""), known.parameters())
        : null;
  }

  /** Reads in a transaction, because a proxy may send single queries to a standby. */
  private static FoundDatabase readAndClose(Connection connection) throws SQLException {
    try (connection) {
      ApplicationDatabase.requirePostgres(connection);
      boolean autoCommit = connection.getAutoCommit();
      int timeout = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, (int) TIMEOUT.toMillis());
      connection.setAutoCommit(false);
      try {
        var found = of(connection);
        // A rollback would undo the schema that Hikari has set on a new connection without
        // autocommit.
        connection.commit();
        return found;
      } catch (SQLException e) {
        connection.rollback();
        throw e;
      } finally {
        connection.setAutoCommit(autoCommit);
        connection.setNetworkTimeout(Runnable::run, timeout);
      }
    }
  }

  /** To borrow from such a data source would end the application's open transaction. */
  private static boolean hasOneConnection(DataSource source) {
    try {
      return source.isWrapperFor(SingleConnectionDataSource.class);
    } catch (SQLException | RuntimeException e) {
      // A router without a default cannot say what it wraps.
      return false;
    }
  }
}
