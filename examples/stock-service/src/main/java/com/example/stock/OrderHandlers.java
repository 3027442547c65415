package com.example.stock;

import dev.inorder.spring.InorderHandler;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Each method runs in the transaction that marks its event as handled. None of them checks for
 * duplicates or order: a repeated event would count twice, and a cancellation that overtook its
 * order would leave a reservation forever.
 */
@Component
class OrderHandlers {
  record Line(long order, String product, int quantity) {}

  private final JdbcClient jdbc;

  OrderHandlers(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /** An unknown product violates the foreign key, so that order waits and is retried. */
  @InorderHandler(subscription = "stock", kinds = "order.placed")
  void reserve(Line line) {
    update("INSERT INTO reservation VALUES (:order, :product, :quantity)", line);
    update("UPDATE stock SET available = available - :quantity WHERE product = :product", line);
  }

  @InorderHandler(subscription = "stock", kinds = "order.cancelled")
  void release(Line line) {
    update("DELETE FROM reservation WHERE order_id = :order", line);
    update("UPDATE stock SET available = available + :quantity WHERE product = :product", line);
  }

  @InorderHandler(subscription = "stock", kinds = "order.shipped")
  void consume(Line line) {
    update("DELETE FROM reservation WHERE order_id = :order", line);
    update("UPDATE stock SET shipped = shipped + :quantity WHERE product = :product", line);
  }

  private void update(String sql, Line line) {
    jdbc.sql(sql).paramSource(line).update();
  }
}
