package dev.inorder.system.handlers;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Takes batches of the subscription {@code stock}, and adds a row per event to {@code handled}. */
public final class SqlWorker {
  private static final int LARGEST_BATCH = 20;
  private static final int FAILS_ONE_IN = 25;

  private final Connection connection;
  private final Mode mode;
  private final Random random;
  private volatile boolean shouldHold;

  /** When the worker commits. */
  public enum Mode {
    /** Once per batch. Some batches are rolled back, with a call of {@code fail}. */
    ONE_TRANSACTION,
    /** The control, which loses events only if it is killed between its two commits. */
    CURSOR_FIRST
  }

  private record Taken(String flow, long seq, String body) {}

  private SqlWorker(Connection connection, Mode mode, long seed) {
    this.connection = connection;
    this.mode = mode;
    this.random = new Random(seed);
  }

  /** The arguments are a JDBC URL, a {@link Mode} and a seed. */
  public static void main(String[] arguments) throws Exception {
    try (var connection = DriverManager.getConnection(arguments[0])) {
      var worker =
          new SqlWorker(connection, Mode.valueOf(arguments[1]), Long.parseLong(arguments[2]));
      Thread.ofPlatform().daemon().start(worker::readRequests);
      while (true) {
        worker.handleBatch();
      }
    }
  }

  private void readRequests() {
    try {
      while (System.in.read() >= 0) {
        shouldHold = true;
      }
    } catch (IOException _) {
      // The test is gone.
    }
    System.exit(0);
  }

  private void handleBatch() throws SQLException, InterruptedException {
    execute("BEGIN");
    var batch = take();
    if (batch.isEmpty()) {
      execute("COMMIT");
      Thread.sleep(50);
      return;
    }
    if (mode == Mode.CURSOR_FIRST) {
      execute("COMMIT");
      execute("BEGIN");
    }
    System.out.println(Handler.BUSY);
    int risky = random.nextInt(batch.size());
    write(batch.subList(0, risky));
    work();
    if (mode == Mode.ONE_TRANSACTION && random.nextInt(FAILS_ONE_IN) == 0) {
      execute("ROLLBACK");
      execute("SELECT fail('stock', ?, ?, 'a test')", batch.get(risky).flow, batch.get(risky).seq);
    } else {
      write(batch.subList(risky, batch.size()));
      execute("COMMIT");
    }
  }

  private void work() throws InterruptedException {
    if (shouldHold) {
      System.out.println(Handler.HOLDING);
      Thread.sleep(Long.MAX_VALUE);
    }
    Thread.sleep(random.nextInt(10));
  }

  private List<Taken> take() throws SQLException {
    List<Taken> batch = new ArrayList<>();
    try (var statement = connection.prepareStatement("SELECT * FROM take('stock', ?)")) {
      statement.setInt(1, 1 + random.nextInt(LARGEST_BATCH));
      try (var rows = statement.executeQuery()) {
        while (rows.next()) {
          batch.add(new Taken(rows.getString("flow_id"), rows.getLong("seq"), body(rows)));
        }
      }
    }
    return batch;
  }

  private static String body(ResultSet row) throws SQLException {
    return String.join(
        " ", row.getString("event_id"), row.getString("kind"), row.getString("payload"));
  }

  private void write(List<Taken> events) throws SQLException {
    for (var event : events) {
      var sql = "INSERT INTO app.handled (flow_id, seq, body) VALUES (?, ?, ?)";
      execute(sql, event.flow, event.seq, event.body);
    }
  }

  private void execute(String sql, Object... arguments) throws SQLException {
    try (var statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setObject(i + 1, arguments[i]);
      }
      statement.execute();
    }
  }
}
