package dev.inorder.system.handlers;

import dev.inorder.client.ReceivedEvent;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;

/** A worker in plain SQL. It reconnects after a transient error, and exits after any other. */
public final class SqlWorker {
  private static final int LARGEST_BATCH = 20;
  private static final int ROLLS_BACK_ONE_IN = 20;

  /** While a test has given it another name. */
  private static final String NO_SUCH_SUBSCRIPTION = "42704";

  private final HandledTable table = new HandledTable();
  private final Mode mode;
  private final Random random;

  /** When the worker commits. */
  public enum Mode {
    /**
     * Once per batch. Some batches are rolled back, half of them without a call of {@code fail}.
     */
    ONE_TRANSACTION,
    /** The control, which loses events only if it is killed between its two commits. */
    CURSOR_FIRST
  }

  private SqlWorker(Mode mode, long seed) {
    this.mode = mode;
    this.random = new Random(seed);
  }

  /** The arguments are a JDBC URL, subscriptions joined by commas, a seed and a {@link Mode}. */
  public static void main(String[] arguments) throws Exception {
    var worker = new SqlWorker(Mode.valueOf(arguments[3]), Long.parseLong(arguments[2]));
    while (true) {
      try (var connection = DriverManager.getConnection(arguments[0])) {
        connection.setAutoCommit(false);
        worker.poll(connection, List.of(arguments[1].split(",", -1)));
      } catch (SQLException e) {
        if (!Jdbc.isTransient(e) && !NO_SUCH_SUBSCRIPTION.equals(e.getSQLState())) {
          throw e;
        }
        Thread.sleep(100);
      }
    }
  }

  private void poll(Connection connection, List<String> subscriptions)
      throws SQLException, InterruptedException {
    while (true) {
      var subscription = subscriptions.get(random.nextInt(subscriptions.size()));
      int limit = 1 + random.nextInt(LARGEST_BATCH);
      var batch =
          Jdbc.read(
              connection, "SELECT * FROM inbox.take(?, ?)", SqlWorker::event, subscription, limit);
      if (batch.isEmpty()) {
        connection.commit();
        Thread.sleep(150);
      } else {
        handle(connection, subscription, batch);
      }
    }
  }

  private void handle(Connection connection, String subscription, List<ReceivedEvent> batch)
      throws SQLException {
    Jdbc.run(connection, "SELECT inbox.done(?)", batch.size());
    if (mode == Mode.CURSOR_FIRST) {
      connection.commit();
    }
    for (var event : batch) {
      table.insert(connection, subscription, event);
    }
    if (mode == Mode.ONE_TRANSACTION && random.nextInt(ROLLS_BACK_ONE_IN) == 0) {
      connection.rollback();
      if (random.nextBoolean()) {
        var blamed = batch.get(random.nextInt(batch.size()));
        var source = String.valueOf(blamed.source());
        var fail = "SELECT inbox.fail(?, ?, ?, 'a test', ?)";
        Jdbc.run(connection, fail, subscription, blamed.flowId(), blamed.seq(), source);
      }
    }
    connection.commit();
  }

  private static ReceivedEvent event(ResultSet row) throws SQLException {
    return new ReceivedEvent(
        row.getString("source"),
        row.getString("flow_id"),
        row.getLong("seq"),
        row.getString("event_id"),
        row.getString("kind"),
        row.getInt("schema"),
        row.getString("payload"));
  }
}
