package dev.inorder.system.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.handlers.EntryTable;
import dev.inorder.system.handlers.Jdbc;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/**
 * Orders whose payments race with their expiry. Each gets one timeout: a reminder if its payment
 * commits, and otherwise the expiry. That is booked as an entry, so every invariant judges it.
 */
final class Checkout {
  static final String TYPE = "order";
  static final String DEFINITION =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: placed } }
        placed: { on: { paid: paid, expired: cancelled }, after: { 1s: expired } }
        paid: { on: { reminded: paid }, after: { 1s: reminded } }
        cancelled: { final: true }
      """;

  private static final int ORDERS = 12;
  private static final int TIMEOUT_MS = 1_000;
  private static final int SPREAD_MS = 150;
  private static final String INVALID_TRANSITION = "IN422";
  private static final String NOW = "SELECT (extract(epoch FROM clock_timestamp()) * 1000)::bigint";

  /** The producer chooses a timeout's ID, and retention soon deletes it from the outbox. */
  private static final String HANDLED_ID =
      "SELECT split_part(body, ' ', 1) FROM app.handled WHERE source = ? AND flow_id = ? AND seq = ?";

  private final World world;
  private final Source source;
  private final Map<String, Future<Boolean>> payments = new HashMap<>();

  /** Returns while the orders are being placed and paid. */
  Checkout(World world, Source source) {
    this.world = world;
    this.source = source;
    for (int i = 0; i < ORDERS; i++) {
      long seed = world.random.nextLong(Long.MAX_VALUE);
      var order = "order:" + seed;
      var payment = new FutureTask<>(() -> placeAndPay(order, new Random(seed)));
      payments.put(order, payment);
      Thread.ofPlatform().daemon().start(payment);
    }
  }

  /** Returns when every order's timeout is handled and booked. */
  void finish() throws Exception {
    int paid = 0;
    for (var payment : payments.entrySet()) {
      boolean isPaid = payment.getValue().get();
      bookTimeout(payment.getKey(), isPaid ? 3 : 2, isPaid ? "reminded" : "expired");
      paid += isPaid ? 1 : 0;
    }
    System.out.printf("random: %d orders paid, %d expired%n", paid, ORDERS - paid);
  }

  /** Whether the payment committed. Some are rolled back after they have held the flow's lock. */
  private boolean placeAndPay(String order, Random random)
      throws SQLException, InterruptedException {
    try (var connection = DriverManager.getConnection(source.database().url("app"))) {
      long placedAt = now(connection);
      book(connection, order, "placed");
      Thread.sleep(TIMEOUT_MS + random.nextInt(-SPREAD_MS, SPREAD_MS));
      connection.setAutoCommit(false);
      try {
        book(connection, order, "paid");
      } catch (SQLException e) {
        assertThat(e.getSQLState()).as("%s", e).isEqualTo(INVALID_TRANSITION);
        connection.rollback();
        assertThat(now(connection) - placedAt)
            .as("the age of expired %s", order)
            .isGreaterThanOrEqualTo(TIMEOUT_MS);
        return false;
      }
      Thread.sleep(random.nextInt(SPREAD_MS));
      if (random.nextInt(4) == 0) {
        connection.rollback();
        return false;
      }
      connection.commit();
      return true;
    }
  }

  private void bookTimeout(String order, long seq, String event) throws SQLException {
    var ids =
        world
            .await("the timeout of " + order + " is handled")
            .until(
                () -> world.consumerDb.run(HANDLED_ID, source.id(), order, seq),
                found -> !found.isEmpty());
    try (var connection = DriverManager.getConnection(source.database().url("app"))) {
      EntryTable.note(connection, entry(order, ids.getFirst(), event));
    }
  }

  private static void book(Connection connection, String order, String event) throws SQLException {
    EntryTable.book(
        connection, entry(order, "", event), new EntryTable.Call("text", /* expectsSeq= */ false));
  }

  private static EntryTable.Entry entry(String order, String id, String event) {
    return new EntryTable.Entry(order, id, TYPE + "." + event, 1, "{}");
  }

  private static long now(Connection connection) throws SQLException {
    return Long.parseLong(Jdbc.run(connection, NOW).getFirst());
  }
}
