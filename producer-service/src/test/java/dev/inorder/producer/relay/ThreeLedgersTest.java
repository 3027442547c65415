package dev.inorder.producer.relay;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.fixtures.Engine;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.RunningProducer.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the consumer has applied, as relays bring it to the producer. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ThreeLedgersTest {
  private static final String SINCE = "2030-01-01T00:00:00.000Z";

  private final RunningProducer producer;
  private String position = "";

  ThreeLedgersTest(Engine engine, @TempDir Path folder) {
    this.producer = RunningProducer.on(engine, folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void whatTheConsumerAppliedIsInTheThirdLedger() {
    producer.commit("A", 3);
    deliver("A-1 accepted", "A-2 accepted");
    assertThat(ledgers("A")).isEqualTo("{\"committed\":3,\"accepted\":2,\"applied\":0}");
    tell("{\"flow_id\":\"A\",\"seq\":1}", "");
    assertThat(ledgers("A")).isEqualTo("{\"committed\":3,\"accepted\":2,\"applied\":1}");
    assertThat(processing("A")).isEqualTo("{\"progress\":\"ready\"}");
    tell("{\"flow_id\":\"A\",\"seq\":2}", "");
    assertThat(processing("A")).isEqualTo("{\"progress\":\"idle\"}");

    producer.restart();
    assertThat(ledgers("A")).isEqualTo("{\"committed\":3,\"accepted\":2,\"applied\":2}");
    assertThat(producer.get("/progress").json().path("position").asText()).isEqualTo(position);
  }

  @Test
  void whatIsAppliedShowsOnceTheReceiptSaysThatItIsOurStep() {
    producer.commit("A", 1);
    producer.commit("B", 1);
    tell("{\"flow_id\":\"A\",\"seq\":1},{\"flow_id\":\"B\",\"seq\":1}", "");
    assertThat(ledgers("A")).isEqualTo("{\"committed\":1,\"accepted\":0,\"applied\":0}");
    deliver("A-1 accepted", "B-1 sequence_conflict");
    assertThat(ledgers("A")).isEqualTo("{\"committed\":1,\"accepted\":1,\"applied\":1}");
    assertThat(ledgers("B")).isEqualTo("{\"committed\":1,\"accepted\":0,\"applied\":0}");
  }

  @Test
  void changesThatWereAskedForFromAnotherPositionAreLeftOut() {
    producer.commit("A", 2);
    deliver("A-1 accepted", "A-2 accepted");
    tell("{\"flow_id\":\"A\",\"seq\":2}", "");
    var late = changes("", "other", false, "{\"flow_id\":\"A\",\"seq\":1}", "");
    late.is(200, "{\"position\":\"%s\"}".formatted(position));
    assertThat(ledgers("A")).endsWith("\"applied\":2}");
  }

  @Test
  void neitherAnOlderNewsNorOneOfStepsThatAreNotCommittedMovesTheLedger() {
    producer.commit("A", 2);
    deliver("A-1 accepted", "A-2 accepted");
    tell("{\"flow_id\":\"A\",\"seq\":2}", "");
    tell("{\"flow_id\":\"A\",\"seq\":1},{\"flow_id\":\"Z\",\"seq\":1}", "");
    assertThat(ledgers("A")).endsWith("\"applied\":2}");
    tell("{\"flow_id\":\"A\",\"seq\":3}", "");
    assertThat(ledgers("A")).endsWith("\"applied\":2}");
    assertThat(ledgers("Z")).isEqualTo("{\"committed\":0,\"accepted\":0,\"applied\":0}");
  }

  /** A producer that was restored is asked for the same steps again; the consumer has them. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void whatWasAppliedBeforeItIsCommittedShowsOnceItIs(int before) {
    producer.commit("A", before);
    tell("{\"flow_id\":\"A\",\"seq\":2}", "");
    for (int seq = before + 1; seq <= 3; seq++) {
      producer.post("/flows/A/advance", RunningProducer.step("A", seq));
    }
    deliver("A-1 duplicate", "A-2 duplicate", "A-3 accepted");
    assertThat(ledgers("A")).isEqualTo("{\"committed\":3,\"accepted\":3,\"applied\":2}");
    tell("{\"flow_id\":\"A\",\"seq\":3}", "");
    assertThat(ledgers("A")).endsWith("\"applied\":3}");
  }

  @Test
  void aGapIsOverOnceItsStepIsAppliedWhereverThatCameFrom() {
    producer.commit("A", 1);
    deliver("A-1 accepted");
    tell("", gap("A", 2) + "," + gap("Z", 1));
    tell("{\"flow_id\":\"A\",\"seq\":3},{\"flow_id\":\"Z\",\"seq\":1}", "");
    assertThat(processing("A")).isEqualTo("{\"progress\":\"idle\"}");
    assertThat(producer.rows()).doesNotContainKey("stall");
  }

  @Test
  void aConsumerThatBeginsAnewTakesBackWhatItSaidBefore() {
    producer.commit("A", 2);
    producer.commit("B", 1);
    deliver("A-1 accepted", "A-2 accepted", "B-1 accepted");
    tell("{\"flow_id\":\"A\",\"seq\":2},{\"flow_id\":\"B\",\"seq\":1}", gap("C", 2));
    changes(position, "anew", true, "{\"flow_id\":\"A\",\"seq\":1}", "")
        .is(200, "{\"position\":\"anew\"}");
    assertThat(ledgers("A")).endsWith("\"applied\":1}");
    assertThat(ledgers("B")).endsWith("\"applied\":0}");
    assertThat(producer.rows()).doesNotContainKey("stall");
  }

  @Test
  void aConsumerThatBeganAnewIsSentWhatItNoLongerHasOnceItHasToldWhatItHas() {
    for (var flow : List.of("A", "B", "C")) {
      producer.commit(flow, 3);
      deliver(flow + "-1 accepted", flow + "-2 accepted", flow + "-3 accepted");
    }
    tell("{\"flow_id\":\"A\",\"seq\":3},{\"flow_id\":\"C\",\"seq\":3}", "");
    var first = "{\"flow_id\":\"A\",\"seq\":2}";
    producer.post("/progress?after=" + position, told("anew", true, first, true));
    assertThat(claimed()).isEmpty();
    producer.post(
        "/progress?after=anew", told("end", false, "{\"flow_id\":\"C\",\"seq\":3}", false));
    assertThat(claimed()).containsExactly("A-3", "B-1", "B-2", "B-3");
    assertThat(producer.get("/metrics").body()).contains("inorder_events_lost_total 4.0");
    assertThat(producer.get("/timeline").json().path("items").findValuesAsText("word"))
        .filteredOn("applied"::equals)
        .as("what is told anew is no news")
        .hasSize(2);
  }

  @Test
  void otherStepsThanThoseThatAreCommittedAreADivergence() {
    for (var flow : List.of("A", "B", "C")) {
      producer.commit(flow, 1);
      deliver(flow + "-1 accepted");
    }
    var ours = producer.get("/outbox/A-1").json().path("digest").asText();
    tell(applied("A", 1, ours) + "," + applied("B", 1, ours) + "," + applied("C", 2, ours), "");
    assertThat(explain("A")).contains("All committed events are applied");
    assertThat(explain("B")).contains("\"holder\":\"operator\"", "Diverged at seq 1");
    await()
        .untilAsserted(() ->
            assertThat(producer.get("/metrics").body()).contains("inorder_flows_diverged 1.0"));
    producer.post("/flows/C/advance", RunningProducer.step("C", 2));
    deliver("C-2 duplicate");
    await().untilAsserted(() -> assertThat(explain("C")).contains("Diverged at seq 2"));
    producer.post("/progress?after=" + position, told("anew", true, "", false));
    assertThat(explain("B")).doesNotContain("Diverged");
  }

  @Test
  void aLargeRefillGoesOnAsLongAsItIsAwaited() {
    producer.commit("Z", 1);
    deliver("Z-1 accepted");
    tell("", "");
    assertThat(isAwaited()).isFalse();
    var others =
        IntStream.range(0, 1_000)
            .mapToObj("B%d"::formatted)
            .map(flow ->
                "{\"flow_id\":\"" + flow + "\"," + RunningProducer.step(flow, 1).substring(1))
            .collect(joining(","));
    producer.post("/flows/advance", "{\"advances\":[" + others + "]}");
    producer.post("/progress?after=" + position, told("anew", true, "", false));
    assertThat(isAwaited()).isTrue();
    assertThat(ledgers("Z")).contains("\"accepted\":1");
    producer.restart();
    producer.post("/progress?after=anew", told("anew", false, "", false));
    assertThat(isAwaited()).isFalse();
    assertThat(ledgers("Z")).contains("\"accepted\":0");
  }

  @Test
  void aBlockIsShownUntilItsStepIsApplied() {
    producer.commit("A", 2);
    deliver("A-1 accepted", "A-2 accepted");
    tell(
        "",
        """
        {"flow_id":"A","seq":2,"progress":"blocked","event_id":"A-2",
         "reason":"a_word_of_a_newer_consumer","since":"%s"}\
        """
            .formatted(SINCE));
    assertThat(ledgers("A")).endsWith("\"applied\":1}");
    assertThat(processing("A"))
        .isEqualTo(
            """
            {"progress":"blocked","blocked":{"event_id":"A-2","seq":2,\
            "reason":"a_word_of_a_newer_consumer"},"since":"%s"}\
            """
                .formatted(SINCE));
    tell("{\"flow_id\":\"A\",\"seq\":2}", "");
    assertThat(processing("A")).isEqualTo("{\"progress\":\"idle\"}");
  }

  @Test
  void aFlowThatOnlyTheConsumerKnowsIsShownAsTheOverviewHasIt() {
    tell("{\"flow_id\":\"done\",\"seq\":3}", gap("G", 1) + "," + blocked("X", 1));
    for (var item : producer.get("/overview").json().path("items")) {
      var flow = item.path("flow_id").asText();
      var alone = producer.get("/flows/" + flow);
      assertThat(alone.header("ETag")).contains("\"0\"");
      var waited = producer.get("/flows/" + flow + "?wait=applied:1&timeout_ms=0");
      assertThat(waited.body()).isEqualTo(alone.body());
      assertThat(item).isEqualTo(((ObjectNode) alone.json()).set("explain", item.path("explain")));
    }
    assertThat(processing("G")).contains("\"progress\":\"gap\"");
    assertThat(processing("X")).contains("\"progress\":\"blocked\"");
    assertThat(ledgers("done")).isEqualTo("{\"committed\":0,\"accepted\":0,\"applied\":0}");
    assertThat(processing("done")).isEqualTo("{\"progress\":\"idle\"}");
    changes(position, "anew", true, "", "").is(200, "{\"position\":\"anew\"}");
    producer.get("/flows/X").isProblem(404, "not_found");
  }

  @ParameterizedTest
  @CsvSource({
    "1, 3, '', unknown",
    "1, 2, A-1 accepted, not_committed",
    "2, 2, A-1 accepted A-2 id_conflict, quarantined",
    "2, 2, A-1 accepted A-2 deferred, in_flight",
    "2, 2, A-1 accepted A-2 accepted, lost"
  })
  void aGapIsShownWithWhereItsStepIs(int steps, int waitingFor, String receipts, String cause) {
    producer.commit("A", steps);
    var claim = producer.claim();
    for (var receipt : receipts.split(" (?=A-)", 0)) {
      if (!receipt.isEmpty()) {
        producer.report(claim, receipt);
      }
    }
    tell("", gap("A", waitingFor));
    assertThat(processing("A"))
        .isEqualTo(
            """
            {"progress":"gap","waiting_for":%d,"cause":"%s","since":"%s"}\
            """
                .formatted(waitingFor, cause, SINCE));
  }

  @Test
  void whatTheConsumerHadAcceptedAndWaitsForIsSentAgainAtOnce() {
    producer.commit("A", 3);
    producer.commit("B", 1);
    deliver("A-1 accepted", "A-2 accepted", "A-3 accepted", "B-1 accepted");
    assertThat(claimed()).isEmpty();
    tell("", gap("A", 2));
    assertThat(ledgers("A")).isEqualTo("{\"committed\":3,\"accepted\":1,\"applied\":1}");
    assertThat(claimed()).containsExactly("A-2", "A-3");
    // On PostgreSQL, a recount of the backlog may cross with the requests and is then repeated.
    await()
        .untilAsserted(() ->
            assertThat(producer.get("/metrics").body())
                .contains("inorder_events_lost_total 2.0")
                .contains("inorder_outbox_backlog 2.0"));
  }

  @Test
  void aLostStepOfAFlowThatIsOnItsWayIsSentBehindIt() {
    producer.commit("A", 1);
    deliver("A-1 accepted");
    producer.post("/flows/A/advance", RunningProducer.step("A", 2));
    var claim = producer.claim();
    tell("", gap("A", 1));
    assertThat(claimed()).isEmpty();
    producer.report(claim, "A-2 accepted");
    assertThat(claimed()).containsExactly("A-1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                | /applied /stalls /next /from_start
          {"applied":[],"stalls":[],"next":"?","from_start":false} | /next
          {"applied":[{"flow_id":"A"}],"stalls":[],"next":"n","from_start":false} | /applied/0/seq
          {"applied":[],"stalls":[{"flow_id":"A","seq":1,"progress":"gap","since":"now"}],"next":"n","from_start":false} | /stalls/0/since
          {"applied":[],"stalls":[{"flow_id":"A","seq":1,"progress":7}],"next":"n","from_start":false} | /stalls/0/progress
          """)
  void changesThatAreNotUnderstoodAreRefusedWhole(String body, String pointers) {
    producer.post("/progress", body).isInvalidAt(pointers.split(" "));
    assertThat(producer.get("/progress").json().path("position").asText()).isEmpty();
  }

  @Test
  void whatANewerConsumerSaysInOtherWordsIsPassedOver() {
    producer.commit("A", 1);
    deliver("A-1 accepted");
    tell("{\"flow_id\":\"A\",\"seq\":1}", "{\"flow_id\":\"B\",\"seq\":1,\"progress\":\"asleep\"}");
    assertThat(ledgers("A")).endsWith("\"applied\":1}");
    assertThat(producer.rows()).doesNotContainKey("stall");
  }

  @Test
  void asMuchAsAConsumerTellsAtOnceIsUnderstood() {
    var flow = "x".repeat(124);
    var applied =
        IntStream.range(0, 500)
            .mapToObj(i -> "{\"flow_id\":\"%s%04d\",\"seq\":9007199254740991}".formatted(flow, i));
    var stalls =
        IntStream.range(500, 1_000)
            .mapToObj(i ->
                """
                {"flow_id":"%1$s%2$04d","seq":9007199254740991,"progress":"blocked",\
                "event_id":"%1$s%2$04d","reason":"invalid_transition",\
                "since":"2030-01-01T00:00:00.000Z"}\
                """
                    .formatted(flow, i));
    tell(applied.collect(joining(",")), stalls.collect(joining(",")));
    assertThat(producer.rows()).isEqualTo(Map.of("ahead", 1_000L, "stall", 500L));
  }

  @Test
  void timesAreDataOnlyAndTheOrderIsThatOfTheSteps() {
    producer.clock.pass(Duration.ofHours(10));
    producer.commit("A", 1);
    producer.clock.pass(Duration.ofHours(-1));
    producer.post("/flows/A/advance", RunningProducer.step("A", 2));
    assertThat(claimed()).containsExactly("A-1", "A-2");
    var times = producer.column("SELECT committed_at FROM outbox ORDER BY seq");
    assertThat(Long.parseLong(times.get(0))).isGreaterThan(Long.parseLong(times.get(1)));
  }

  private void deliver(String... receipts) {
    assertThat(producer.report(producer.claim(), receipts).status()).isEqualTo(200);
  }

  private List<String> claimed() {
    var events = producer.post("/outbox/claims", "{\"max\":1000,\"wait_ms\":0}").json();
    return events.path("events").findValuesAsText("event_id");
  }

  /** Tells changes from the present position on, and goes on to the next. */
  private void tell(String applied, String stalls) {
    var next = position + "n";
    changes(position, next, false, applied, stalls).is(200, "{\"position\":\"" + next + "\"}");
    position = next;
  }

  private Answer changes(
      String after, String next, boolean fromStart, String applied, String stalls) {
    return producer.post(
        "/progress?after=" + after,
        """
        {"applied":[%s],"stalls":[%s],"next":"%s","from_start":%s}\
        """
            .formatted(applied, stalls, next, fromStart));
  }

  private String explain(String flow) {
    return producer.get("/flows/" + flow + "/explain").body();
  }

  private static String applied(String flow, int seq, String history) {
    return "{\"flow_id\":\"%s\",\"seq\":%d,\"history\":\"%s\"}".formatted(flow, seq, history);
  }

  private boolean isAwaited() {
    return producer.get("/progress").json().path("awaited").asBoolean();
  }

  private static String told(String next, boolean fromStart, String applied, boolean hasMore) {
    return """
    {"applied":[%s],"stalls":[],"more":%s,"next":"%s","from_start":%s}\
    """
        .formatted(applied, hasMore, next, fromStart);
  }

  private static String gap(String flow, int seq) {
    return """
    {"flow_id":"%s","seq":%d,"progress":"gap","since":"%s"}\
    """
        .formatted(flow, seq, SINCE);
  }

  private static String blocked(String flow, int seq) {
    return """
    {"flow_id":"%s","seq":%d,"progress":"blocked","event_id":"E","reason":"unknown_kind","since":"%s"}\
    """
        .formatted(flow, seq, SINCE);
  }

  private String ledgers(String flow) {
    return flow(flow).path("ledgers").toString();
  }

  private String processing(String flow) {
    return flow(flow).path("processing").toString();
  }

  private JsonNode flow(String flow) {
    return producer.get("/flows/" + flow).json();
  }
}
