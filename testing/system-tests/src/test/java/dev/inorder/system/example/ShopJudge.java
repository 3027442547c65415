package dev.inorder.system.example;

import static java.util.stream.Collectors.toMap;

import dev.inorder.system.example.PlannedOrder.Payment;
import dev.inorder.system.example.Shop.Part;
import dev.inorder.system.experiment.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives every service's rows and events from what the customers did and from each order's status,
 * and compares them with the databases.
 */
final class ShopJudge {
  /** Whether a timeout fires after a decision was due is a race, so those are judged apart. */
  private static final String EVENTS =
      """
      SELECT split_part(flow_id, ':', 2), body::json ->> 'kind' FROM outbox.outbox
      WHERE flow_id NOT LIKE 'customer:%' AND body::json ->> 'kind' <> 'order.expired'
      """;

  private static final String TIMEOUTS =
      "SELECT split_part(flow_id, ':', 2) FROM outbox.outbox WHERE body::json ->> 'kind' = 'order.expired'";

  private static final String TRACES =
      """
      SELECT split_part(flow_id, ':', 2), split_part(traceparent, '-', 2) FROM outbox.outbox
      WHERE flow_id NOT LIKE 'customer:%'
      """;

  private final List<PlannedOrder> plan;
  private final Tables orders;
  private final Tables stock;
  private final Tables payments;

  ShopJudge(Shop shop, List<PlannedOrder> plan) {
    this.plan = plan;
    this.orders = shop.tables(Part.ORDER_DB);
    this.stock = shop.tables(Part.STOCK_DB);
    this.payments = shop.tables(Part.PAYMENT_DB);
  }

  /** One line for each row that is missing or unexpected once everything has been handled. */
  List<String> faults() {
    var outcomes = outcomes();
    var kept = plan.stream().filter(order -> !order.isErased()).map(PlannedOrder::email).toList();
    return Stream.of(
            outcomes.stream()
                .filter(each -> !each.isPossible())
                .map(each -> "impossible " + each)
                .toList(),
            compare(
                "order",
                outcomes.stream().map(Outcome::row).toList(),
                orders.rows("SELECT id, product, quantity, payment FROM orders")),
            compare(
                "event", outcomes.stream().flatMap(Outcome::events).toList(), everywhere(EVENTS)),
            compare(
                "stock",
                levels(outcomes),
                stock.rows("SELECT product, available, sold FROM stock")),
            compare("reservation", List.of(), stock.rows("SELECT * FROM reservation")),
            compare(
                "booking",
                outcomes.stream().flatMap(Outcome::bookings).toList(),
                payments.rows("SELECT order_id, cents FROM ledger")),
            compare("customer", kept, orders.rows("SELECT email FROM customer")),
            compare("address", kept, payments.rows("SELECT email FROM customer")),
            brokenTraces())
        .flatMap(List::stream)
        .toList();
  }

  private record Outcome(PlannedOrder order, String status, boolean timedOut, boolean refused) {
    boolean isPossible() {
      return switch (status) {
        case "CONFIRMED" -> isPaid() && order.payment() != Payment.LATE && !refused;
        case "EXPIRED" -> timedOut;
        case "SOLD_OUT" -> refused && order.product().equals("cog");
        default -> false;
      };
    }

    boolean isConfirmed() {
      return status.equals("CONFIRMED");
    }

    boolean isPaid() {
      return order.payment() != Payment.NEVER;
    }

    List<String> replies() {
      if (!isPaid()) {
        return List.of();
      }
      return isConfirmed() ? List.of("received") : List.of("received", "refunded");
    }

    String row() {
      var payment = isPaid() ? replies().getLast().toUpperCase(Locale.ROOT) : "NONE";
      return order.id() + " " + order.product() + " " + order.quantity() + " " + payment;
    }

    Stream<String> bookings() {
      return replies().stream()
          .map(reply -> order.id() + (reply.equals("received") ? " " : " -") + order.cents());
    }

    Stream<String> events() {
      return Stream.concat(
              Stream.of(
                  "order.placed",
                  refused ? "reservation.refused" : "reservation.made",
                  isConfirmed() ? "order.confirmed" : "order.cancelled"),
              replies().stream().map(reply -> "payment." + reply))
          .map(kind -> order.id() + " " + kind);
    }
  }

  private List<Outcome> outcomes() {
    var statuses =
        orders.rows("SELECT id, status FROM orders").stream()
            .collect(toMap(row -> row.split(" ", 2)[0], row -> row.split(" ", 2)[1]));
    var timedOut = Set.copyOf(orders.rows(TIMEOUTS));
    var refused = Set.copyOf(orders.rows("SELECT id FROM orders WHERE NOT reserved"));
    return plan.stream()
        .map(order -> {
          var id = String.valueOf(order.id());
          return new Outcome(
              order,
              statuses.getOrDefault(id, "LOST"),
              timedOut.contains(id),
              refused.contains(id));
        })
        .toList();
  }

  private static List<String> levels(List<Outcome> outcomes) {
    List<String> levels = new ArrayList<>();
    Shop.UNITS.forEach((product, units) -> {
      int sold =
          outcomes.stream()
              .filter(each -> each.isConfirmed() && each.order().product().equals(product))
              .mapToInt(each -> each.order().quantity())
              .sum();
      levels.add(product + " " + (units - sold) + " " + sold);
    });
    return levels;
  }

  /** Each order must have exactly one trace, which no other order has. */
  private List<String> brokenTraces() {
    Map<String, Set<String>> traces = new HashMap<>();
    for (var row : everywhere(TRACES)) {
      traces
          .computeIfAbsent(row.split(" ", 2)[0], ignored -> new HashSet<>())
          .add(row.split(" ", 2)[1]);
    }
    Set<String> seen = new HashSet<>(Set.of("null"));
    return traces.entrySet().stream()
        .filter(order -> order.getValue().size() != 1 || !seen.addAll(order.getValue()))
        .map(order -> "broken trace " + order.getKey() + " " + order.getValue())
        .toList();
  }

  private List<String> everywhere(String query) {
    return Stream.of(orders, stock, payments).flatMap(each -> each.rows(query).stream()).toList();
  }

  private static List<String> compare(String what, List<String> expected, List<String> actual) {
    Map<String, Integer> surplus = new HashMap<>();
    expected.forEach(row -> surplus.merge(row, -1, Integer::sum));
    actual.forEach(row -> surplus.merge(row, 1, Integer::sum));
    return surplus.entrySet().stream()
        .filter(row -> row.getValue() != 0)
        .map(row -> (row.getValue() < 0 ? "missing " : "unexpected ") + what + " " + row.getKey())
        .sorted()
        .toList();
  }
}
