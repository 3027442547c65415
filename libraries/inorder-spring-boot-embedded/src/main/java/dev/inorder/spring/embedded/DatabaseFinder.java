package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.spring.internal.ApplicationDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * Looks for the node's database among those of the application's data source, which may be a
 * router.
 */
final class DatabaseFinder {
  private final DataSource application;

  /** It is tried first, so that a router's other pools can stay closed. */
  private DataSource lastMatch;

  /**
   * Reads the node's fingerprint. It is called late, so that an application on H2 is told that
   * first.
   */
  interface Wanted {
    String fingerprint() throws SQLException;
  }

  interface Read<T> {
    T from(Connection connection) throws SQLException;
  }

  DatabaseFinder(DataSource application) {
    this.application = application;
    this.lastMatch = application;
  }

  static String fingerprint(Connection connection) throws SQLException {
    try (var query = connection.createStatement();
        var row = query.executeQuery(PreparedNode.FINGERPRINT)) {
      row.next();
      return row.getString(1);
    }
  }

  /**
   * Returns false only if every database of the application is known to have another fingerprint.
   */
  boolean mayHave(Wanted wanted) throws SQLException {
    var routes = RouterTargets.of(application);
    boolean isUncertain = false;
    for (var source :
        Stream.concat(Stream.of(lastMatch, application), routes.stream()).distinct().toList()) {
      String found = null;
      try (var connection = source.getConnection()) {
        found = onPrimary(connection, DatabaseFinder::fingerprint);
      } catch (SQLException e) {
        if (routes.isEmpty()) {
          throw e;
        }
        isUncertain |= !(e instanceof ApplicationDatabase.NotPostgres);
      } catch (RuntimeException e) {
        // A router without a default gives no connection outside a request.
        isUncertain |= routes.isEmpty() || !source.equals(application);
      }
      if (found != null && found.equals(wanted.fingerprint())) {
        lastMatch = source;
        return true;
      }
    }
    return isUncertain;
  }

  static String address(Connection connection) throws SQLException {
    return ApplicationLogin.withoutQuery(String.valueOf(connection.getMetaData().getURL()));
  }

  /** Reads in a transaction, because a proxy may send single queries to a standby. */
  static <T> T onPrimary(Connection connection, Read<T> read) throws SQLException {
    ApplicationDatabase.requirePostgres(connection);
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(false);
    try {
      return read.from(connection);
    } finally {
      connection.rollback();
      connection.setAutoCommit(autoCommit);
    }
  }

  /** On such a data source, a read would roll back the application's open transaction. */
  static boolean hasOneConnection(DataSource source) throws SQLException {
    try {
      return source.isWrapperFor(SingleConnectionDataSource.class);
    } catch (IllegalStateException e) {
      // A router without a default cannot say what it wraps.
      return false;
    }
  }
}
