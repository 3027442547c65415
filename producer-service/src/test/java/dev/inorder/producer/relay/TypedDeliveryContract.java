package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.RunningProducer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The producer's side of delivering typed events, with the test in the role of the relay. */
abstract class TypedDeliveryContract {

  final Path folder;
  final Map<String, String> settings = new HashMap<>();
  private final RunningProducer producer;

  TypedDeliveryContract(Engine engine, Path folder) throws IOException {
    var types = Files.createDirectory(folder.resolve("flows"));
    Files.writeString(types.resolve("audit.yaml"), "type: audit");
    settings.put("PRODUCER_FLOWS", types.toString());
    settings.put("PRODUCER_LEASE_MS", "600000");
    if (engine == Engine.POSTGRES) {
      settings.put("PRODUCER_DB", PostgresServer.newPlace());
    }
    this.folder = folder;
    this.producer = RunningProducer.in(folder, settings);
  }

  @AfterEach
  void close() {
    producer.close();
  }

  @Test
  void typedEventsAreSentBeforeAnyProgressIsKnown() {
    append("t1", "");
    producer.commit("A", 1);
    append("t2", "");
    assertThat(claimed(producer)).containsExactlyInAnyOrder("t1", "A-1", "t2");
  }

  @Test
  void divergenceIsDetectedBehindTheHead() {
    List.of("t1", "t2", "t3").forEach(event -> append(event, ""));
    var applied = "{\"flow_id\":\"T\",\"seq\":%d,\"history\":\"%s\"}";
    // The history of one event is its digest.
    var history = producer.get("/outbox/t1").json().path("digest").asText();
    progress(applied.formatted(1, history));
    assertThat(why("T")).doesNotContain("Diverged");
    progress(applied.formatted(2, history));
    assertThat(why("T")).startsWith("Diverged at seq 2");
  }

  @Test
  void reusingTheIdOfALargeEventIsARetryOnlyWithTheSameBody() {
    for (int seq = 1; seq < 10; seq++) {
      append("t" + seq, "");
    }
    var text = "é".repeat(100_000);
    assertThat(append("large", text)).isEqualTo(201);
    assertThat(append("large", text)).isEqualTo(200);
    assertThat(append("large", "è".repeat(100_000))).isEqualTo(409);
    assertThat(append("large", "")).isEqualTo(409);
  }

  @Test
  void claimHasTheCommitTimesOfSmallAndLargeEvents() {
    append("small", "");
    append("large", "x".repeat(5_000));

    var claim = producer.post("/outbox/claims", "{\"max\":10,\"wait_ms\":5000}").json();

    assertThat(claim.findValuesAsText("committed_at"))
        .hasSize(2)
        .isEqualTo(producer.get("/outbox").json().findValuesAsText("committed_at"));
  }

  int append(String event, String text) {
    return producer
        .post(
            "/flows/T/advance",
            "{\"event_id\":\"%s\",\"kind\":\"audit.noted\",\"payload\":{\"text\":\"%s\"}}"
                .formatted(event, text))
        .status();
  }

  private void progress(String applied) {
    var response =
        producer.post(
            "/progress",
            "{\"applied\":[%s],\"stalls\":[],\"next\":\"\",\"from_start\":false}"
                .formatted(applied));
    assertThat(response.status()).isEqualTo(200);
  }

  private String why(String flow) {
    return producer.get("/flows/" + flow + "/explain").json().path("why").asText();
  }

  static List<String> claimed(RunningProducer from) {
    return from.post("/outbox/claims", "{\"max\":10,\"wait_ms\":0}")
        .json()
        .findValuesAsText("event_id");
  }
}
