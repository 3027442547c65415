package dev.inorder.system.console;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.system.api.ServedNode;
import dev.inorder.system.experiment.Tables;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The console of a node: its map, its upstreams' flows and its readers' progress. */
class NodeConsoleIT extends NetworkPageTest {
  NodeConsoleIT() throws IOException {}

  @Test
  void nodeWithoutPeersShowsAnEmptyMapAndNoRelay() throws IOException {
    var orders = node("orders");
    open(orders, "");
    awaitText("#map", "orders", "0 upstreams", "0 readers");
    awaitText("#empty", "committed no events");
    orders.append("A", "placed", EMPTY);
    awaitText(row("A"), "no reader reads this flow");
    assertThat(browser.text("body")).doesNotContainIgnoringCase("relay");
    assertThat(browser.complaints()).isEmpty();

    orders.close();
    awaitText("#notices", "The node is not responding");
    assertThat(browser.text("body"))
        .contains("no reader reads")
        .doesNotContainIgnoringCase("relay");
  }

  @Test
  void upstreamsFlowAppearsByItselfWithItsHandlers() throws IOException {
    var orders = node("orders");
    var payments = node("payments", upstream("orders", orders.producer()), brokenUpstream("stock"));
    subscribe(payments, "charge");
    open(payments, "");
    awaitText(onMap("upstreams", "stock"), "failing for", "502", "lag ?");
    awaitText(onMap("upstreams", "orders"), "lag 0");
    eventually(() -> browser.find(onMap("upstreams", "orders") + " a").sendKeys(Keys.ENTER));
    awaitText("#empty", "No events have been accepted from orders");

    refused.add("order.paid");
    orders.append("A", "placed", EMPTY);
    orders.append(MARKUP, "placed", "{\"note\":\"%s\"}".formatted(MARKUP));
    orders.append(MARKUP, "paid", EMPTY);
    awaitText(row("A"), "placed", "applied and handled");
    awaitText(row(MARKUP), "unhandled", "charge failed", "at event 2", "status 500: " + MARKUP);
    eventually(() ->
        assertThat(browser.find(row(MARKUP) + " [aria-label^=charge]").getAccessibleName())
            .isEqualTo("charge: event 1: done, event 2: stalled"));
    awaitText("#rows tr", MARKUP);
    assertThatAllCanUseItOnAnyScreen();

    click(row(MARKUP) + " a");
    awaitText("#flow", "All flows from orders", "1 order.placed", "2 order.paid", "applied: paid");
    awaitText("#flow .merged", MARKUP);
    assertThat(browser.has("main img")).isFalse();
    assertThatAllCanUseItOnAnyScreen();
    act("#flow .subscriptions", "skip", "not needed");
    awaitText("#flow", "charge: 1 event skipped", "tester skip event 2 for charge: not needed");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void flowsOfOneIdInTwoServicesAreNotMixed() throws IOException {
    var orders = node("orders");
    var payments =
        node(
            "payments", upstream("orders", orders.producer()), "  payments: { from: beginning }\n");
    orders.append("A", "placed", "{\"by\":\"the other service\"}");
    orders.append("A", "paid", EMPTY);
    payments.append("A", "placed", "{\"by\":\"this service\"}");

    open(payments, "#source=orders&flow=A");
    awaitText("#flow", "the other service", "2 order.paid");
    assertThat(browser.text("#flow")).doesNotContain("\"this service\"");
    leaveDuringRefresh("#flow=A");
    awaitText("#flow", "\"this service\"", "payments", "accepted 1, applied 1 of 1");
    assertThat(browser.text("#flow")).doesNotContain("the other service", "2 order.paid", "inbox");
    open(payments, "#source=payments");
    awaitText("#peer", "own feed");
    awaitText(row("A"), "placed");
    open(payments, "#source=" + MARKUP);
    awaitText("#peer", "There is no upstream named " + MARKUP);
    assertThat(browser.text("main")).doesNotContain("All accepted events");
    assertThat(browser.complaints()).isEmpty();
  }

  /** Changes the address between the first request for a flow and those that depend on it. */
  private void leaveDuringRefresh(String address) {
    browser.number(
        """
        (original => {
          window.fetch = (path, options) => {
            if (path.includes('consumer/projection')) {
              window.fetch = original;
              location.hash = '%s';
            }
            return original(path, options);
          };
          return 0;
        })(window.fetch)\
        """
            .formatted(address));
  }

  @Test
  void parkedFlowShowsAtBothEndsAndContinuesAfterItsRemedy() throws IOException {
    var orders = node("orders");
    var payments = node("payments", upstream("orders", orders.producer()));
    orders.append("first", "placed", EMPTY);
    open(payments, "#source=orders");
    awaitText(row("first"), "placed");
    forge(payments, "applied", 1, "placed");
    forge(payments, "blocked", 1, "paid");
    awaitText(row("blocked"), "invalid_transition");
    for (var flow : new String[] {"applied", "blocked"}) {
      orders.append(flow, "placed", EMPTY);
      orders.append(flow, "paid", EMPTY);
      awaitText(row(flow), "parked", "sequence_conflict");
    }
    awaitText(onMap("upstreams", "orders"), "2 parked flows", "1 blocked flow");
    assertThatAllCanUseItOnAnyScreen();

    open(orders, "");
    awaitText(onMap("readers", "payments"), "2 stalled flows", "parked: sequence_conflict");
    awaitText(row("applied"), "parked", "event 1 at payments");
    click(onMap("readers", "payments") + " a");
    awaitText("#peer", "Reader payments", "applied", "blocked", "event 1, parked");
    assertThatAllCanUseItOnAnyScreen();

    open(payments, "#source=orders&show=parked");
    act(row("blocked"), "evict", "forged");
    awaitText(row("blocked"), "is evicted", "All accepted events are applied");
    ask(row("applied"), "acknowledge", "compensated");
    browser.press("#ask", "Dry run");
    awaitText("#ask-preview", "would be acknowledged");
    browser.press("#ask", "acknowledge");
    awaitText(row("applied"), "paid", "All accepted events are applied");
    click(row("applied") + " a");
    awaitText("#flow .audit", "tester acknowledge", "compensated");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void upstreamsFlowsAreFoundByPrefixAndPaged() throws IOException {
    var orders = node("orders");
    var payments = node("payments", upstream("orders", orders.producer()));
    IntStream.range(100, 155).forEach(n -> orders.append("A" + n, "placed", EMPTY));
    orders.append("long", "placed", EMPTY);
    IntStream.range(0, 24).forEach(ignored -> orders.append("long", "noted", EMPTY));
    open(payments, "#source=orders");
    awaitText("#more", "first 50 flows");
    browser.type("#starts-with", "lo");
    eventually(() -> assertThat(browser.text("#rows")).contains("long").doesNotContain("A100"));
    click(row("long") + " a");
    awaitText(".pager", "Events 16 to 25 of 25");
    click(".pager a");
    awaitText(".steps h4", "1 order.placed");
    assertThat(browser.complaints()).isEmpty();
  }

  @Test
  void laggingReaderFallsSilentAndIsDeleted() throws IOException {
    var orders = node("orders");
    node("shipping", upstream("orders", orders.producer()));
    fetchOnce(orders.producer(), "billing");
    orders.append("A", "placed", EMPTY);
    open(orders, "");
    awaitText(row("A"), "to fetch", "event 1 at billing", "shipping");
    eventually(() -> assertThat(browser.count(row("A") + " .cell.done")).isEqualTo(2));

    elapsed.set(Duration.ofMinutes(5));
    eventually(() -> {
      fetchOnce(orders.producer(), "billing");
      assertThat(browser.text(onMap("readers", "billing"))).contains("lagging by", "lag 1");
    });
    elapsed.set(Duration.ofMinutes(15));
    awaitText(onMap("readers", "billing"), "silent for", "lag 1");

    click(onMap("readers", "billing") + " a");
    act("#peer", "delete reader", "retired");
    awaitText("#ask", "unread events (up to 1)");
    browser.press("#ask", "delete reader anyway");
    awaitText("#peer", "Reader billing is deleted");
    eventually(
        () -> assertThat(browser.text("#map")).contains("1 reader").doesNotContain("billing"));
    assertThat(orders.producer().get("/readers/billing").status()).isEqualTo(404);
    var tables = new Tables(folder.resolve("orders/data/orders/producer.db"));
    assertThat(tables.count("audit WHERE entry LIKE '%tester%retired%'")).isEqualTo(1);
    assertThat(browser.complaints()).singleElement().asString().contains("readers/billing", "409");
  }

  @Test
  void thirtyPeersOnEachSideAreFoldedBehindThoseWithProblems() throws IOException {
    var upstreams = IntStream.range(10, 40).mapToObj(n -> brokenUpstream("warehouse-" + n));
    var now = new AtomicReference<>(Instant.now());
    var lines = upstreams.collect(joining("", "upstreams:\n", ""));
    var hub = closedLater(ServedNode.start(folder, "hub", lines, now::get));
    fetchOnce(hub.producer(), "z".repeat(30));
    now.updateAndGet(time -> time.plusSeconds(300));
    hub.append("A", "placed", EMPTY);
    IntStream.range(10, 39).forEach(n -> fetchOnce(hub.producer(), "reader-" + n));
    open(hub, "");
    awaitText("#map .upstreams", "30 upstreams", "Show 25 more (25 with problems)");
    awaitText("#map .readers li", "zzz", "silent");
    awaitText("#map .readers", "30 readers", "Show 25 more (all healthy)");
    awaitText(row("A"), "and 26 readers");
    assertThat(browser.text("#map")).doesNotContain("reader-38");
    assertThatAllCanUseItOnAnyScreen();

    eventually(() -> browser.press("#map .upstreams", "Show 25 more (25 with problems)"));
    awaitText("#map .upstreams", "warehouse-39", "Show fewer");
    assertThat(browser.text(":focus")).startsWith("warehouse-15");
    open(hub, "#reader=reader-38");
    awaitText("#map .readers", "reader-38");
    assertThat(browser.complaints()).isEmpty();
  }
}
