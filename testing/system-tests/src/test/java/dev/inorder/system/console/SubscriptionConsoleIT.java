package dev.inorder.system.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.Stack;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operating subscriptions in the console. Each test has its own subscription and flow type. */
class SubscriptionConsoleIT extends BrowserTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String MARKUP = "<img src=x onerror=alert(1)>";
  private static final String SIGNATURE = "{\"actor\":\"other\",\"reason\":\"elsewhere\"}";
  private static final String PROGRESS = "#flow .subscriptions";
  private static final String POLLS =
      "performance.getEntriesByType('resource').filter(r => r.name.endsWith('/subscriptions'))";

  /** Events as {@code flow#seq}. */
  private final Set<String> refused = ConcurrentHashMap.newKeySet();

  private final List<String> handled = new CopyOnWriteArrayList<>();
  private final HttpServer receiver;

  SubscriptionConsoleIT() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext("/", this::receive);
    receiver.start();
  }

  @BeforeEach
  void reset() {
    browser.open("about:blank");
    browser.show(1280, 900, "light");
  }

  @AfterEach
  void pageLoggedNoError() {
    assertThat(browser.complaints())
        .allMatch(line -> line.matches(".*/(stale/.*/skip|billing/replay).* 409 .*"));
  }

  @AfterAll
  void stopReceiver() {
    receiver.stop(0);
  }

  @Test
  void pausedSubscriptionShowsItsReasonAndLagUntilResumed() {
    subscribe("mail");
    open("");
    act(subscription("mail"), "pause", "maintenance");
    awaitText(subscription("mail"), "paused for", "maintenance");
    appendEvents("mail", "M", 2);
    awaitText(subscription("mail"), "2 unhandled");
    assertThat(handled("M")).isEmpty();

    act(subscription("mail"), "resume", "finished");
    awaitText(subscription("mail"), "active", "0 unhandled");
    assertThat(handled("M")).containsExactly("M#1", "M#2");
    awaitText("#timeline .pause", "mail", "by tester: maintenance");
    awaitText("#timeline .resume", "mail", "by tester: finished");
  }

  @Test
  void failingFlowIsListedWithItsErrorAsTextAndRetried() {
    subscribe("stock");
    refused.add("eu/S 1#1");
    appendEvents("stock", "eu/S 1", 2);
    open("");
    awaitText(subscription("stock"), "1 failing flow", "event 1 failed 1 time", MARKUP);
    eventually(() -> browser.find(subscription("stock") + " a").click());
    awaitText("#failing", "eu/S 1", "status 500: " + MARKUP);
    awaitText("#rows", "event 1 is not handled", "stock is failing (status 500: " + MARKUP);
    awaitText("#tiles", "unhandled");
    assertThat(browser.has("main img")).isFalse();
    assertThatAllCanUseIt();
    assertThatItFitsAPhone();

    refused.clear();
    act("#failing-rows", "retry", "fixed");
    awaitText("#failing", "No flow is failing.");
    eventually(() -> assertThat(handled("eu/S 1")).containsExactly("eu/S 1#1", "eu/S 1#2"));
    awaitText("#timeline .retry", "eu/S 1 1", "for stock, by tester: fixed");
  }

  @Test
  void eventSkippedOnTheFlowPageIsNeverHandled() {
    subscribeTo("billing", Step.of("B", 3).stream().map(Step::kind).toList());
    refused.add("B#2");
    Step.of("B", 3).forEach(this::commit);
    open("#flow=B");
    awaitText(PROGRESS, "billing", "last handled: event 1", "2 unhandled", "event 2 failed");
    assertThatAllCanUseIt();
    assertThatItFitsAPhone();

    ask(PROGRESS, "skip", "sent manually");
    awaitText("#ask", "Skip event 2 of flow B", "never be delivered to billing", "\"seq\":2");
    browser.press("#ask", "Dry run");
    awaitText("#ask-preview", "nothing changed", "Would skip event 2");
    assertThat(handled("B")).containsExactly("B#1");
    browser.press("#ask", "skip");
    awaitText(PROGRESS, "last handled: event 3", "0 unhandled");
    awaitText(".audit", "tester skip event 2 for billing: sent manually");
    assertThat(handled("B")).containsExactly("B#1", "B#3");
    assertThat(browser.has(PROGRESS + " button")).isFalse();

    refused.clear();
    open("#");
    awaitText(subscription("billing"), "1 skipped");
    act(subscription("billing"), "replay", "the handler is fixed");
    awaitText("#subscription-result", "Replaying 1 event for billing");
    eventually(() -> assertThat(handled("B")).containsExactly("B#1", "B#3", "B#2"));

    eventually(() -> assertThat(browser.text(subscription("billing"))).doesNotContain("skipped"));
    awaitText(subscription("billing"), "0 unhandled");
    act(subscription("billing"), "replay", "all of them");
    awaitText("#ask", "would repeat events that subscription billing has handled");
    assertThat(handled("B")).hasSize(3);
    browser.press("#ask", "replay anyway");
    eventually(() -> assertThat(handled("B")).hasSize(6));
  }

  @Test
  void skipIsRefusedIfTheFlowFailsAtAnotherEventByThen() {
    subscribe("stale");
    refused.addAll(List.of("T#1", "T#2"));
    appendEvents("stale", "T", 2);
    open("#subscription=stale");
    ask("#failing-rows", "skip", "too late");
    assertThat(consumer().post("/subscriptions/stale/flows/T/skip", SIGNATURE).status())
        .isEqualTo(200);
    awaitText("#failing-rows", "event 2 failed");

    browser.press("#ask", "skip");
    awaitText("#subscription-result", "Action failed", "not failing at seq 1");
    assertThat(consumer().get("/subscriptions/stale").body().path("lag").asInt()).isEqualTo(1);
  }

  @Test
  void skipInAnotherSourceLeavesTheFlowWithTheSameIdAlone() {
    subscribe("multi");
    refused.add("X#1");
    appendEvents("multi", "X", 1);
    open("#subscription=multi");
    awaitText("#failing-rows", "event 1 failed");
    var source = UUID.randomUUID();
    assertThat(consumer().put("/sources/" + source, "{}").status()).isEqualTo(200);
    var event =
        """
        {"event_id":"X1","flow_id":"X","seq":1,"kind":"multi.noted","schema":1,"payload":{}}\
        """;
    assertThat(consumer().post("/inbox?source=" + source, event).status()).isEqualTo(202);
    var row = "#failing-rows [data-key='%s/X']".formatted(source);
    awaitText(row, "X of source " + source);
    assertThat(browser.has(row + " a")).isFalse();

    act(row, "skip", "test data");
    awaitText("#subscription-result", "Skipped event 1 of flow X for multi");
    eventually(() -> assertThat(browser.has(row)).isFalse());
    assertThat(consumer().get("/subscriptions/multi/flows").body().path("items")).hasSize(1);
  }

  @Test
  void secondProducersConsoleShowsAndSkipsItsOwnFlow(@TempDir Path folder) {
    subscribe("twin");
    refused.add("W#1");
    appendEvents("twin", "W", 1);
    var surroundings = Surroundings.closed(StackTest.HOME, folder).forAShortLife();
    try (var second = new Stack(surroundings, (service, line) -> {})) {
      second.startAll().kill(Service.RELAY);
      var producer = second.client(Service.PRODUCER);
      var source = producer.get("/epoch").body().path("source").asText();
      assertThat(consumer().put("/sources/" + source, "{}").status()).isEqualTo(200);
      second.start(Service.RELAY, Map.of("RELAY_CONSUMER_URL", consumer().url().toString()));
      assertThat(producer.put("/flow-types/twin", "type: twin").status()).isEqualTo(201);
      for (int i = 0; i < 3; i++) {
        var event = "{\"kind\":\"twin.noted\",\"payload\":{}}";
        assertThat(producer.post("/flows/W/advance?event_id=new", event).status()).isEqualTo(201);
      }

      browser.open(second.client(Service.RELAY).url() + "/console/#subscription=twin");
      awaitText("#failing-rows", "W of source ");
      eventually(() -> browser.find("#failing-rows [data-key='%s/W'] a".formatted(source)).click());
      awaitText(PROGRESS, "3 unhandled", "event 1 failed");
      ask(PROGRESS, "skip", "second source");
      awaitText("#ask", "skip?source=" + source);
      browser.press("#ask", "skip");
      awaitText(PROGRESS, "last handled: event 3", "0 unhandled");
      awaitText(".audit", "tester skip event 1 for twin: second source");
      assertThat(consumer().get("/subscriptions/twin/flows").body().path("items")).hasSize(1);
      assertThat(browser.complaints()).isEmpty();
      browser.open("about:blank");
    }
  }

  @Test
  void busyPagePollsSubscriptionsAtMostEveryTwoSeconds() {
    register("busy", "type: busy");
    open("");
    eventually(() -> {
      append("busy", "busy.noted", "{}");
      assertThat(browser.number(POLLS + ".length")).isGreaterThanOrEqualTo(3);
    });
    var gaps = POLLS + ".map((r, i, all) => i ? r.startTime - all[i - 1].startTime : Infinity)";
    assertThat(browser.number("Math.round(Math.min(...%s))".formatted(gaps)))
        .isGreaterThanOrEqualTo(2000);
  }

  @Test
  void missedEventsAreShownUntilReplayedOrAcknowledged() {
    register("ledger", "type: ledger");
    subscribeTo("ledger", List.of("ledger.noted", "ledger.paid"));
    var ledger = subscription("ledger");
    missFirstEvent("L");
    open("#flow=L");
    awaitText(PROGRESS, "ledger", "1 missed");
    eventually(() -> browser.find(PROGRESS + " .missed a").click());
    awaitText(ledger, "1 missed", "0 unhandled", "lacked their kind", "L: seq 1");
    awaitText("#tiles", "missed");
    assertThatAllCanUseIt();
    assertThatItFitsAPhone();

    ask(ledger, "replay", "rolled back");
    browser.type("#ask [name=flow_id]", "L");
    browser.type("#ask [name=kinds]", "ledger.noted, ledger.paid");
    awaitText("#ask-curl", "\"flow_id\":\"L\"", "[\"ledger.noted\",\"ledger.paid\"]");
    browser.press("#ask", "Dry run");
    awaitText("#ask-preview", "Would replay 1 event for ledger", "handled a later event");
    assertThat(browser.barriers()).isEmpty();
    assertThat(handled("L")).containsExactly("L#2");
    browser.press("#ask", "replay");
    awaitText(ledger, "active", "0 unhandled");
    eventually(() -> assertThat(handled("L")).containsExactly("L#2", "L#1"));

    missFirstEvent(MARKUP);
    awaitText(ledger, "1 missed", MARKUP + ": seq 1");
    assertThat(browser.has("main img")).isFalse();
    ask(ledger, "acknowledge", "booked manually");
    awaitText("#ask-curl", "\"events\":1");
    browser.press("#ask", "acknowledge");
    awaitText("#subscription-result", "Acknowledged 1 missed event of ledger");
    awaitText(ledger, "active", "0 unhandled");
    eventually(() -> assertThat(browser.text("#tiles")).doesNotContain("missed"));
    assertThat(handled(MARKUP)).containsExactly(MARKUP + "#2");
  }

  /** The second event's delivery proves that the narrowed subscription has passed the first. */
  private void missFirstEvent(String flow) {
    putSubscription("ledger", List.of("ledger.noted"), 200);
    append(flow, "ledger.paid", "{}");
    append(flow, "ledger.noted", "{}");
    eventually(() -> {
      assertThat(handled(flow)).containsExactly(flow + "#2");
      assertThat(consumer().get("/subscriptions/ledger").body().path("lag").asInt()).isZero();
    });
    putSubscription("ledger", List.of("ledger.noted", "ledger.paid"), 200);
  }

  private void subscribe(String name) {
    register(name, "type: " + name);
    subscribeTo(name, List.of(name + ".noted"));
  }

  private void subscribeTo(String name, List<String> kinds) {
    putSubscription(name, kinds, 201);
  }

  private void putSubscription(String name, List<String> kinds, int status) {
    var definition = JSON.createObjectNode().putPOJO("kinds", kinds);
    definition
        .putObject("webhook")
        .put("url", "http://127.0.0.1:%d/%s".formatted(receiver.getAddress().getPort(), name))
        .putArray("secrets")
        .add("whsec_" + "A".repeat(32));
    var reply = consumer().put("/subscriptions/" + name, definition.toString());
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(status);
  }

  private List<String> handled(String flow) {
    return handled.stream().filter(event -> event.startsWith(flow + "#")).toList();
  }

  private void appendEvents(String type, String flow, int count) {
    for (int i = 0; i < count; i++) {
      append(flow, type + ".noted", "{}");
    }
  }

  /** A refused event is not retried during the test, unless the operator asks for it. */
  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      var event = JSON.readTree(exchange.getRequestBody()).path("event");
      var key = event.path("flow_id").asText() + "#" + event.path("seq");
      if (refused.contains(key)) {
        exchange.getResponseHeaders().add("Retry-After", "3600");
        exchange.sendResponseHeaders(500, 0);
        exchange.getResponseBody().write((MARKUP + "x".repeat(150)).getBytes(UTF_8));
      } else {
        handled.add(key);
        exchange.sendResponseHeaders(204, -1);
      }
    }
  }

  private void assertThatItFitsAPhone() {
    browser.show(360, 800, "light");
    assertThat(browser.number("document.documentElement.scrollWidth")).isEqualTo(360);
    browser.show(1280, 900, "light");
  }

  private static String subscription(String name) {
    return "#subscription-rows [data-key=%s]".formatted(name);
  }
}
