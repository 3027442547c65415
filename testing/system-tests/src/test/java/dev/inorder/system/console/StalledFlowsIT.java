package dev.inorder.system.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Resolving stalled flows in the console. Each test has its own flows. */
class StalledFlowsIT extends BrowserTest {
  @BeforeAll
  void prepare() {
    register("log", "type: log");
    browser.show(1280, 900, "light");
  }

  @AfterEach
  void pageLoggedNoError() {
    // Just after an eviction, the page may still look for the rival.
    assertThat(browser.complaints()).allMatch(line -> line.matches(".*/inbox/I2 .* 404 .*"));
  }

  @Test
  void blockedEventIsVoidedAfterADryRun() {
    block("V");
    commit(Step.of("V", 3).get(1));
    open("#flow=V");
    ask(".standing", "void", "cancelled by phone");
    browser.press("#ask", "Dry run");
    awaitText("#ask-preview", "nothing changed", "V1 (seq 1 of V) would be voided");
    assertThat(consumer().get("/inbox/V1").body().path("state").asText()).isEqualTo("blocked");

    browser.press("#ask", "void");
    awaitText(".audit", "tester void V1: cancelled by phone");
    awaitCells("applied: event 1: voided, event 2: done");
    awaitText(".steps li", "voided, not executed", "voided at the consumer");
    awaitText(".axis", "voided");
  }

  @Test
  void unappliedRivalIsEvictedAndKeptAsEvidence() {
    receive(Step.of("E", 3).get(1).event());
    receive(new Step("E", 1, "unheard_of", 3).event().replace("E1", "rival"));
    advance("E");
    open("#show=quarantined&starts_with=E");
    act(row("E"), "evict", "sent by a test rig");
    awaitCells("applied: event 1: done");
    open("#flow=E");
    awaitText(".steps.evicted", "rival", "tester: sent by a test rig", "\"kind\":\"unheard_of\"");
  }

  @Test
  void acknowledgedEventIsNeverShownAsAccepted() {
    receive(Step.of("K", 3).getFirst().event().replace("K1", "K-rival"));
    advance("K");
    open("#flow=K");
    act("#flow [data-key=K]", "acknowledge", "same booking");
    awaitCells("accepted: event 1: conflict acknowledged");
    eventually(() -> assertThat(browser.text(".standing .look")).startsWith("reserved"));
    assertThat(browser.has(".standing button")).isFalse();

    commit(Step.of("K", 3).get(1));
    awaitCells("accepted: event 1: conflict acknowledged, event 2: done");
    awaitCells("applied: event 1: conflict acknowledged, event 2: done");
    awaitText(".steps li", "never accepted");
    awaitText(".audit", "tester acknowledge K1: same booking");
  }

  @Test
  void bulkRetrySendsOnlyEventsThatMatchTheFilter() {
    List.of("Ba", "Bb", "other").forEach(this::quarantine);
    receive(Step.of("Bc", 3).getFirst().event().replace("Bc1", "Bc-rival"));
    advance("Bc");
    eventually(() -> assertThat(refusals()).containsExactly(1, 1, 1, 1));
    open("#starts_with=B");
    awaitText(row("Bc"), "quarantined");
    browser.find("#bulk").click();
    eventually(() -> browser.type("#ask-actor", "tester"));
    browser.type("#ask-reason", "consumer fixed");
    browser.press("#ask", "Dry run");
    awaitText("#ask-preview", "Would retry 3 events");

    browser.find("#ask [value=id_conflict]").click();
    assertThat(browser.text("#ask-preview")).isEmpty();
    browser.press("#ask", "retry all");
    awaitText("#bulk-result", "Retrying 2 events", "Ba1", "Bb1");
    eventually(() -> assertThat(refusals()).containsExactly(2, 2, 1, 1));
  }

  @Test
  void conflictIsShownAsADiffOfExactValues() {
    var payload = "{\"a\":%s,\"items\":%s,\"text\":\"%s\"}";
    var items = IntStream.range(0, 50).boxed().toList();
    var text = "x".repeat(5000);
    receive(
        logEvent("D", 1, payload.formatted("9007199254740993", items.subList(1, 50), text + "B")));
    append("D", "log.noted", payload.formatted("9007199254740992", items, text + "A"));
    open("#flow=D");
    awaitText(
        ".diff",
        "-     \"a\": 9007199254740992,\n+     \"a\": 9007199254740993,",
        "-       0,\n        1,",
        "36 identical lines",
        "x…x",
        "xA\"",
        "xB\"");
  }

  @Test
  void eventsBehindAGapAreShownAsAccepted() {
    append("G", "log.noted", "{}");
    List.of(3, 4, 9).forEach(seq -> receive(logEvent("G", seq, "{}")));
    var cells =
        "accepted: event 1: done, event 2: not yet, events 3 to 4: done, events 5 to 8: not yet, event 9: done";
    open("#starts_with=G");
    awaitCells(cells);
    open("#flow=G");
    awaitText(".steps", "accepted and waiting");
    awaitCells(cells);

    act(".standing", "evict", "not ours");
    awaitCells("accepted: event 1: done, event 2: not yet, event 3: not yet, event 4: done");
  }

  /** Another flow has the ID of step 1, so the producer delivers nothing. */
  @Test
  void rivalBehindAGapDoesNotCountAsTheCommittedEvent() {
    var steps = Step.of("R", 3);
    receive(steps.getFirst().event().replace("\"R\"", "\"elsewhere\""));
    receive(steps.get(1).event());
    receive(Step.of("R", 99).getLast().event());
    steps.forEach(this::commit);
    open("#flow=R");
    awaitCells("accepted: event 1: stalled, event 2: done, event 3: pending");
    awaitText(".diff", "+   \"flow_id\": \"elsewhere\"");
  }

  @Test
  void damagedInboxEventIsShownAndReplaced() throws SQLException {
    var second = Step.of("I", 3).get(1);
    receive(second.event());
    damage(Service.CONSUMER, "inbox", "I2");
    advance("I");
    commit(second);
    open("#flow=I");
    awaitCells("accepted: event 1: done, event 2: damaged");
    awaitText(".steps", "The consumer's copy is damaged:\n{\"event_id\":\"I2\",\"fl\n");
    act(".steps", "evict this event", "bad disk");
    awaitCells("applied: event 1: done, event 2: done");
  }

  @Test
  void damagedOutboxEventNamesTheRepairCommand() throws SQLException {
    receive(new Step("O", 1, "unheard_of", 3).event());
    advance("O");
    open("#flow=O");
    awaitText(".standing", "O1", "id_conflict");
    damage(Service.PRODUCER, "outbox", "O1");
    open("#flow=O&from=1");
    awaitCells("committed: event 1: damaged");
    awaitText("#flow", "inorder repair", "The producer's copy is damaged");
    assertThat(browser.has(".standing button")).isFalse();
  }

  @Test
  void invisibleCharactersAreShownAsEscapes() {
    var escapes = "\\u001b[31m\\n\\u009b\\u202e\\u200b\\u2028\\udb40\\udc41订单";
    var id = "X" + Character.toString(0x202e) + "Y";
    var encoded = new FlowId(id).encoded();
    receive(logEvent(id, 1, "{}"));
    append(id, "log.noted", "{\"%s\":\"%<s\"}".formatted(escapes));
    consumer()
        .post(
            "/projection/" + encoded + "/apply",
            "{\"actor\":\"%s\",\"reason\":\"%<s\"}".formatted(escapes));
    open("#starts_with=X");
    awaitText("#rows", "X\\u202eY");
    eventually(() -> browser.find("#rows a").click());
    awaitText(".diff", "\"%s\": \"%<s\"".formatted(escapes));
    awaitText(".audit", escapes + " apply: " + escapes);
    ask(".standing", "release quarantine", id);
    awaitText("#ask pre", "\"reason\":\"X\\u202eY\"");
    assertThat(browser.find("html").getDomProperty("textContent"))
        .doesNotContainPattern("[\\p{Cc}\\p{Cf}\\p{Zl}&&[^\\n]]");
    browser.press("#ask", "Cancel");
  }

  private void receive(String event) {
    var reply = consumer().post("/inbox", event);
    assertThat(reply.status()).as("%s", reply.body()).isEqualTo(202);
  }

  private static String logEvent(String flow, int seq, String payload) {
    return """
    {"event_id":"%s-%d","flow_id":"%1$s","seq":%2$d,"kind":"log.noted","schema":1,"payload":%3$s}
    """
        .formatted(flow, seq, payload);
  }

  private List<Integer> refusals() {
    return Stream.of("Ba", "Bb", "Bc", "other")
        .map(flow -> producer().get("/flows/" + flow).body().at("/delivery/refusals").asInt())
        .toList();
  }

  private void damage(Service service, String table, String event) throws SQLException {
    var sql = "UPDATE %s SET body = substr(body, 1, 20) WHERE event_id = ?".formatted(table);
    try (var connection = DriverManager.getConnection("jdbc:sqlite:" + stack.database(service));
        var update = connection.prepareStatement(sql)) {
      update.setString(1, event);
      assertThat(update.executeUpdate()).isEqualTo(1);
    }
  }

  /** Waits until the label of a visible ledger row starts with this text. */
  private void awaitCells(String label) {
    var css =
        "main > :not([hidden]) .cells [aria-label^=%s]"
            .formatted(label.substring(0, label.indexOf(':')));
    eventually(() -> assertThat(browser.find(css).getDomAttribute("aria-label")).startsWith(label));
  }
}
