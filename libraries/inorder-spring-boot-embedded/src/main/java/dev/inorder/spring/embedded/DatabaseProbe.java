package dev.inorder.spring.embedded;

import dev.inorder.nodeapi.PreparedNode;
import dev.inorder.spring.internal.ApplicationDatabase;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Finds out whether a connection of the application leads to the node's database. The application
 * takes an advisory lock and the node looks for it, which needs no grant and tells a database from
 * its copy.
 */
interface DatabaseProbe {
  /** Whether the node sees that another session holds this lock. */
  boolean isLocked(long key) throws SQLException;

  static DatabaseProbe of(PreparedNode node) {
    return key -> {
      try (var connection = node.connect();
          var query = connection.prepareStatement(PreparedNode.IS_LOCKED)) {
        query.setLong(1, key);
        try (var row = query.executeQuery()) {
          return row.next() && row.getBoolean(1);
        }
      }
    };
  }

  /** Probes in the connection's open transaction. */
  default boolean sees(Connection connection) throws SQLException {
    long key = new SecureRandom().nextLong();
    try (var lock = connection.prepareStatement("SELECT pg_catalog.pg_advisory_xact_lock(?)")) {
      lock.setLong(1, key);
      lock.execute();
      if (isLocked(key)) {
        return true;
      }
      // This throws if the session has ended meanwhile, and its lock with it.
      lock.execute();
      return false;
    }
  }

  /** Probes in a transaction of its own. */
  default boolean seesIdle(Connection connection) throws SQLException {
    ApplicationDatabase.requirePostgres(connection);
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(false);
    try {
      return sees(connection);
    } finally {
      connection.rollback();
      connection.setAutoCommit(autoCommit);
    }
  }
}
