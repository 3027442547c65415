package dev.inorder.system.handlers;

import com.zaxxer.hikari.HikariDataSource;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Notifications;
import dev.inorder.client.Outbox;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.client.Worker;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

/**
 * The Java library's worker, with a handler that behaves as the event's kind says. The programs in
 * {@code src/test/workers} do the same in Python and TypeScript.
 */
public final class ContractWorker {
  private final HandledTable table = new HandledTable();
  private final Outbox outbox = new Outbox();
  private final String subscription;

  private ContractWorker(String subscription) {
    this.subscription = subscription;
  }

  /** The arguments are a JDBC URL, a subscription, a seed, and "external", "woken" or nothing. */
  public static void main(String[] arguments) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[0]);
    pool.setMinimumIdle(0);
    var builder =
        Worker.builder(pool, arguments[1], new ContractWorker(arguments[1])::handle)
            .concurrency(2)
            .pollInterval(
                arguments[3].equals("woken") ? Duration.ofHours(1) : Duration.ofMillis(100));
    var worker = (arguments[3].equals("external") ? builder.external() : builder).start();
    Notifications.start(pool, List.of(worker));
    Runtime.getRuntime().addShutdownHook(new Thread(worker::close));
  }

  private void handle(Connection connection, ReceivedEvent event) throws SQLException {
    if (event.kind().equals("job.asked")) {
      outbox.append(
          connection,
          NewEvent.of("reply:" + event.flowId(), "order.placed", "{}")
              .withEventId(event.idempotencyKey("reply"))
              .withTraceparent(event.traceparent()));
      return;
    }
    table.insert(connection, subscription, event);
    switch (event.kind()) {
      case "job.poisoned" -> throw new IllegalStateException("a test");
      case "job.committing" -> Jdbc.run(connection, "COMMIT");
      case "job.closing" -> Jdbc.run(connection, "CLOSE ALL; COMMIT");
      case "job.swallowing" -> swallowAnError(connection);
      case "job.refused" -> catchARefusal(connection);
      case "job.called" -> call(event);
      default -> {}
    }
  }

  private static void swallowAnError(Connection connection) {
    try {
      Jdbc.run(connection, "SELECT 1 / 0");
    } catch (SQLException e) {
      System.out.println("swallowed " + e.getSQLState());
    }
  }

  private void catchARefusal(Connection connection) {
    try {
      outbox.append(connection, NewEvent.of("reply", "job.noted", "{}").withExpectedSeq(9));
    } catch (SQLException e) {
      System.out.println("swallowed " + e.getSQLState());
    }
  }

  private static void call(ReceivedEvent event) {
    System.out.println(Handler.CALL + event.seq() + " " + event.idempotencyKey("call"));
    if (event.seq() % 8 == 0 && event.attempt() == 1) {
      throw new IllegalStateException("a test");
    }
  }
}
