package dev.inorder.system.example;

import java.util.List;
import java.util.Map;
import java.util.Random;

/** An order that a customer is going to place, and how it is going to be paid. */
record PlannedOrder(long id, String product, int quantity, Payment payment) {
  private static final List<String> PRODUCTS = List.of("anvil", "bolt", "anvil", "bolt", "cog");
  private static final Map<String, Integer> CENTS = Map.of("anvil", 2500, "bolt", 15, "cog", 120);

  enum Payment {
    PROMPT,
    /** Just before the timeout, so that either can win. */
    RACING,
    /** After the order was cancelled. */
    LATE,
    NEVER
  }

  /** Every tenth is in stock and paid promptly, so that each round confirms one. */
  static PlannedOrder random(long id, Random random) {
    if (id % 10 == 1) {
      return new PlannedOrder(id, "anvil", 1, Payment.PROMPT);
    }
    return new PlannedOrder(
        id,
        PRODUCTS.get(random.nextInt(PRODUCTS.size())),
        random.nextInt(1, 10),
        random.nextBoolean() ? Payment.PROMPT : Payment.values()[random.nextInt(1, 4)]);
  }

  /** Each order has a customer of its own, and every tenth is erased while the order is open. */
  boolean isErased() {
    return id % 10 == 0;
  }

  String email() {
    return (isErased() ? "erased" : "kept") + id + "@example.com";
  }

  int cents() {
    return quantity * CENTS.getOrDefault(product, 0);
  }

  String request() {
    return "{\"customer\":%d,\"product\":\"%s\",\"quantity\":%d}".formatted(id, product, quantity);
  }
}
