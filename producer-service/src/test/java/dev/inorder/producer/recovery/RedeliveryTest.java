package dev.inorder.producer.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.service.Version;
import dev.inorder.producer.RunningProducer;
import dev.inorder.producer.RunningProducer.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events that were refused for good, and what an operator can do. */
@Timeout(30)
class RedeliveryTest {
  private static final String BY = "{\"actor\":\"anna\",\"reason\":\"the consumer is repaired\"}";

  private final RunningProducer producer;

  RedeliveryTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void whatIsQuarantinedIsListedAndSaidWhereReadinessIs() {
    producer.commit("A", 2);
    producer.commit("B", 1);
    assertThat(producer.get("/health/ready").body())
        .isEqualTo("{\"status\":\"ready\",\"version\":\"%s\"}".formatted(Version.CURRENT));
    producer.report(producer.claim(), "A-1 id_conflict", "A-2 accepted", "B-1 deferred");
    assertThat(quarantined("")).containsExactly("A-1");
    assertThat(quarantined("&flow_id=A")).containsExactly("A-1");
    assertThat(quarantined("&flow_id=B")).isEmpty();
    assertThat(producer.get("/health/ready").body())
        .isEqualTo(
            "{\"status\":\"ready\",\"version\":\"%s\",\"quarantined_flows\":1}"
                .formatted(Version.CURRENT));
    await()
        .untilAsserted(() ->
            assertThat(producer.get("/metrics").body())
                .contains("inorder_flows_quarantined{reason=\"id_conflict\"} 1.0")
                .contains("inorder_flows_quarantined{reason=\"invalid_event\"} 0.0"));
  }

  @Test
  void aRefusedEventIsSentAgainWhenAskedForAndItsFlowGoesOn() {
    producer.commit("A", 2);
    producer.report(producer.claim(), "A-1 id_conflict");
    var asked = redelivering("A-1");
    answerNextClaim("A-1 accepted", "A-2 accepted");
    assertThat(asked.join().status()).isEqualTo(200);
    assertThat(asked.join().json().path("accepted").asBoolean()).isTrue();
    assertThat(quarantined("")).isEmpty();
    assertThat(producer.column("SELECT event_id || ' ' || actor || ' ' || reason FROM redelivery"))
        .containsExactly("A-1 anna the consumer is repaired");
  }

  @Test
  void whoHasABrokenEventSentAgainIsToldSoEachTime() {
    producer.commit("A", 1);
    producer.report(producer.claim(), "A-1 id_conflict");
    for (int refusals = 2; refusals <= 3; refusals++) {
      var asked = redelivering("A-1");
      answerNextClaim("A-1 id_conflict");
      var delivery = asked.join().json().path("delivery");
      assertThat(asked.join().status()).isEqualTo(200);
      assertThat(delivery.path("state").asText()).isEqualTo("quarantined");
      assertThat(delivery.path("reason").asText()).isEqualTo("id_conflict");
      assertThat(delivery.path("refusals").asInt()).isEqualTo(refusals);
    }
    assertThat(producer.rows()).containsEntry("redelivery", 2L).containsEntry("audit", 2L);
  }

  @Test
  void anAcceptedEventMayBeSentAgainAsWell() {
    producer.commit("A", 2);
    producer.report(producer.claim(), "A-1 accepted", "A-2 accepted");
    var asked = redelivering("A-1");
    answerNextClaim("A-1 duplicate");
    assertThat(asked.join().status()).isEqualTo(200);
    await()
        .untilAsserted(() ->
            assertThat(producer.get("/metrics").body()).contains("inorder_outbox_backlog 0.0"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                          | /actor /reason
          {"actor":"a"}               | /reason
          {"actor":" ","reason":"r"}  | /actor
          {"actor":"a","reason":7}    | /reason
          """)
  void whoAsksMustSayWhoTheyAreAndWhy(String body, String pointers) {
    producer.commit("A", 1);
    producer.post("/outbox/A-1/redeliver", body).isInvalidAt(pointers.split(" "));
    producer.post("/outbox/unknown/redeliver", BY).isProblem(404, "not_found");
    assertThat(producer.rows()).doesNotContainKey("redelivery");
  }

  @Test
  void aFullBacklogRefusesNewStepsAndStillKnowsOldOnes(@TempDir Path other) {
    try (var small = RunningProducer.in(other, Map.of("PRODUCER_BACKLOG_LIMIT", "2"))) {
      small.commit("A", 2);
      var third = RunningProducer.step("A", 3);
      var refused = small.post("/flows/A/advance", third).isProblem(429, "backlog_full");
      assertThat(refused.header("Retry-After")).contains("1");
      assertThat(small.post("/flows/A/advance", RunningProducer.step("A", 1)).status())
          .isEqualTo(200);
      small.restart();
      small.post("/flows/A/advance", third).isProblem(429, "backlog_full");
      assertThat(small.rows()).isEqualTo(Map.of("flow", 1L, "outbox", 2L));
      small.report(small.claim(), "A-1 accepted");
      assertThat(small.post("/flows/A/advance", third).status()).isEqualTo(201);
      small.post("/flows/B/advance", RunningProducer.step("B", 1)).isProblem(429, "backlog_full");
    }
  }

  @Test
  void whatIsNotCommittedTakesNoRoomInTheBacklog(@TempDir Path other) {
    try (var small = RunningProducer.in(other, Map.of("PRODUCER_BACKLOG_LIMIT", "1"))) {
      for (int i = 0; i < 3; i++) {
        small.post("/flows/A/advance", RunningProducer.step("A", 2)).isProblem(412, "stale");
      }
      small.commit("A", 1);
    }
  }

  private CompletableFuture<Answer> redelivering(String event) {
    return producer.posting("/outbox/" + event + "/redeliver", BY);
  }

  private void answerNextClaim(String... receipts) {
    var events = List.<String>of();
    while (events.isEmpty()) {
      var claim = producer.post("/outbox/claims", "{\"max\":10,\"wait_ms\":30000}").json();
      events = claim.path("events").findValuesAsText("event_id");
      if (!events.isEmpty()) {
        producer.report(claim.path("claim").asText(), receipts);
      }
    }
  }

  private List<String> quarantined(String filter) {
    var items = producer.get("/outbox?delivery=quarantined" + filter).json().path("items");
    return items.findValuesAsText("event_id");
  }
}
