package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.TestSize;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The console of a node that only reads, while its handlers fail, skip and miss events. */
class BadNightIT extends NetworkPageTest {
  BadNightIT() throws IOException {}

  @Test
  void oneCauseOfManyFailingFlowsIsFoundAndTheyAreClearedAtOnce() throws IOException {
    int flows = TestSize.of(10_000, 1_000);
    open(failing(flows, MARKUP), "?utm_source=slack#show=attention");
    awaitText("#tiles", "failing", "%,d".formatted(flows));
    assertThat(browser.text("#tiles")).doesNotContain("unhandled");
    click("#elsewhere a");
    awaitText(
        "#error-groups .group",
        "%,d flows".formatted(flows - 3),
        "ConnectException: the bank is down for *");
    awaitText("#error-groups pre", "\n  at Bank.charge(Bank.java:12)\n", MARKUP);
    assertThatAllCanUseItOnAnyScreen();

    var rare = "#error-groups .group:nth-child(3)";
    ask(rare, "skip group", "bad cards");
    awaitText("#ask", "Skip the failed event of 3 flows", "no such card");
    browser.press("#ask", "skip group");
    awaitText("#subscription-result", "Skipped 3 events");
    act("#subscription-rows", "retry all", "the bank is back");
    awaitText("#subscription-result", "Retrying %,d flows".formatted(flows - 3));
    awaitText("#subscription-rows", "\n0 unhandled", "3 skipped", "rate ");
    assertThat(browser.find(".plots .lag").getAccessibleName())
        .startsWith("lag: now 0, at most %,d".formatted(flows));
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void commandsDoWhatTheConsoleDoes() throws IOException {
    var payments = failing(500, "  at Payments.charge");
    assertThat(run(payments, "subscriptions errors charge").ok())
        .contains(
            "500 failing flows", "497 flows: ConnectException", "\n      at Payments.charge\n");
    var group =
        run(payments, "subscriptions errors charge --json").json().at("/items/1/group").asText();
    var skip = "subscriptions skip charge --reason=test --group=" + group;

    assertThat(run(payments, skip).errors()).contains("needs the --plan");
    var plan = run(payments, skip + " --dry-run --json").json().path("plan").asText();
    assertThat(run(payments, skip + " --plan=" + plan).ok())
        .containsPattern("\\A(.* are done[.]\n)*skipped: 3 failing flows");
    assertThat(run(payments, "flow --source=orders").ok()).contains("charge: 497 failing flows");
    assertThat(run(payments, "subscriptions retry charge --all").ok()).contains("retried: 497");
    eventually(() ->
        assertThat(payments.consumer().get("/subscriptions/charge").body().path("lag").asInt())
            .isZero());
  }

  @Test
  void eachStateOfAnEventIsShownAsWhatItIs() throws IOException {
    var orders = node("orders");
    var payments = node("payments", upstream("orders", orders.producer()));
    subscribe(payments, "charge", "order.placed", "order.noted");
    subscribe(payments, "charge", "order.placed");
    orders.append("missed", "placed", EMPTY);
    orders.append("missed", "noted", EMPTY);
    orders.append("missed", "paid", EMPTY);
    open(payments, "#source=orders");
    awaitCells("missed", "event 1: done, event 2: not wanted, event 3: not wanted");

    subscribe(payments, "charge", "order.placed", "order.noted");
    refused.add("skipped");
    orders.append("skipped", "placed", EMPTY);
    open(payments, "#source=orders&show=attention");
    awaitCells("missed", "event 1: done, event 2: missed, event 3: not wanted");
    awaitCells("skipped", "event 1: stalled");
    assertThat(explain(payments, "missed")).contains("Seq 1 handled, 2 missed, 3 not wanted.");
    assertThatAllCanUseItOnAnyScreen();

    act(row("skipped"), "skip", "not needed");
    awaitCells("skipped", "event 1: skipped");
    payments.consumer().post("/subscriptions/charge/acknowledge", SIGNED);
    open(payments, "#source=orders");
    awaitCells("missed", "event 1: done, event 2: skipped, event 3: not wanted");
    awaitText(row("missed"), "1 event missed and acknowledged");
    assertThat(browser.text("#rows")).contains("1 event skipped").doesNotContain("and handled");
    assertThat(explain(payments, "missed")).contains("2 missed and acknowledged");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void nodeThatHandlesItsOwnEventsShowsASkipOnItsFirstPage() throws IOException {
    var shop = node("shop", "  shop: { from: beginning }\n");
    subscribe(shop, "charge");
    refused.add("order.placed");
    shop.append("A", "placed", EMPTY);
    shop.append("A", "paid", EMPTY);
    open(shop, "");
    awaitCells("A", "event 1: stalled, event 2: pending");

    open(shop, "#flow=A");
    act("#flow .subscriptions", "skip", "not needed");
    awaitText("#flow .standing", "charge: 1 event skipped");
    open(shop, "");
    awaitCells("A", "event 1: skipped, event 2: done");
    eventually(() ->
        assertThat(run(shop, "explain A").ok())
            .startsWith("Every event is applied, but not every one is handled by charge."));
    assertThat(browser.complaints()).isEmpty();
  }

  private void awaitCells(String flow, String cells) {
    eventually(() ->
        assertThat(browser.find(row(flow) + " [aria-label^=charge]").getAccessibleName())
            .isEqualTo("charge: " + cells));
  }
}
