package dev.inorder.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.namastack.outbox.handler.OutboxRecordMetadata;
import io.namastack.outbox.handler.OutboxTypedHandler;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** The second database: an event takes effect there once, in a transaction of its own. */
@Component
class Consumer implements OutboxTypedHandler<Step>, AutoCloseable {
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
  private static final String PROJECT =
      """
      INSERT INTO projection (flow_id, last_seq, state, held) VALUES (?, ?, ?, ?)
      ON CONFLICT (flow_id) DO UPDATE
      SET last_seq = excluded.last_seq, state = excluded.state, held = excluded.held
      WHERE projection.last_seq = excluded.last_seq - 1
      """;
  private static final String RECORD = "INSERT INTO effect (flow_id, seq, kind) VALUES (?, ?, ?)";
  private static final String FLOWS_IN_ORDER =
      """
      SELECT count(*) FROM (
        SELECT string_agg(kind, ' ' ORDER BY position) AS kinds FROM effect GROUP BY flow_id) flows
      WHERE kinds = 'reserved confirmed released'
      """;

  private final HikariDataSource connections = new HikariDataSource();
  private final JdbcTemplate database = new JdbcTemplate(connections);
  private final TransactionTemplate transaction =
      new TransactionTemplate(new JdbcTransactionManager(connections));
  private volatile CountDownLatch awaited = new CountDownLatch(0);

  Consumer(@Value("${peers.consumer.url}") String url, @Value("${peers.consumer.pool}") int pool) {
    connections.setJdbcUrl(url);
    connections.setMaximumPoolSize(pool);
    database.execute(SCHEMA);
  }

  @Override
  public void handle(Step step, OutboxRecordMetadata metadata) {
    if (Boolean.TRUE.equals(transaction.execute(_ -> apply(step)))) {
      awaited.countDown();
    }
  }

  private boolean apply(Step step) {
    if (database.update(RECEIVE, step.eventId()) == 0) {
      return false;
    }
    if (database.update(PROJECT, step.flow(), step.seq(), step.kind(), step.held()) == 0) {
      throw new IllegalStateException(step + " is out of order in its flow");
    }
    database.update(RECORD, step.flow(), step.seq(), step.kind());
    return true;
  }

  /** Opens once so many more events have taken effect. */
  CountDownLatch expect(int events) {
    awaited = new CountDownLatch(events);
    return awaited;
  }

  /**
   * Looks at every effect.
   *
   * @throws IllegalStateException unless these are the three of each flow, once and in order
   */
  void requireOrder(long flows) {
    long inOrder = count(FLOWS_IN_ORDER);
    long effects = count("SELECT count(*) FROM effect");
    if (inOrder != flows || effects != 3 * flows) {
      throw new IllegalStateException(
          "%d flows, but %d in order and %d effects".formatted(flows, inOrder, effects));
    }
  }

  private long count(String sql) {
    return Objects.requireNonNull(database.queryForObject(sql, Long.class));
  }

  @Override
  public void close() {
    connections.close();
  }
}
