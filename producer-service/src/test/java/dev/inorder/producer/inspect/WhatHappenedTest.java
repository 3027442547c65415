package dev.inorder.producer.inspect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.RunningProducer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** GET /timeline and GET /acts. */
class WhatHappenedTest {
  private static final String ANNA = "{\"actor\":\"anna\",\"reason\":\"it is repaired\"}";

  private final RunningProducer producer;

  WhatHappenedTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void everythingThatBecomesOfAStepIsInTheTimeline() {
    producer.commit("A", 3);
    producer.commit("B", 1);
    producer.report(producer.claim(), "A-1 accepted", "A-2 duplicate", "B-1 id_conflict");
    producer.report("", "A-1 duplicate", "A-3 accepted");
    tell(
        "{\"flow_id\":\"A\",\"seq\":1}",
        """
        {"flow_id":"A","seq":2,"progress":"blocked","event_id":"A-2","reason":"unknown_kind",
         "since":"2030-01-01T00:00:00Z"},
        {"flow_id":"Z","seq":4,"progress":"gap","since":"2030-01-01T00:00:00Z"}\
        """);
    tell(
        "",
        "{\"flow_id\":\"A\",\"seq\":2,\"progress\":\"gap\",\"since\":\"2030-01-01T00:00:00Z\"}");
    var redelivered = producer.posting("/outbox/B-1/redeliver", ANNA);
    await().until(() -> told().getLast().startsWith("redelivered"));
    assertThat(told())
        .containsExactlyInAnyOrder(
            "committed A 1 A-1",
            "committed A 2 A-2",
            "committed A 3 A-3",
            "committed B 1 B-1",
            "accepted A 1 A-1",
            "accepted A 2 A-2",
            "quarantined B 1 B-1 id_conflict",
            "accepted A 3 A-3",
            "applied A 1",
            "blocked A 2 A-2 unknown_kind",
            "gap Z 4",
            "lost A 2",
            "redelivered B 1 B-1 it is repaired");
    producer.report(producer.claim(), "B-1 accepted");
    assertThat(redelivered.join().status()).isEqualTo(200);
  }

  @Test
  void whoHadWhatSentAgainIsListedTheNewestFirst() {
    producer.commit("A", 1);
    producer.commit("B", 1);
    for (var event : List.of("A-1", "B-1", "A-1")) {
      producer.report(producer.claim(), event + " id_conflict");
      var redelivered = producer.posting("/outbox/" + event + "/redeliver", ANNA);
      await().until(() -> told().getLast().startsWith("redelivered"));
      producer.report(producer.claim(), event + " id_conflict");
      redelivered.join();
    }
    var now = Timestamp.of(producer.clock.instant());
    assertThat(producer.get("/acts?limit=1").json().path("items").path(0).toString())
        .isEqualTo(
            """
            {"at":"%s","act":"redeliver","flow_id":"A","event_id":"A-1",\
            "actor":"anna","reason":"it is repaired"}\
            """
                .formatted(now));
    var cursor = producer.get("/acts?limit=1").json().path("next_cursor").asText();
    assertThat(acts("?cursor=" + cursor)).containsExactly("B-1", "A-1");
    assertThat(acts("?flow_id=A")).containsExactly("A-1", "A-1");
    assertThat(acts("?flow_id=C")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "/timeline?limit=0, /limit",
    "/timeline?limit=501, /limit",
    "/timeline?wait_ms=30001, /wait_ms",
    "/acts?flow_id=.., /flow_id",
    "/acts?cursor=b3V0Ym94IDE, /cursor"
  })
  void whatCannotBeAskedForIsRefused(String path, String pointer) {
    producer.get(path).isInvalidAt(pointer);
  }

  private List<String> told() {
    List<String> told = new ArrayList<>();
    for (var item : producer.get("/timeline").json().path("items")) {
      assertThat(item.path("at").asText()).isEqualTo(Timestamp.of(producer.clock.instant()));
      List<String> words = new ArrayList<>();
      for (var name : List.of("word", "flow_id", "seq", "event_id", "reason")) {
        if (item.has(name)) {
          words.add(item.path(name).asText());
        }
      }
      told.add(String.join(" ", words));
    }
    return told;
  }

  private List<String> acts(String query) {
    JsonNode acts = producer.get("/acts" + query).json();
    return acts.path("items").findValuesAsText("event_id");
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
