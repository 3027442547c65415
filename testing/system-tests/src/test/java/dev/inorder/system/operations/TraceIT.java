package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import io.opentelemetry.proto.trace.v1.Span;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One step, followed by the trace of its caller through the three real programs. */
@Tag("proof")
class TraceIT extends StackTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
  private static final String CALLER = "00f067aa0ba902b7";

  private final Collector collector = new Collector();

  @Override
  public Surroundings surroundings() {
    return super.surroundings()
        .with(
            Map.of(
                "LOG_FORMAT", "json",
                "LOG_LEVEL", "DEBUG",
                "OTEL_EXPORTER_OTLP_ENDPOINT", collector.url(),
                "OTEL_BSP_SCHEDULE_DELAY", "10"));
  }

  @AfterEach
  void closeTheCollector() {
    collector.close();
  }

  @Test
  void oneTraceHasALineAndASpanOfEachLedger() throws Exception {
    stack.startAll();
    advanceAsPartOfATrace(Step.of("A", AMOUNT).getFirst());
    await().until(() -> collector.told().size() == 3 && linesOfTheTrace().size() == 4);

    assertThat(linesOfTheTrace())
        .containsExactlyInAnyOrder(
            "producer | committed A1, seq 1 of flow A",
            "relay | delivered event A1 of flow A: accepted",
            "consumer | accepted A1, seq 1 of flow A",
            "consumer | applied A1, seq 1 of flow A");
    assertThat(log).noneMatch(line -> line.contains("amount"));

    var advance = theAdvance();
    assertThat(hex(advance.getParentSpanId())).isEqualTo(CALLER);
    assertThat(collector.told())
        .extracting(told -> told.program() + " " + told.span().getName())
        .containsExactlyInAnyOrder(
            "producer-service advance", "relay-worker deliver", "consumer-service apply");
    assertThat(collector.told()).allMatch(told -> hex(told.span().getTraceId()).equals(TRACE));
    assertThat(collector.told())
        .filteredOn(told -> !told.span().equals(advance))
        .allMatch(told -> isLinked(told.span(), advance));
  }

  @Test
  void anAdvanceWithoutATraceBeginsOne() {
    stack.startAll();
    advance(Step.of("A", AMOUNT).getFirst());
    await().until(() -> collector.told().size() == 3);
    assertThat(theAdvance().getParentSpanId()).isEqualTo(ByteString.EMPTY);
    assertThat(collector.told())
        .extracting(told -> told.span().getTraceId())
        .containsOnly(theAdvance().getTraceId());
  }

  @Test
  void withoutACollectorNothingOfOpenTelemetryIsLoaded() throws Exception {
    var environment =
        Surroundings.closed(HOME, folder).with(Map.of("CONSUMER_PORT", "0")).environment();
    var options = List.of("-Xlog:class+load:file=classes.txt");
    var in = new Surroundings(HOME, folder, environment, options);
    try (var consumer = RunningService.start(Service.CONSUMER, in, log::add)) {
      assertThat(consumer.url()).hasScheme("http");
    }
    assertThat(Files.readString(folder.resolve("classes.txt")))
        .contains("dev.inorder.kit.tracing.Tracing")
        .doesNotContain("io.opentelemetry");
  }

  private void advanceAsPartOfATrace(Step step) throws Exception {
    var request =
        HttpRequest.newBuilder(stack.client(Service.PRODUCER).url().resolve(step.advancePath()))
            .header("Content-Type", "application/json")
            .header("traceparent", "00-" + TRACE + "-" + CALLER + "-01")
            .POST(BodyPublishers.ofString(step.advance()));
    try (var client = HttpClient.newHttpClient()) {
      var answer = client.send(request.build(), BodyHandlers.ofString());
      assertThat(answer.statusCode()).isEqualTo(201);
    }
  }

  private Span theAdvance() {
    return collector.told().stream()
        .map(Collector.Told::span)
        .filter(span -> span.getName().equals("advance"))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isLinked(Span span, Span to) {
    return span.getParentSpanId().equals(to.getSpanId())
        && span.getLinks(0).getSpanId().equals(to.getSpanId());
  }

  /** Who said what of event A1 of flow A by this trace. */
  private List<String> linesOfTheTrace() {
    return List.copyOf(log).stream()
        .filter(line -> line.contains(TRACE))
        .map(line -> line.split(" \\| ", 2))
        .filter(line -> isAboutA1(read(line[1])))
        .map(line -> line[0] + " | " + read(line[1]).path("message").asText())
        .toList();
  }

  private static boolean isAboutA1(JsonNode line) {
    return line.path("trace_id").asText().equals(TRACE)
        && line.path("event_id").asText().equals("A1")
        && line.path("flow_id").asText().equals("A");
  }

  private static JsonNode read(String line) {
    try {
      return MAPPER.readTree(line);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(line, e);
    }
  }

  private static String hex(ByteString id) {
    return HexFormat.of().formatHex(id.toByteArray());
  }
}
