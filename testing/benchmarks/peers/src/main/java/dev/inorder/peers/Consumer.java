package dev.inorder.peers;

import com.zaxxer.hikari.HikariDataSource;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A consuming service's database, in which each event takes effect once. */
final class Consumer {
  /** One for each consuming service, separated by spaces. Without any, a peer only commits. */
  static final List<String> URLS =
      Stream.of(System.getenv("PEERS_CONSUMER_URL").split(" "))
          .filter(url -> !url.isEmpty())
          .toList();

  private static final String SCHEMA =
      """
      CREATE TABLE inbox (event_id TEXT PRIMARY KEY);
      CREATE TABLE projection (
        flow_id TEXT PRIMARY KEY,
        last_seq INTEGER NOT NULL,
        state TEXT NOT NULL,
        held INTEGER NOT NULL);
      CREATE TABLE effect (
        position BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        flow_id TEXT NOT NULL,
        seq INTEGER NOT NULL,
        kind TEXT NOT NULL)
      """;
  private static final String RECEIVE =
      "INSERT INTO inbox (event_id) VALUES (?) ON CONFLICT DO NOTHING";
  private static final String RECEIVE_ALL =
      "INSERT INTO inbox (event_id) SELECT unnest(?) ON CONFLICT DO NOTHING RETURNING event_id";
  private static final String PROJECT =
      """
      INSERT INTO projection (flow_id, last_seq, state, held) VALUES (?, ?, ?, ?)
      ON CONFLICT (flow_id) DO UPDATE
      SET last_seq = excluded.last_seq, state = excluded.state, held = excluded.held
      WHERE projection.last_seq = excluded.last_seq - 1
      """;
  private static final String RECORD = "INSERT INTO effect (flow_id, seq, kind) VALUES (?, ?, ?)";

  private final HikariDataSource connections = new HikariDataSource();
  private final JdbcTemplate database = new JdbcTemplate(connections);
  private final TransactionTemplate transaction =
      new TransactionTemplate(new JdbcTransactionManager(connections));

  Consumer(String url, int pool) {
    connections.setJdbcUrl(url);
    connections.setMaximumPoolSize(pool);
    createTables(connections);
  }

  static void createTables(DataSource connections) {
    new JdbcTemplate(connections).execute(SCHEMA);
  }

  void handle(Step step) {
    transaction.executeWithoutResult(ignored -> {
      if (database.update(RECEIVE, step.eventId()) > 0) {
        apply(database, step);
      }
    });
  }

  /** Handles a batch in one transaction, and deduplicates it in one statement. */
  void handleAll(List<Step> steps) {
    Object ids = steps.stream().map(Step::eventId).toArray(String[]::new);
    transaction.executeWithoutResult(ignored -> {
      var fresh = new HashSet<>(database.queryForList(RECEIVE_ALL, String.class, ids));
      for (var step : steps) {
        if (fresh.remove(step.eventId())) {
          apply(database, step);
        }
      }
    });
  }

  /**
   * The handler's work. It records a repeated or reordered event too, so that the run fails; an
   * exception would let a retry hide it.
   */
  static void apply(JdbcTemplate database, Step step) {
    database.update(PROJECT, step.flow(), step.seq(), step.kind(), step.held());
    database.update(RECORD, step.flow(), step.seq(), step.kind());
  }
}
