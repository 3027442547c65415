package dev.inorder.system.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** What somebody sees and does at the console. Each test has flows of its own. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT extends BrowserTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";
  private static final String TICKET =
      """
      type: ticket
      initial: new
      states:
        new: { on: { opened: open } }
        open: { on: { noted: open, asked: data, closed: closed, merged: closed }, after: { 2 hours: merged } }
        data: { on: { payload: open, closed: closed } }
        closed: { final: true }
      projection: merge
      """;
  private static final Pattern STREAMS_ENDED =
      Pattern.compile("seconds_count\\{.*route=\"/console/events\".*} ([0-9]+)");

  @BeforeEach
  void showAWideWindow() {
    browser.show(1280, 900, "light");
  }

  /** Whatever was done, the page has broken nothing and asked nobody else. */
  @AfterEach
  void thePageCausedNoError() {
    assertThat(browser.complaints()).isEmpty();
  }

  /** The first, since the others commit something. */
  @Test
  @Order(1)
  void anEmptyPageHasACommandThatFillsIt() throws Exception {
    open("");
    eventually(
        () -> assertThat(browser.text("#empty")).contains("No events have been committed yet"));
    paste(browser.text("#empty pre"));
    eventually(() ->
        assertThat(browser.text(row("A")))
            .contains("reserved", "All committed events are applied"));
  }

  @Test
  void whatHappensElsewhereAppearsByItself() {
    open("#starts_with=B");
    eventually(() -> assertThat(browser.text("#empty")).isNotEmpty());
    Step.of("B", 3).forEach(step -> producer().post(step.advancePath(), step.advance()));
    eventually(() -> assertThat(browser.text(row("B"))).contains("released and finished"));
    eventually(() -> assertThat(browser.count(row("B") + " .cell.done")).isEqualTo(9));
    eventually(
        () -> assertThat(browser.text("#timeline")).containsIgnoringWhitespaces("applied B 3"));
  }

  @Test
  void aSchemaIsSupportedAndTheFlowsThatWaitForItGoOn() {
    block("S");
    open("#show=blocked");
    eventually(() ->
        assertThat(browser.text(row("S")))
            .contains("blocked", "event 1 is not applied", "unsupported_schema"));

    act(row("S"), "apply now", "perhaps now");
    eventually(() ->
        assertThat(browser.text(row("S")))
            .contains("0 events applied. The next event still cannot be applied."));
    act(row("S"), "support schema 2", "we read it now");
    eventually(() ->
        assertThat(browser.text(row("S")))
            .containsPattern("Schema 2 is now supported; \\d+ flows? can proceed\\.")
            .contains("reserved"));
    assertThat(consumer().get("/projection/S").body().path("last_seq").asInt()).isEqualTo(1);
    assertThat(consumer().get("/acts").body().at("/items/0/reason").asText())
        .isEqualTo("we read it now");
    consumer().put("/schemas/2", "{\"supported\":false}");
  }

  /** The consumer has another event under its id, and still has it afterwards. */
  @Test
  void aQuarantineIsReleasedAndItsEventSentAgain() {
    quarantine("Q");
    open("#show=quarantined");
    eventually(() ->
        assertThat(browser.text(row("Q")))
            .contains("quarantined", "event 1 is not accepted", "id_conflict"));

    act(row("Q"), "release quarantine", MARKUP);
    eventually(() ->
        assertThat(browser.text(row("Q")))
            .contains("Q1 was sent and rejected again: id_conflict."));
    assertThat(producer().get("/flows/Q").body().at("/delivery/refusals").asInt()).isEqualTo(2);

    eventually(() -> browser.find(row("Q") + " a").click());
    eventually(() ->
        assertThat(browser.text("#flow"))
            .contains("a different event", "\"amount\": 3", "\"amount\": 99", "tester", MARKUP));
  }

  @Test
  void theCommandOfAnActDoesTheSame() throws Exception {
    quarantine("R");
    open("#flow=R");
    ask("#flow", "release quarantine", "it's a try");
    paste(browser.text("#ask pre"));
    eventually(() -> assertThat(browser.text("#flow")).contains("Rejected 2 times", "it's a try"));
    browser.press("#ask", "Cancel");
  }

  @Test
  void aDeadConsumerIsSaidAndWhatItLostIsSentAgain() throws IOException {
    advance("K");
    open("#starts_with=K");
    eventually(
        () -> assertThat(browser.text(row("K"))).contains("All committed events are applied"));

    stack.stop(Service.CONSUMER);
    eventually(() ->
        assertThat(browser.text("#notices"))
            .contains("The consumer is not responding. Its data on this page is"));
    assertThat(browser.text(row("K"))).contains("reserved");
    advance("KX");
    act(row("KX"), "send now", "it cannot wait");
    eventually(() -> assertThat(browser.text(row("KX"))).contains("No result for KX1 yet."));
    Files.delete(stack.database(Service.CONSUMER));
    Files.delete(Path.of(stack.database(Service.CONSUMER) + ".lock"));
    stack.start(Service.CONSUMER);
    eventually(() -> assertThat(browser.text("#notices")).isEmpty());

    eventually(
        () -> assertThat(browser.text(row("KX"))).contains("All committed events are applied"));

    eventually(
        () -> assertThat(browser.text(row("K"))).contains("All committed events are applied"));
    assertThatOnlySilentProgramsAreComplainedOf();
  }

  @Test
  void aDeadRelayIsSaidAndThePageGoesOnWhenItIsBack() {
    advance("L");
    open("#starts_with=L");
    eventually(
        () -> assertThat(browser.text(row("L"))).contains("All committed events are applied"));

    stack.process(Service.RELAY).kill();
    eventually(() ->
        assertThat(browser.text("#notices"))
            .contains("The relay is not responding. The data on this page is"));
    assertThat(browser.text(row("L"))).contains("All committed events are applied");
    advance("L2");
    stack.start(Service.RELAY);
    eventually(() -> assertThat(browser.text("#notices")).isEmpty());
    eventually(
        () -> assertThat(browser.text(row("L2"))).contains("All committed events are applied"));
    assertThatOnlySilentProgramsAreComplainedOf();
  }

  /** Two flows that wait, and two buttons pressed at once: the second one does nothing. */
  @Test
  void oneActAtATimeIsAskedAbout() {
    quarantine("V1");
    quarantine("V2");
    open("#starts_with=V");
    for (var flow : List.of("V1", "V2")) {
      eventually(() -> assertThat(browser.text(row(flow))).contains("release quarantine"));
    }
    browser.clickAtOnce("#rows .acts button:first-child");
    eventually(() -> assertThat(browser.text("#ask")).contains("Release V"));
    var asked = browser.text("#ask-title").contains("V1") ? "V1" : "V2";
    browser.type("#ask-actor", "tester");
    browser.type("#ask-reason", "once");
    browser.press("#ask", "release quarantine");
    eventually(() ->
        assertThat(browser.text(row(asked))).contains(asked + "1 was sent and rejected again"));
    assertThat(producer().get("/acts").body().findValuesAsText("reason")).containsOnlyOnce("once");
  }

  @Test
  void whatTheConsumerLeavesAloneIsAppliedWhenItIsAskedTo() {
    restartConsumer(Map.of("CONSUMER_APPLY", "manual"));
    try {
      advance("M");
      open("#show=to_apply");
      act(row("M"), "apply now", "nothing is applied by itself");
      eventually(() ->
          assertThat(browser.text(row("M")))
              .contains("1 event applied.", "All committed events are applied"));
      assertThat(consumer().get("/projection/M").body().path("last_seq").asInt()).isEqualTo(1);
    } finally {
      restartConsumer(Map.of());
    }
  }

  /**
   * The relay sees that the page has gone at the next happening, of which the page asks nothing.
   */
  @Test
  void aPausedPageAsksNothing() {
    advance("P");
    // A new page, since it counts no more than 250 requests.
    browser.open("about:blank");
    open("#starts_with=P");
    eventually(() -> assertThat(browser.has(row("P"))).isTrue());
    long ended = streamsEnded();
    browser.press("header", "Pause");
    long paused = browser.number("Math.ceil(performance.now())");

    advance("P2");
    eventually(() -> assertThat(streamsEnded()).isGreaterThan(ended));
    assertThat(browser.requestsSince(paused)).isZero();
    assertThat(browser.has(row("P2"))).isFalse();
    browser.press("header", "Resume");
    eventually(() -> assertThat(browser.has(row("P2"))).isTrue());
  }

  @Test
  void whatStandsInTheAddressIsText() {
    open("#starts_with=" + MARKUP);
    eventually(() -> assertThat(browser.text("#empty")).contains(MARKUP));
    register("ticket", TICKET);
    append(MARKUP, "ticket.opened", "{}");
    open("#flow=" + MARKUP);
    eventually(() -> assertThat(browser.text("#flow h2")).isEqualTo(MARKUP));
  }

  @Test
  void nothingKeepsPeopleFromUsingIt() {
    quarantine("T");
    block("U");
    open("");
    eventually(() -> assertThat(browser.has(row("T"))).isTrue());
    eventually(() -> assertThat(browser.has(row("U"))).isTrue());
    assertThatAllCanUseIt();
    ask(row("T"), "release quarantine", "");
    assertThatAllCanUseIt();
    browser.press("#ask", "Cancel");
    open("#flow=T");
    eventually(() -> assertThat(browser.text("#flow")).contains("a different event"));
    assertThatAllCanUseIt();
  }

  @Test
  void aPhoneShowsAllOfItWithoutScrollingSideways() {
    var longest = "W".repeat(127);
    advance(longest);
    browser.show(360, 800, "light");
    for (var address : List.of("#starts_with=W", "#flow=" + longest)) {
      open(address);
      eventually(() -> assertThat(browser.text("main")).contains(longest));
      assertThat(browser.number("document.documentElement.scrollWidth")).isEqualTo(360);
    }
  }

  @Test
  void typedFlowShowsItsDiagramAndExactData() {
    var id = "eu/订单 a+b%|?#$1";
    var digits = "1234567890".repeat(40);
    register("ticket", TICKET);
    append(
        id,
        "ticket.opened",
        "{\"data\":[12.50,%s,{}],\"text\":\"%s\\\"},\"}".formatted(digits, MARKUP));
    advance("built-in");
    open("");
    eventually(() -> assertThat(browser.has(row("built-in"))).isTrue());
    eventually(() -> browser.find("#type [value=ticket]").click());
    eventually(() -> assertThat(browser.text("#rows")).contains(id).doesNotContain("built-in"));
    eventually(() -> browser.find(row(id) + " a").click());

    for (var part : List.of(".merged", ".steps")) {
      eventually(() ->
          assertThat(browser.text(part)).contains("[\n    12.50,\n", digits, MARKUP + "\\\"},"));
    }
    assertThat(browser.count(".node")).isEqualTo(4);
    assertThat(browser.count(".transition")).isEqualTo(6);
    assertThat(browser.count(".transition.legal")).isEqualTo(3);
    assertThat(browser.text(".diagram")).contains("merged after 2h, closed", "timeout due at");
    append(id, "ticket.asked", "{}");
    eventually(() -> assertThat(browser.text(".node.committed.applied text")).isEqualTo("data"));
    assertThatAllCanUseIt();
    browser.show(360, 800, "light");
    assertThat(browser.number("document.documentElement.scrollWidth")).isEqualTo(360);
  }

  @Test
  void longFlowIsPagedAndALargePayloadStaysUnfolded() {
    register("log", "type: log");
    IntStream.rangeClosed(1, 34).forEach(seq -> append("long", "log.n" + seq, "{}"));
    append("long", "log.large", "{\"text\":\"" + "x ".repeat(130_000) + "\"}");
    open("#flow=long");
    eventually(() -> assertThat(browser.text(".pager")).contains("Events 26 to 35 of 35"));
    eventually(() -> assertThat(browser.count("#flow .cells .cell")).isEqualTo(3));
    assertThat(browser.count(".steps li")).isEqualTo(10);
    assertThat(browser.has("details pre")).isFalse();

    eventually(() -> browser.find(".steps summary").click());
    append("long", "log.later", "{}");
    eventually(() -> assertThat(browser.text(".pager")).contains("Events 27 to 36 of 36"));
    assertThat(browser.has("details[open] pre")).isTrue();
    eventually(() -> browser.find(".pager a").click());
    eventually(() -> assertThat(browser.text(".steps h4")).startsWith("1 log.n1 "));
  }

  /** What could not be asked is an error in the browser's eyes. */
  private void assertThatOnlySilentProgramsAreComplainedOf() {
    assertThat(browser.complaints()).allMatch(line -> line.contains("Failed to load resource"));
  }

  private void restartConsumer(Map<String, String> settings) {
    // No page is to notice.
    browser.open("about:blank");
    stack.stop(Service.CONSUMER);
    stack.start(Service.CONSUMER, settings);
    consumer();
  }

  /** Runs a command as somebody does who pastes it into a terminal. */
  private static void paste(String command) throws IOException, InterruptedException {
    var shell = new ProcessBuilder("bash", "-c", command).redirectErrorStream(true).start();
    var said = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertThat(shell.waitFor()).as(said).isZero();
  }

  private long streamsEnded() {
    var metrics = stack.client(Service.RELAY).get("/metrics").body().asText();
    return STREAMS_ENDED
        .matcher(metrics)
        .results()
        .mapToLong(count -> Long.parseLong(count.group(1)))
        .sum();
  }
}
