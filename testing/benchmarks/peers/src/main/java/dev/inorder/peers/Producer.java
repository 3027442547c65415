package dev.inorder.peers;

import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** The application's own table, which it writes in the same transaction as the outbox. */
final class Producer {
  static final String URL = System.getenv("PEERS_PRODUCER_URL");

  private static final String SCHEMA =
      """
      CREATE TABLE IF NOT EXISTS flow (
        flow_id TEXT PRIMARY KEY,
        seq INTEGER NOT NULL,
        state TEXT NOT NULL,
        amount INTEGER NOT NULL)
      """;
  private static final String ADVANCE =
      """
      INSERT INTO flow (flow_id, seq, state, amount) VALUES (?, ?, ?, ?)
      ON CONFLICT (flow_id) DO UPDATE SET seq = excluded.seq, state = excluded.state
      """;

  Producer(DataSource connections) {
    new JdbcTemplate(connections).execute(SCHEMA);
  }

  int write(Connection transaction, Step step) throws SQLException {
    try (var statement = transaction.prepareStatement(ADVANCE)) {
      statement.setString(1, step.flow());
      statement.setInt(2, step.seq());
      statement.setString(3, step.kind());
      statement.setInt(4, step.amount());
      return statement.executeUpdate();
    }
  }
}
