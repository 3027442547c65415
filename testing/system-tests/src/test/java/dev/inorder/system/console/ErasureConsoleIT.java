package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.api.ServedNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Erases a flow in a node's console, and watches it at both ends. */
class ErasureConsoleIT extends NetworkPageTest {
  ErasureConsoleIT() throws IOException {}

  @Test
  void erasureIsConfirmedAfterADryRunAndShowsWhatHoldsIt() throws IOException {
    var orders =
        closedLater(
            ServedNode.start(
                folder, "orders", "retention: 1h\n", () -> Instant.now().plus(elapsed.get())));
    var payments = node("payments", upstream("orders", orders.producer()));
    subscribe(payments, "charge");
    refused.add("order.placed");
    fetchOnce(orders.producer(), "stock");
    orders.append("A", "placed", "{\"email\":\"ann@example.com\"}");
    orders.append("B", "placed", EMPTY);
    orders.append("C", "placed", EMPTY);
    open(orders, "#flow=A");
    ask("#flow .back", "erase", "ticket 42");
    browser.press("#ask", "Dry run");
    awaitText("#ask-preview", "nothing changed", "would be erased", "1 event");
    assertThat(orders.producer().get("/flows/A").body().has("erasure")).isFalse();

    browser.press("#ask", "erase");
    awaitText("#flow .deleted", "unfinished", "reader payments", "reader stock");
    assertThatAllCanUseItOnAnyScreen();
    open(payments, "#source=orders&flow=A");
    awaitText("#flow", "erasing at the consumer", "charge failed");
    elapsed.set(Duration.ofHours(2));
    open(orders, "");
    click("#retention summary");
    awaitText(
        "#retention", "kept for 60 min", "Held back by reader stock", "It has not applied them.");
    assertThatAllCanUseItOnAnyScreen();

    refused.clear();
    orders
        .producer()
        .send(
            "DELETE",
            "/readers/stock",
            Optional.of("{\"actor\":\"ann\",\"reason\":\"gone\",\"force\":true}"));
    open(orders, "#flow=A");
    awaitText("#flow", "erased at the producer and at every consumer", "committed: @erased");
    assertThat(browser.text("#flow")).doesNotContain("ann@example.com");
    assertThat(browser.has("#flow .back button")).isFalse();
    assertThat(browser.complaints()).isEmpty();
  }
}
