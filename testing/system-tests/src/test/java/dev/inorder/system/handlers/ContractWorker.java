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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * The Java library's worker, with a handler that behaves as the event's kind says. The programs in
 * {@code src/test/workers} do the same in Python and TypeScript.
 */
public final class ContractWorker {
  private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

  private final AtomicInteger conflicts = new AtomicInteger();
  private final HandledTable table = new HandledTable();
  private final Outbox outbox = new Outbox();
  private final String subscription;

  private ContractWorker(String subscription) {
    this.subscription = subscription;
  }

  /**
   * The arguments are a JDBC URL, a subscription, a seed, and a mode: "external", "woken",
   * "defaults", "tenants", "limited" or nothing.
   */
  public static void main(String[] arguments) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(arguments[0]);
    pool.setMinimumIdle(0);
    // The handlers that never return would use this up, with the connection for wake-ups.
    pool.setMaximumPoolSize(arguments[3].equals("limited") ? 3 : 10);
    var builder = Worker.builder(pool, arguments[1], new ContractWorker(arguments[1])::handle);
    switch (arguments[3]) {
      case "defaults", "tenants", "limited" ->
          builder.concurrency(4).pollInterval(Duration.ofMillis(5));
      default -> builder.concurrency(2).batchSize(100);
    }
    switch (arguments[3]) {
      case "external" -> builder.external();
      case "woken" -> builder.pollInterval(Duration.ofHours(1));
      case "limited" -> builder.timeLimit(Duration.ofSeconds(3));
      case "tenants" ->
          builder.around((event, own) -> ScopedValue.where(TENANT, event.flowId()).call(own::call));
      default -> {}
    }
    var worker = builder.start();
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
    if (List.of("job.flaky", "job.scoped", "job.conflicting").contains(event.kind())) {
      writeTenant(connection, event);
      return;
    }
    table.insert(connection, subscription, event);
    switch (event.kind()) {
      case "job.poisoned" -> throw new IllegalStateException("a test");
      case "job.committing" -> Jdbc.run(connection, "COMMIT");
      case "job.closing" -> Jdbc.run(connection, "CLOSE ALL; COMMIT");
      case "job.swallowing" -> swallowAnError(connection);
      case "job.refused" ->
          catchARefusal(connection, NewEvent.of("reply", "job.noted", "{}").withExpectedSeq(9));
      case "job.careless" ->
          catchARefusal(connection, NewEvent.of("reply:" + null, "job.noted", "{}"));
      case "job.echoed" ->
          outbox.append(connection, "reply:" + event.flowId(), "order.placed", event.payload());
      case "job.called" -> call(event);
      case "job.hanging" -> {
        while (event.attempt() == 1) {
          Thread.interrupted();
          LockSupport.park();
        }
      }
      case "job.sleeping" ->
          Jdbc.run(connection, "SELECT pg_sleep(?)", event.attempt() == 1 ? 3600 : 0);
      default -> {}
    }
  }

  private void writeTenant(Connection connection, ReceivedEvent event) throws SQLException {
    System.out.println(Handler.CALL + event.flowId() + " " + event.seq() + " " + event.attempt());
    Jdbc.run(
        connection,
        "INSERT INTO app.handled (subscription, source, flow_id, seq, body) VALUES (?, ?, ?, ?, ?)",
        subscription,
        String.valueOf(event.source()),
        event.flowId(),
        event.seq(),
        TENANT.orElse("none"));
    if (event.kind().equals("job.conflicting") && conflicts.incrementAndGet() <= 3) {
      Jdbc.run(connection, "DO 'BEGIN RAISE serialization_failure; END'");
    }
    if (event.kind().equals("job.flaky") && event.attempt() == 1) {
      Jdbc.run(connection, "SELECT pg_sleep(0.05)");
      throw new IllegalStateException("a test");
    }
  }

  private static void swallowAnError(Connection connection) {
    try {
      Jdbc.run(connection, "SELECT 1 / 0");
    } catch (SQLException e) {
      System.out.println("swallowed " + e.getSQLState());
    }
  }

  private void catchARefusal(Connection connection, NewEvent event) {
    try {
      outbox.append(connection, event);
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
