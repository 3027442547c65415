package com.example.orders;

import com.example.orders.Order.Status;
import dev.inorder.client.ReceivedEvent;
import dev.inorder.spring.InorderHandler;
import dev.inorder.spring.InorderOutbox;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Confirms or cancels each order. The replies and the timeout arrive in any order, each in the
 * transaction that marks it as handled. The first one that settles the order wins.
 */
@Component
class OrderSaga {
  private static final Logger LOG = LoggerFactory.getLogger(OrderSaga.class);

  /** The payload of every reply, and of both decisions. */
  record About(long order) {}

  private final JdbcClient jdbc;
  private final InorderOutbox outbox;

  OrderSaga(JdbcClient jdbc, InorderOutbox outbox) {
    this.jdbc = jdbc;
    this.outbox = outbox;
  }

  @InorderHandler(subscription = "saga", kinds = "reservation.made")
  void reserved(About reply) {
    jdbc.sql("UPDATE orders SET reserved = true WHERE id = ?").param(reply.order()).update();
    confirmIfComplete(reply.order());
  }

  @InorderHandler(subscription = "saga", kinds = "reservation.refused")
  void soldOut(About reply) {
    decide(reply.order(), Status.SOLD_OUT, "order.cancelled");
  }

  @InorderHandler(subscription = "saga", kinds = "payment.received")
  void paid(About reply) {
    jdbc.sql("UPDATE orders SET payment = 'RECEIVED' WHERE id = ?").param(reply.order()).update();
    confirmIfComplete(reply.order());
  }

  @InorderHandler(subscription = "saga", kinds = "payment.refunded")
  void refunded(About reply) {
    jdbc.sql("UPDATE orders SET payment = 'REFUNDED' WHERE id = ?").param(reply.order()).update();
  }

  /** This service's own event. A timeout has no payload, so the order's ID is in the flow's. */
  @InorderHandler(subscription = "saga", kinds = "order.expired")
  void expired(ReceivedEvent event) {
    long id = Long.parseLong(event.flowId().substring("order:".length()));
    decide(id, Status.EXPIRED, "order.cancelled");
  }

  /** The caller's update has locked the row, so two replies cannot miss each other. */
  private void confirmIfComplete(long id) {
    var order = jdbc.sql("SELECT * FROM orders WHERE id = ?").param(id).query(Order.class).single();
    if (order.reserved() && order.payment() == Order.Payment.RECEIVED) {
      decide(id, Status.CONFIRMED, "order.confirmed");
    }
  }

  private void decide(long id, Status status, String kind) {
    var close = jdbc.sql("UPDATE orders SET status = ? WHERE id = ? AND status = 'OPEN'");
    if (close.params(status.name(), id).update() == 1) {
      // Several events can cause the one decision, so its ID is derived from the order.
      var flow = "order:" + id;
      outbox.append(outbox.event(flow, kind, new About(id)).withEventId(flow + ":decision"));
      LOG.info("Order {} is {}", id, status);
    }
  }
}
