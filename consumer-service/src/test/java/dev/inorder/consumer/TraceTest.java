package dev.inorder.consumer;

import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An event's trace context and commit time come beside it, and are kept so. */
@Tag("proof")
class TraceTest {
  private static final String PARENT = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
  private static final String OTHER = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-00";

  private final RunningConsumer consumer;

  TraceTest(@TempDir Path folder) {
    this.consumer = RunningConsumer.manual(folder);
  }

  @AfterEach
  void stop() {
    consumer.close();
  }

  @Test
  void theHeaderOfASingleEventIsKeptBesideIt() {
    assertThat(receive(PARENT)).isEqualTo(202);
    assertThat(receive(OTHER)).isEqualTo(200);
    assertThat(trace("A1")).isEqualTo(PARENT);
  }

  @Test
  void aBatchHasOneForEachEventInTheirOrder() {
    receiveBatch("[\"%s\",null,\"%s\"]".formatted(PARENT, OTHER));
    assertThat(trace("A1")).isEqualTo(PARENT);
    assertThat(trace("A2")).isEmpty();
    assertThat(trace("A3")).isEqualTo(OTHER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "7", "{}", "[]", "[7,{},\"x\",[],null]", "[\"00-0-0-00\"]"})
  void whateverElseStandsThereIsIgnored(String traceparents) {
    receiveBatch(traceparents);
    assertThat(trace("A1")).isEmpty();
  }

  @Test
  void aMalformedHeaderIsIgnored() {
    assertThat(receive("nonsense")).isEqualTo(202);
    assertThat(trace("A1")).isEmpty();
  }

  @Test
  void commitTimeOfTheFirstDeliveryIsKeptInMilliseconds() {
    consumer.post("/inbox?committed_at=2026-01-02T04:04:05.6789%2B01:00", step("A", 1).body());
    @SuppressWarnings("InlineFormatString")
    var batch =
        "{\"events\":[%s,%s,%s],\"committed_at\":[\"2027-01-01T00:00:00Z\",null,\"2028-01-01T00:00:00Z\"]}";
    consumer.post("/inbox/batch", batch.formatted(step("A", 1), step("A", 2), step("A", 3)));

    assertThat(consumer.get("/inbox").items("items", "committed_at"))
        .containsExactly("2026-01-02T03:04:05.678Z", "", "2028-01-01T00:00:00.000Z");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "null",
        "7",
        "{}",
        "[]",
        "[7]",
        "[[]]",
        "[\"today\"]",
        "[\"1969-12-31T23:59:59Z\"]",
        "[\"+999999999-01-01T00:00:00Z\"]"
      })
  void malformedCommitTimeIsIgnored(String times) {
    var batch = "{\"events\":[%s],\"committed_at\":%s}".formatted(step("A", 1), times);

    assertThat(consumer.post("/inbox/batch", batch).items("results", "result"))
        .containsExactly("accepted");
    assertThat(consumer.get("/inbox/A1").body().has("committed_at")).isFalse();
  }

  private int receive(String traceparent) {
    var request = consumer.json("/inbox").header("traceparent", traceparent);
    var event = BodyPublishers.ofString(step("A", 1).body());
    return consumer.send(request.POST(event).build()).statusCode();
  }

  private void receiveBatch(String traceparents) {
    var events = "%s,%s,%s".formatted(step("A", 1), step("A", 2), step("A", 3));
    var batch = "{\"events\":[%s],\"traceparents\":%s}".formatted(events, traceparents);
    assertThat(consumer.post("/inbox/batch", batch).items("results", "result"))
        .containsExactly("accepted", "accepted", "accepted");
  }

  private String trace(String event) {
    return consumer.get("/inbox/" + event).body().path("traceparent").asText();
  }
}
