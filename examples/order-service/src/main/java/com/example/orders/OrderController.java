package com.example.orders;

import static org.springframework.http.HttpStatus.CONFLICT;
import static org.springframework.http.HttpStatus.NOT_FOUND;
import static org.springframework.http.HttpStatus.UNPROCESSABLE_CONTENT;

import dev.inorder.spring.InorderOutbox;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Positive;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
@RequestMapping("/orders/{id}")
class OrderController {
  /** The payment service reads IDs as JavaScript numbers, which are exact up to 15 digits. */
  private static final long MAX_ID = 999_999_999_999_999L;

  private static final Map<String, Integer> CENTS = Map.of("anvil", 2500, "bolt", 15, "cog", 120);

  private static final String INSERT =
      """
      INSERT INTO orders (id, customer, product, quantity, cents)
      VALUES (:order, :customer, :product, :quantity, :cents) ON CONFLICT DO NOTHING
      """;

  record Request(long customer, @NotNull String product, @Positive @Max(1000) int quantity) {}

  record Placed(long order, long customer, String product, int quantity, int cents) {}

  private final JdbcClient jdbc;
  private final InorderOutbox outbox;

  OrderController(JdbcClient jdbc, InorderOutbox outbox) {
    this.jdbc = jdbc;
    this.outbox = outbox;
  }

  /** Stores the order and its event in one transaction. A retry changes nothing. */
  @PutMapping
  @Transactional
  Order place(@PathVariable @Positive @Max(MAX_ID) long id, @Valid @RequestBody Request request) {
    int cents = price(request.product()) * request.quantity();
    var placed = new Placed(id, request.customer(), request.product(), request.quantity(), cents);
    if (jdbc.sql(INSERT).paramSource(placed).update() == 1) {
      requireCustomer(request.customer());
      outbox.append("order:" + id, "order.placed", placed);
    } else if (!request.equals(storedRequest(id))) {
      throw new ResponseStatusException(CONFLICT, "Order " + id + " exists with other contents");
    }
    return get(id);
  }

  @GetMapping
  Order get(@PathVariable long id) {
    return jdbc.sql("SELECT * FROM orders WHERE id = ?")
        .param(id)
        .query(Order.class)
        .optional()
        .orElseThrow(() -> new ResponseStatusException(NOT_FOUND, "Unknown order " + id));
  }

  private Request storedRequest(long id) {
    return jdbc.sql("SELECT * FROM orders WHERE id = ?").param(id).query(Request.class).single();
  }

  private void requireCustomer(long id) {
    if (jdbc.sql("SELECT 1 FROM customer WHERE id = ?").param(id).query().listOfRows().isEmpty()) {
      throw new ResponseStatusException(UNPROCESSABLE_CONTENT, "Unknown customer " + id);
    }
  }

  private static int price(String product) {
    if (!CENTS.containsKey(product)) {
      throw new ResponseStatusException(UNPROCESSABLE_CONTENT, "Unknown product " + product);
    }
    return CENTS.get(product);
  }
}
