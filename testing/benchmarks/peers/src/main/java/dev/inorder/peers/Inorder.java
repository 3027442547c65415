package dev.inorder.peers;

import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.client.Notifications;
import dev.inorder.client.Outbox;
import dev.inorder.client.Worker;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The business transaction with Inorder's append, or with a plain INSERT to compare its cost. */
final class Inorder implements Peer {
  private static final int POOL = 8;

  /** The table of Debezium's outbox event router, with an ascending key. */
  private static final String PLAIN_TABLE =
      """
      CREATE TABLE IF NOT EXISTS plain_outbox (
        id BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        aggregatetype TEXT NOT NULL, aggregateid TEXT NOT NULL, type TEXT NOT NULL, payload JSONB)
      """;

  private static final String PLAIN_INSERT =
      "INSERT INTO plain_outbox (aggregatetype, aggregateid, type, payload) VALUES ('step', ?, ?, ?::jsonb)";

  private final HikariDataSource connections = pool(Producer.URL);
  private final JdbcTemplate database = new JdbcTemplate(connections);
  private final TransactionTemplate transaction =
      new TransactionTemplate(new JdbcTransactionManager(connections));
  private final Producer producer = new Producer(connections);
  private final Append append;
  private Runnable afterCommit = () -> {};

  private interface Append {
    void run(Connection connection, String flow, String kind, String payload) throws SQLException;
  }

  private Inorder(Append append) {
    this.append = append;
  }

  static Peer withPlainInsert() {
    var peer = new Inorder(statement(PLAIN_INSERT));
    peer.database.execute(PLAIN_TABLE);
    return peer;
  }

  static Peer withSql() {
    return new Inorder(statement("SELECT outbox.append(?, ?, ?)"));
  }

  static Peer withLibrary() {
    return new Inorder(new Outbox()::append);
  }

  /** Also handles the events, on so many threads. */
  static Peer withWorker(int threads) {
    Consumer.URLS.forEach(url -> startWorker(pool(url), threads));
    return withLibrary();
  }

  /** The same beside a node, which exchanges wake-ups with it. */
  static Peer withNotifications() {
    for (var url : Consumer.URLS) {
      var stock = pool(url);
      var unused = Notifications.start(stock, List.of(startWorker(stock, 2)));
    }
    var peer = new Inorder(new Outbox()::append);
    peer.afterCommit = Notifications.start(peer.connections, List.of())::committed;
    return peer;
  }

  private static Worker startWorker(HikariDataSource stock, int threads) {
    Consumer.createTables(stock);
    return Worker.builder(
            stock,
            "peers",
            (connection, event) ->
                Consumer.apply(
                    new JdbcTemplate(new SingleConnectionDataSource(connection, false)),
                    Step.parse(event.payload())))
        .concurrency(threads)
        .batchSize(100)
        .start();
  }

  @Override
  public void advance(Step step) {
    transaction.executeWithoutResult(ignored ->
        database.execute((Connection connection) -> {
          int written = producer.write(connection, step);
          append.run(connection, step.flow(), "step." + step.kind(), step.json());
          return written;
        }));
    afterCommit.run();
  }

  private static Append statement(String sql) {
    return (connection, flow, kind, payload) -> {
      try (var statement = connection.prepareStatement(sql)) {
        statement.setString(1, flow);
        statement.setString(2, kind);
        statement.setString(3, payload);
        statement.execute();
      }
    };
  }

  private static HikariDataSource pool(String url) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(POOL);
    return pool;
  }
}
