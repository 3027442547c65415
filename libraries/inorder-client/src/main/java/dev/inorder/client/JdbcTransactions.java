package dev.inorder.client;

import java.sql.SQLException;
import javax.sql.DataSource;

/** Borrows a connection for each transaction, and returns it in the autocommit mode it had. */
record JdbcTransactions(DataSource dataSource) implements Transactions {
  @Override
  public void run(Work work) throws Exception {
    try (var connection = dataSource.getConnection()) {
      boolean autoCommit = connection.getAutoCommit();
      connection.setAutoCommit(false);
      try {
        work.run(connection);
        connection.commit();
      } catch (Exception | Error e) {
        try {
          // In this order: turning autocommit on commits an open transaction.
          connection.rollback();
          connection.setAutoCommit(autoCommit);
        } catch (SQLException broken) {
          e.addSuppressed(broken);
        }
        throw e;
      }
      connection.setAutoCommit(autoCommit);
    }
  }
}
