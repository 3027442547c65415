package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.spring.internal.ApplicationDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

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
    var routes = routes(application);
    boolean isUncertain = false;
    for (var source :
        Stream.concat(Stream.of(lastMatch, application), routes.stream()).distinct().toList()) {
      String found = null;
      try {
        found = fingerprint(source);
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

  private static String fingerprint(DataSource source) throws SQLException {
    try (var connection = source.getConnection()) {
      ApplicationDatabase.requirePostgres(connection);
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      try {
        return fingerprint(connection);
      } finally {
        connection.rollback();
        connection.setAutoCommit(autoCommit);
      }
    }
  }

  private static List<DataSource> routes(@Nullable DataSource source) {
    if (source instanceof DelegatingDataSource proxy) {
      return routes(proxy.getTargetDataSource());
    }
    if (!(source instanceof AbstractRoutingDataSource router)) {
      return List.of();
    }
    try {
      return Stream.concat(
              Stream.ofNullable(router.getResolvedDefaultDataSource()),
              router.getResolvedDataSources().values().stream())
          .toList();
    } catch (IllegalStateException e) {
      // A subclass that finds its targets itself may never resolve any.
      return List.of();
    }
  }
}
