package dev.inorder.system.handlers;

import dev.inorder.client.ReceivedEvent;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** What workers do with an event: they add a row to the application's table {@code handled}. */
public final class HandledTable {
  public static final String CREATE =
      """
      CREATE TABLE app.handled (
        position bigint GENERATED ALWAYS AS IDENTITY, subscription text, source text, flow_id text, seq bigint, body text)\
      """;

  /** The rows of a subscription and a source, as {@link Judge#ofTable} takes them. */
  public static final String SELECT =
      """
      SELECT concat_ws(' ', flow_id, seq, body) FROM app.handled WHERE subscription = ? AND source = ? ORDER BY position\
      """;

  private static final String INSERT =
      "INSERT INTO app.handled (subscription, source, flow_id, seq, body) VALUES (?, ?, ?, ?, ?)";

  private volatile boolean shouldHold;

  /** Follows the test's requests on standard input, and ends the process when that closes. */
  HandledTable() {
    Thread.ofPlatform().daemon().start(this::readRequests);
  }

  void insert(Connection connection, String subscription, ReceivedEvent event) throws SQLException {
    System.out.println(Handler.BUSY);
    if (shouldHold) {
      System.out.println(Handler.HOLDING);
      while (true) {
        LockSupport.parkNanos(Duration.ofHours(1).toNanos());
      }
    }
    var body =
        "%s %s %d %s".formatted(event.eventId(), event.kind(), event.schema(), event.payload());
    var source = String.valueOf(event.source());
    Jdbc.run(connection, INSERT, subscription, source, event.flowId(), event.seq(), body);
    if (subscription.equals(EntryTable.SAGA)) {
      EntryTable.bookNext(connection, event);
    }
  }

  private void readRequests() {
    try {
      while (System.in.read() >= 0) {
        shouldHold = true;
      }
    } catch (IOException e) {
      // The test is gone.
    }
    System.exit(0);
  }
}
