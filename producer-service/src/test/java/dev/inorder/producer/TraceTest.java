package dev.inorder.producer;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The header {@code traceparent} of an advance: kept beside its event, and given to relays. */
@Tag("proof")
class TraceTest {
  private static final String PARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
  private static final String OTHER = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00";

  private final RunningProducer producer;

  TraceTest(@TempDir Path folder) {
    this.producer = RunningProducer.in(folder);
  }

  @AfterEach
  void stop() {
    producer.close();
  }

  @Test
  void itIsGivenWithTheClaimAndIsNoPartOfTheEvent() {
    assertThat(advance("A", 1, PARENT)).isEqualTo(201);
    producer.commit("B", 1);
    var events = claimed();
    assertThat(events.get(0).path("traceparent").asText()).isEqualTo(PARENT);
    assertThat(events.get(0).path("body").asText()).doesNotContain("trace");
    assertThat(events.get(1).has("traceparent")).isFalse();
    assertThat(producer.get("/outbox/A-1").json().path("traceparent").asText()).isEqualTo(PARENT);
  }

  @Test
  void theTraceOfARetryChangesNothing() {
    assertThat(advance("A", 1, PARENT)).isEqualTo(201);
    assertThat(advance("A", 1, OTHER)).isEqualTo(200);
    producer.commit("B", 1);
    assertThat(advance("B", 1, OTHER)).isEqualTo(200);
    assertThat(traces()).containsExactly(PARENT, null);
  }

  @Test
  void anEventThatIsSentAgainKeepsIt() {
    advance("A", 1, PARENT);
    producer.report(producer.claim(), "A-1 id_conflict");
    var again = "{\"actor\":\"anna\",\"reason\":\"the consumer is repaired\"}";
    var redelivery = producer.posting("/outbox/A-1/redeliver", again);
    var claim = "{\"max\":1,\"wait_ms\":5000}";
    var events = producer.post("/outbox/claims", claim).json().path("events");
    if (events.isEmpty()) {
      events = producer.post("/outbox/claims", claim).json().path("events");
    }
    assertThat(events.path(0).path("traceparent").asText()).isEqualTo(PARENT);
    redelivery.join();
  }

  @Test
  void ofManyStepsAtOnceEachHasIt() {
    var steps = "{\"advances\":[" + named("A", 1) + "," + named("A", 2) + "]}";
    assertThat(post("/flows/advance", "application/json", steps, PARENT)).isEqualTo(200);
    var lines = named("B", 1) + "\n" + named("B", 2);
    assertThat(post("/flows/advance", "application/x-ndjson", lines, OTHER)).isEqualTo(200);
    assertThat(traces()).containsExactly(PARENT, PARENT, OTHER, OTHER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "nonsense", "00-0-0-00", PARENT + "-more", PARENT + "," + OTHER})
  void aMalformedOneIsIgnored(String header) {
    assertThat(advance("A", 1, header)).isEqualTo(201);
    assertThat(traces()).containsExactly((String) null);
  }

  @Test
  void twoOfThemAreNone() {
    var request = producer.request("/flows/A/advance").header("Content-Type", "application/json");
    request.header("traceparent", PARENT).header("traceparent", OTHER);
    var step = BodyPublishers.ofString(RunningProducer.step("A", 1));
    assertThat(producer.send(request.POST(step)).status()).isEqualTo(201);
    assertThat(traces()).containsExactly((String) null);
  }

  private int advance(String flow, int seq, String traceparent) {
    var path = "/flows/" + flow + "/advance";
    return post(path, "application/json", RunningProducer.step(flow, seq), traceparent);
  }

  private int post(String path, String type, String body, String traceparent) {
    var request = producer.request(path).header("Content-Type", type);
    request.header("traceparent", traceparent);
    return producer.send(request.POST(BodyPublishers.ofString(body))).status();
  }

  private static String named(String flow, int seq) {
    return "{\"flow_id\":\"" + flow + "\"," + RunningProducer.step(flow, seq).substring(1);
  }

  private JsonNode claimed() {
    return producer.post("/outbox/claims", "{\"max\":9,\"wait_ms\":0}").json().path("events");
  }

  private List<String> traces() {
    return producer.column("SELECT traceparent FROM outbox ORDER BY position");
  }
}
