package dev.inorder.system.console;

import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Makes the pictures of a node's console; {@code make screenshots} runs it. */
class MapScreenshots extends NetworkPageTest {
  MapScreenshots() throws IOException {}

  @Test
  void takeForReadme() throws IOException {
    var orders = node("orders");
    node("payments", upstream("orders", orders.producer()));
    node("shipping", upstream("orders", orders.producer()));
    List.of("placed", "noted", "noted", "paid")
        .forEach(event -> orders.append("order:41", event, EMPTY));
    List.of("placed", "paid").forEach(event -> orders.append("order:42", event, EMPTY));
    orders.append("order:43", "placed", EMPTY);
    browser.show(1100, 676, "light");
    open(orders, "");
    awaitText(onMap("readers", "payments"), "lag 0");
    awaitText(onMap("readers", "shipping"), "lag 0");
    awaitText(row("order:43"), "applied");
    Files.write(StackTest.HOME.resolve("docs/images/console-orders.png"), browser.picture());
  }

  @Test
  void takeErrors() throws IOException {
    var payments = failing(6_500, "  at Payments.onPlaced(Payments.java:31)");
    browser.show(1280, 900, "light");
    open(payments, "#subscription=charge");
    awaitText("#error-groups", "6,497 flows");
    awaitText(".plots", "rate");
    browser.number("(scrollTo(0, 0), 0)");
    Files.write(StackTest.HOME.resolve("docs/images/console-errors.png"), browser.picture());
  }

  @Test
  void take() throws IOException {
    var orders = node("orders");
    var payments = node("payments", upstream("orders", orders.producer()), brokenUpstream("stock"));
    node("shipping", upstream("payments", payments.producer()));
    subscribe(payments, "charge");
    fetchOnce(payments.producer(), "billing");
    forge(payments, "order-1063", 1, "placed");
    for (var flow : List.of("order-1061", "order-1062", "order-1063", "order-1064")) {
      orders.append(flow, "placed", EMPTY);
      orders.append(flow, "paid", EMPTY);
      payments.append(flow, "placed", EMPTY);
    }
    browser.show(1280, 1040, "light");
    open(payments, "#source=orders");
    awaitText(row("order-1063"), "parked");
    awaitText(row("order-1064"), "applied and handled");
    awaitText(onMap("readers", "shipping"), "lag 0");
    Files.write(StackTest.HOME.resolve("docs/images/console-map.png"), browser.picture());
  }
}
