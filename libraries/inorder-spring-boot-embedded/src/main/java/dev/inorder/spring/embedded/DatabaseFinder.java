package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.spring.internal.ApplicationDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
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
  boolean mayHave(String wanted) throws SQLException {
    var routes = new ArrayList<>(routes(application));
    if (routes.isEmpty()) {
      return mayHave(application, wanted);
    }
    if (routes.remove(lastMatch)) {
      routes.add(0, lastMatch);
    }
    boolean isUncertain = false;
    for (var route : routes) {
      try {
        if (mayHave(route, wanted)) {
          lastMatch = route;
          return true;
        }
      } catch (SQLException e) {
        isUncertain |= !(e instanceof ApplicationDatabase.NotPostgres);
      }
    }
    return isUncertain;
  }

  private static boolean mayHave(DataSource source, String wanted) throws SQLException {
    try (var connection = source.getConnection()) {
      ApplicationDatabase.requirePostgres(connection);
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      try {
        return fingerprint(connection).equals(wanted);
      } finally {
        connection.rollback();
        connection.setAutoCommit(autoCommit);
      }
    } catch (RuntimeException e) {
      // An application's own router may give no connection outside a request.
      return true;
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
