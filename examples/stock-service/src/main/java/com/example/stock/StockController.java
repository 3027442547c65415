package com.example.stock;

import static org.springframework.http.HttpStatus.NOT_FOUND;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

@RestController
class StockController {
  private static final String LEVEL =
      """
      SELECT available, coalesce(sum(quantity), 0) AS reserved, sold
      FROM stock LEFT JOIN reservation ON reservation.product = stock.product
      WHERE stock.product = ? GROUP BY available, sold
      """;

  record Level(int available, int reserved, int sold) {}

  private final JdbcClient jdbc;

  StockController(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  @GetMapping("/stock/{product}")
  Level level(@PathVariable String product) {
    return jdbc.sql(LEVEL)
        .param(product)
        .query(Level.class)
        .optional()
        .orElseThrow(() -> new ResponseStatusException(NOT_FOUND, "Unknown product " + product));
  }
}
