package dev.inorder.producer.append;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.RunningProducer.Answer;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** POST /flows/advance: many steps, each answered as if it had been asked for alone. */
@Timeout(60)
@Tag("proof")
class AdvanceManyTest {
  private final RunningProducer producer;

  AdvanceManyTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void theStepsOfAFlowAreDoneInTheOrderOfTheBatch() {
    var answer = advance(wish("A", 1), wish("B", 1), wish("A", 2), wish("A", 3));
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.json().path("results").get(2))
        .hasToString(
            """
            {"result":"committed","event":{"event_id":"A-2","flow_id":"A","kind":"confirmed",\
            "payload":{"amount":3},"schema":1,"seq":2},\
            "flow":{"flow_id":"A","seq":2,"state":"confirmed","amount":3},"status":201}\
            """);
    assertThat(statuses(answer)).containsExactly(201, 201, 201, 201);
    assertThat(producer.column("SELECT event_id FROM outbox ORDER BY position"))
        .containsExactly("A-1", "B-1", "A-2", "A-3");
  }

  @Test
  void eachHasTheAnswerThatItWouldHaveAlone() {
    producer.commit("A", 2);
    producer.commit("B", 1);
    var wishes =
        List.of(
            wish("A", 1),
            wish("B", 1).replace("B-1", "A-1"),
            wish("B", 1).replace("B-1", "new"),
            wish("B", 3).replace(":2", ":1"));
    var results = advance(wishes.toArray(String[]::new)).json().path("results");
    assertThat(results).hasSize(wishes.size());
    for (int i = 0; i < wishes.size(); i++) {
      var alone = alone(wishes.get(i));
      var expected = alone.json().<ObjectNode>deepCopy().put("status", alone.status());
      assertThat(results.get(i)).isEqualTo(expected);
    }
    assertThat(results.findValuesAsText("code"))
        .containsExactly("conflict", "stale", "invalid_transition");
  }

  @Test
  void oneThatIsNoAdvanceTouchesNoOther() {
    var answer =
        advance(wish("A", 1), "7", "{\"flow_id\":\"-\"}", wish("A", 2).replace("}}", "},\"x\":1}"));
    assertThat(statuses(answer)).containsExactly(201, 400, 400, 400);
    var results = answer.json().path("results");
    assertThat(results.get(1).path("code").asText()).isEqualTo("invalid_request");
    assertThat(results.get(1).findValuesAsText("pointer")).containsExactly("");
    assertThat(results.get(2).findValuesAsText("pointer"))
        .containsExactly("/flow_id", "/event_id", "/expected_seq", "/kind", "/payload");
    assertThat(results.get(3).findValuesAsText("pointer")).containsExactly("/x");
    assertThat(producer.rows()).isEqualTo(Map.of("flow", 1L, "outbox", 1L));
  }

  @Test
  void aBatchThatIsSentAgainIsExistingThroughout() {
    var wishes = new String[] {wish("A", 1), wish("A", 2), wish("B", 1)};
    assertThat(statuses(advance(wishes))).containsExactly(201, 201, 201);
    var rows = producer.rows();
    var again = advance(wishes);
    assertThat(statuses(again)).containsExactly(200, 200, 200);
    assertThat(again.json().findValuesAsText("result")).containsOnly("existing");
    assertThat(producer.rows()).isEqualTo(rows);
  }

  @Test
  void noMoreAreCommittedThanMayWait(@TempDir Path other) {
    try (var small = RunningProducer.in(other, Map.of("PRODUCER_BACKLOG_LIMIT", "3"))) {
      small.commit("A", 1);
      var batch = batch(wish("A", 1), wish("A", 2), wish("D", 2), wish("B", 1), wish("C", 1));
      assertThat(statuses(small.post("/flows/advance", batch)))
          .containsExactly(200, 201, 412, 201, 429);
      assertThat(small.rows()).isEqualTo(Map.of("flow", 2L, "outbox", 3L));
      small.report(small.claim(), "A-1 accepted");
      assertThat(statuses(small.post("/flows/advance", batch)))
          .containsExactly(200, 200, 412, 200, 201);
    }
  }

  @Test
  void theLargestBatchIsTakenAndOneMoreIsNot() {
    var largest = Collections.nCopies(1_000, wish("A", 1)).toArray(String[]::new);
    assertThat(statuses(advance(largest))).hasSize(1_000).startsWith(201, 200);
    var tooMany = IntStream.range(0, 1_001).mapToObj(i -> wish("f" + i, 1));
    advance(tooMany.toArray(String[]::new)).isInvalidAt("/advances");
    assertThat(producer.rows()).isEqualTo(Map.of("flow", 1L, "outbox", 1L));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{\"advances\":[]}|/advances",
        "{\"advances\":{}}|/advances",
        "{}|/advances",
        "{\"advances\":[1],\"more\":1}|/more",
        "[]|''",
        "{\"advances\":[1]|''"
      })
  void whatIsNoBatchIsRefusedWhole(String body, String pointer) {
    producer.post("/flows/advance", body).isInvalidAt(pointer);
  }

  @Test
  void aBatchDoesNotWaitForALedger() {
    producer.post("/flows/advance?wait=accepted", batch(wish("A", 1))).isInvalidAt("/wait");
  }

  @Test
  void whereTheStorageFailsNothingIsClaimedForAny() throws SQLException {
    producer.commit("A", 1);
    try (var other = DriverManager.getConnection("jdbc:sqlite:" + producer.database());
        var statement = other.createStatement()) {
      statement.execute("BEGIN IMMEDIATE");
      advance(wish("A", 1), wish("A", 2)).isProblem(503, "storage_unavailable");
    }
    assertThat(statuses(advance(wish("A", 1), wish("A", 2)))).containsExactly(200, 201);
  }

  @Test
  void aBatchIsCountedAndEndsTheWaitsOfItsFlows() {
    var request = producer.request("/flows/A?wait=committed:2&timeout_ms=30000");
    var waiting = producer.sending(request.timeout(Duration.ofSeconds(20)).GET());
    advance(wish("A", 1), wish("A", 2), wish("A", 2));
    assertThat(waiting.join().json().path("seq").asInt()).isEqualTo(2);
    assertThat(producer.get("/metrics").body())
        .contains("inorder_advances_total{outcome=\"committed\"} 2.0")
        .contains("inorder_advances_total{outcome=\"existing\"} 1.0");
  }

  private Answer advance(String... wishes) {
    return producer.post("/flows/advance", batch(wishes));
  }

  /** What a wish is answered that names its flow, when it is asked for by itself. */
  private Answer alone(String wish) {
    var flow = wish.substring("{\"flow_id\":\"".length(), wish.indexOf("\","));
    return producer.post(
        "/flows/" + flow + "/advance", "{" + wish.substring(wish.indexOf(',') + 1));
  }

  private static String batch(String... wishes) {
    return "{\"advances\":[" + String.join(",", wishes) + "]}";
  }

  /** The step of a flow that leads to {@code seq}. */
  private static String wish(String flow, int seq) {
    return "{\"flow_id\":\"" + flow + "\"," + RunningProducer.step(flow, seq).substring(1);
  }

  private static List<Integer> statuses(Answer answer) {
    return answer.json().findValuesAsText("status").stream().map(Integer::valueOf).toList();
  }
}
