package dev.inorder.producer.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.RunningProducer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whose move it is in a flow. */
@Tag("proof")
class ExplainTest {
  private final RunningProducer producer;

  ExplainTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void aCommittedStepIsARelaysMove() {
    producer.commit("A", 1);
    var since = Timestamp.of(producer.clock.instant());
    assertThat(producer.get("/flows/A/explain").body())
        .isEqualTo(
            """
            {"flow_id":"A","holder":"relay","seq":1,"since":"%s",\
            "why":"Seq 1 (A-1) is committed but not accepted yet.",\
            "moved_by":"A relay delivers it automatically and retries until it succeeds.",\
            "then":"The consumer applies this event and the later ones."}\
            """
                .formatted(since));
  }

  @Test
  void aConsumerThatFailsAndARelayThatIsSilentAreNamed() {
    producer.commit("A", 1);
    for (int i = 0; i < 2; i++) {
      var claim = producer.claim();
      producer.post(
          "/outbox/receipts",
          """
          {"claim":"%s","receipts":[{"event_id":"A-1","result":"returned"}],\
          "failure":"nobody answers"}\
          """
              .formatted(claim));
    }
    assertThat(why("A"))
        .contains("attempted 2 times", "Delivery to the consumer is failing: nobody answers");
    assertThat(explain("A").path("moved_by").asText()).startsWith("Fix the consumer.");
    producer.clock.pass(Duration.ofMinutes(1));
    assertThat(why("A")).contains("No relay has polled for events since");
    producer.report(producer.claim(), "A-1 accepted");
    producer.commit("B", 1);
    assertThat(why("B")).isEqualTo("Seq 1 (B-1) is committed but not accepted yet.");
  }

  @Test
  void aStepThatWasSentIsStillARelaysMoveAndNotAccepted() {
    producer.commit("A", 1);
    producer.report(producer.claim(), "A-1 sent");
    assertThat(holder("A")).isEqualTo("relay");
    assertThat(why("A"))
        .isEqualTo(
            "Seq 1 (A-1) is committed but not accepted yet."
                + " It is in flight on a durable transport.");
  }

  @Test
  void aRefusedEventIsAnOperatorsMove() {
    producer.commit("A", 2);
    producer.report(producer.claim(), "A-2 id_conflict");
    assertThat(holder("A")).isEqualTo("operator");
    assertThat(why("A"))
        .contains(
            "The consumer rejected A-2: id_conflict. It has a different event with this event_id or seq");
    assertThat(explain("A").path("moved_by").asText()).contains("./inorder evict A-2");
  }

  @Test
  void anAcceptedStepIsTheConsumersMoveAndABlockedOneAnOperators() {
    producer.commit("A", 1);
    producer.report(producer.claim(), "A-1 accepted");
    assertThat(holder("A")).isEqualTo("consumer");
    assertThat(explain("A").path("moved_by").asText())
        .contains("If the consumer has lost the event");
    tell(
        "",
        """
        {"flow_id":"A","seq":1,"progress":"blocked","event_id":"A-1",
         "reason":"unsupported_schema","since":"2030-01-01T00:00:00Z"}\
        """);
    assertThat(holder("A")).isEqualTo("operator");
    assertThat(explain("A").path("since").asText()).isEqualTo("2030-01-01T00:00:00.000Z");
    assertThat(explain("A").path("moved_by").asText()).contains("PUT /schemas/1 with");
  }

  @Test
  void whenAllIsAppliedItIsTheCallersMoveUntilTheFlowIsFinished() {
    producer.commit("A", 2);
    producer.report(producer.claim(), "A-1 accepted", "A-2 accepted");
    tell("{\"flow_id\":\"A\",\"seq\":2}", "");
    assertThat(holder("A")).isEqualTo("caller");
    assertThat(explain("A").path("moved_by").asText()).contains("expected_seq 2", "released");
    producer.post("/flows/A/advance", RunningProducer.step("A", 3));
    producer.report(producer.claim(), "A-3 accepted");
    tell("{\"flow_id\":\"A\",\"seq\":3}", "");
    assertThat(holder("A")).isEqualTo("nobody");
  }

  @Test
  void aFlowThatOnlyTheConsumerKnowsIsAnOperatorsMove() {
    tell(
        "",
        "{\"flow_id\":\"Z\",\"seq\":4,\"progress\":\"gap\",\"since\":\"2030-01-01T00:00:00Z\"}");
    assertThat(holder("Z")).isEqualTo("operator");
    assertThat(why("Z")).contains("applied this flow up to seq 3", "producer is at seq 0");
    tell(
        "",
        "{\"flow_id\":\"Y\",\"seq\":1,\"progress\":\"gap\",\"since\":\"2030-01-01T00:00:00Z\"}");
    assertThat(holder("Y")).isEqualTo("operator");
    assertThat(why("Y")).contains("events after seq 1", "did not come from this producer");
    assertThat(explain("Y").path("since").asText()).isEqualTo("2030-01-01T00:00:00.000Z");
    tell("{\"flow_id\":\"X\",\"seq\":3}", "");
    assertThat(holder("X")).isEqualTo("operator");
    assertThat(why("X")).contains("applied this flow up to seq 3", "producer is at seq 0");
    producer.get("/flows/unknown/explain").isProblem(404, "not_found");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2, 3})
  void aBlockedEventThatDidNotComeFromHereIsAnOperatorsMove(int steps) {
    if (steps > 0) {
      producer.commit("A", steps);
      var receipts = IntStream.rangeClosed(1, steps).mapToObj("A-%d accepted"::formatted);
      producer.report(producer.claim(), receipts.toArray(String[]::new));
    }
    tell(
        "",
        """
        {"flow_id":"A","seq":%d,"progress":"blocked","event_id":"X",
         "reason":"unknown_kind","since":"2030-01-01T00:00:00Z"}\
        """
            .formatted(steps + 1));
    assertThat(producer.get("/flows/A/explain").body())
        .isEqualTo(
            """
            {"flow_id":"A","holder":"operator","seq":%d,"action":"evict","event_id":"X",\
            "since":"2030-01-01T00:00:00.000Z",\
            "why":"The consumer has seq %1$d (X), which did not come from this producer, \
            and cannot apply it: unknown_kind.",\
            "moved_by":"Find out who sent it. To skip the event, void it; \
            to free its seq for this producer: ./inorder evict X --reason TEXT",\
            "then":"The consumer's event is kept as evidence, and the producer's event replaces it."}\
            """
                .formatted(steps + 1));
  }

  @Test
  void anEventThatIsNotUnderstoodMeetsNoOther() {
    producer.commit("A", 1);
    producer.report(producer.claim(), "A-1 invalid_event");
    assertThat(why("A"))
        .isEqualTo(
            "The consumer rejected A-1: invalid_event. The flow is quarantined, so none of its events are delivered.");
  }

  @Test
  void aRefusedStepIsSpokenOfWhateverTheConsumerHasFromElsewhere() {
    tell("{\"flow_id\":\"A\",\"seq\":2}", "");
    producer.commit("A", 1);
    producer.report(producer.claim(), "A-1 sequence_conflict");
    assertThat(explain("A").path("seq").asInt()).isEqualTo(1);
    assertThat(why("A")).contains("rejected A-1: sequence_conflict");
  }

  private String holder(String flow) {
    return explain(flow).path("holder").asText();
  }

  private String why(String flow) {
    return explain(flow).path("why").asText();
  }

  private JsonNode explain(String flow) {
    return producer.get("/flows/" + flow + "/explain").json();
  }

  private void tell(String applied, String stalls) {
    var position = producer.get("/progress").json().path("position").asText();
    var changes =
        """
        {"applied":[%s],"stalls":[%s],"next":"%sn","from_start":false}\
        """
            .formatted(applied, stalls, position);
    assertThat(producer.post("/progress?after=" + position, changes).status()).isEqualTo(200);
  }
}
