package com.example.stock;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Each method runs in the transaction that marks its event as handled. None of them checks for
 * duplicates or order, because an order's events come once each, and its placement comes first.
 */
@Component
class OrderHandlers {
  private static final Logger LOG = LoggerFactory.getLogger(OrderHandlers.class);

  private static final String TAKE =
      """
      UPDATE stock SET available = available - :quantity
      WHERE product = :product AND available >= :quantity
      """;

  record Placed(long order, String product, int quantity) {}

  record About(long order) {}

  record Reservation(String product, int quantity) {}

  private final JdbcClient jdbc;
  private final InorderOutbox outbox;

  OrderHandlers(JdbcClient jdbc, InorderOutbox outbox) {
    this.jdbc = jdbc;
    this.outbox = outbox;
  }

  @InorderHandler(subscription = "stock", kinds = "order.placed")
  void reserve(Placed placed, ReceivedEvent event) {
    if (update(TAKE, placed) == 1) {
      update("INSERT INTO reservation VALUES (:order, :product, :quantity)", placed);
      reply(event, "reservation.made", placed.order());
    } else {
      reply(event, "reservation.refused", placed.order());
    }
  }

  @InorderHandler(subscription = "stock", kinds = "order.confirmed")
  void sell(About decision) {
    close(decision, "UPDATE stock SET sold = sold + :quantity WHERE product = :product");
  }

  @InorderHandler(subscription = "stock", kinds = "order.cancelled")
  void release(About decision) {
    close(decision, "UPDATE stock SET available = available + :quantity WHERE product = :product");
  }

  /** An order that was sold out has no reservation. */
  private void close(About decision, String moveUnits) {
    jdbc.sql("SELECT * FROM reservation WHERE order_id = :order")
        .paramSource(decision)
        .query(Reservation.class)
        .optional()
        .ifPresent(reservation -> update(moveUnits, reservation));
    update("DELETE FROM reservation WHERE order_id = :order", decision);
  }

  /** The ID is derived from the cause, so handling that again after a restore appends nothing. */
  private void reply(ReceivedEvent cause, String kind, long order) {
    var id = UUID.nameUUIDFromBytes((cause.source() + " " + cause.eventId()).getBytes(UTF_8));
    var event = outbox.event("reservation:" + order, kind, new About(order));
    outbox.append(event.withEventId(id.toString()));
    LOG.info("Order {}: {}", order, kind);
  }

  private int update(String sql, Record parameters) {
    return jdbc.sql(sql).paramSource(parameters).update();
  }
}
