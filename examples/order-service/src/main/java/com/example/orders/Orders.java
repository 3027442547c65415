package com.example.orders;

import static org.springframework.http.HttpStatus.CONFLICT;
import static org.springframework.http.HttpStatus.NOT_FOUND;
import static org.springframework.http.HttpStatus.PAYMENT_REQUIRED;

import com.example.orders.Order.Status;
import dev.inorder.spring.InorderOutbox;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.server.ResponseStatusException;

/** Changes an order and appends its event in one transaction. Every method is safe to retry. */
@Service
@Transactional
class Orders {
  private final EntityManager entities;
  private final InorderOutbox outbox;

  Orders(EntityManager entities, InorderOutbox outbox) {
    this.entities = entities;
    this.outbox = outbox;
  }

  public Status place(Order.Line line, String card) {
    var order = entities.find(Order.class, line.order());
    if (order == null) {
      order = new Order(line);
      entities.persist(order);
      entities.flush();
      outbox.append("order:" + line.order(), "order.placed", line);
      charge(card); // An exception rolls back both the order and its event.
    } else if (!order.line().equals(line)) {
      throw new ResponseStatusException(
          CONFLICT, "Order " + line.order() + " exists with another product or quantity");
    }
    return order.status();
  }

  public Status ship(long id) {
    return close(id, Status.SHIPPED, "order.shipped");
  }

  public Status cancel(long id) {
    return close(id, Status.CANCELLED, "order.cancelled");
  }

  private Status close(long id, Status status, String kind) {
    var order = entities.find(Order.class, id, LockModeType.PESSIMISTIC_WRITE);
    if (order == null) {
      throw new ResponseStatusException(NOT_FOUND, "Order " + id + " does not exist");
    }
    if (order.status() == Status.PLACED) {
      order.setStatus(status);
      outbox.append("order:" + id, kind, order.line());
    } else if (order.status() != status) {
      throw new ResponseStatusException(CONFLICT, "Order " + id + " is " + order.status());
    }
    return status;
  }

  /** In place of a payment provider: accepts every card except "declined". */
  private static void charge(String card) {
    if ("declined".equals(card)) {
      throw new ResponseStatusException(PAYMENT_REQUIRED, "The card was declined");
    }
  }
}
