package dev.inorder.system.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replays recorded requests and compares the responses; see src/test/released/README.md. The next
 * request does not wait for a {@code concurrent} one. One with {@code repeat} is sent until it
 * matches.
 */
public final class RecordedSession {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern SENTENCE =
      Pattern.compile(".*/(title|detail|why|advice|moved_by|then)");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z");
  private static final Pattern METRIC = Pattern.compile("# TYPE (\\S+) (\\S+)");

  private RecordedSession() {}

  private record Exchange(JsonNode recorded, CompletableFuture<HttpResponse<String>> response) {}

  public static void replay(Path file, URI service) throws IOException {
    List<Exchange> exchanges = new ArrayList<>();
    try (var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (var line : Files.readAllLines(file)) {
        var recorded = JSON.readTree(line);
        // A counter of background work, such as webhook requests, appears when it first counts.
        boolean isMetrics = recorded.path("path").asText().equals("/metrics");
        if (isMetrics || recorded.path("repeat").asBoolean()) {
          await()
              .untilAsserted(() ->
                  assertThat(
                          differences(
                              "",
                              recorded.path("response"),
                              json(http.send(request(recorded, service), BodyHandlers.ofString()))))
                      .isEmpty());
        }
        var response = http.sendAsync(request(recorded, service), BodyHandlers.ofString());
        exchanges.add(new Exchange(recorded, response));
        if (!recorded.path("concurrent").asBoolean()) {
          response.join();
        }
      }
    }
    List<String> differences = new ArrayList<>();
    int line = 0;
    for (var exchange : exchanges) {
      var where = "line %d, %s: ".formatted(++line, exchange.recorded.path("path").asText());
      differences(where, exchange.recorded.path("response"), json(exchange.response.join()))
          .forEach(differences::add);
    }
    assertThat(differences).as(file.toString()).isEmpty();
  }

  /** The differences that could break a client, each with its JSON pointer. */
  public static Stream<String> differences(String pointer, JsonNode recorded, JsonNode actual) {
    if (recorded.isObject() && actual.isObject()) {
      return recorded
          .propertyStream()
          .flatMap(member ->
              differences(
                  pointer + "/" + member.getKey(),
                  member.getValue(),
                  actual.path(member.getKey())));
    }
    if (recorded.isArray() && actual.isArray() && recorded.size() == actual.size()) {
      return IntStream.range(0, recorded.size())
          .boxed()
          .flatMap(i -> differences(pointer + "/" + i, recorded.get(i), actual.get(i)));
    }
    boolean matches =
        switch (SENTENCE.matcher(pointer).matches() ? "<text>" : recorded.asText()) {
          case "<text>" -> actual.isTextual();
          case "<time>" -> TIME.matcher(actual.asText()).matches();
          case "<number>" -> actual.isIntegralNumber();
          case "<seconds>" -> actual.isNumber();
          default -> recorded.equals(actual);
        };
    return matches
        ? Stream.empty()
        : Stream.of(
            "%s was %s, is %s"
                .formatted(pointer, recorded, actual.isMissingNode() ? "missing" : actual));
  }

  private static HttpRequest request(JsonNode recorded, URI service) {
    boolean hasBody = recorded.has("body");
    var request = HttpRequest.newBuilder(service.resolve(recorded.path("path").asText()));
    if (recorded.has("token")) {
      request.header("Authorization", "Bearer " + recorded.path("token").asText());
    }
    return request
        .timeout(Duration.ofSeconds(30))
        .header(
            hasBody ? "Content-Type" : "Accept",
            recorded.path("type").asText(hasBody ? "application/json" : "*/*"))
        .method(
            recorded.path("method").asText(),
            BodyPublishers.ofString(recorded.path("body").asText()))
        .build();
  }

  private static JsonNode json(HttpResponse<String> response) throws IOException {
    var json = JSON.createObjectNode().put("status", response.statusCode());
    var headers = json.putObject("headers");
    response
        .headers()
        .map()
        .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
    return json.set("body", body(headers.path("content-type").asText(), response.body()));
  }

  private static JsonNode body(String type, String text) throws IOException {
    if (type.contains("json")) {
      return JSON.readTree(
          type.contains("ndjson") ? "[" + text.strip().replace('\n', ',') + "]" : text);
    }
    var metrics = JSON.createObjectNode();
    METRIC.matcher(text).results().forEach(metric -> metrics.put(metric.group(1), metric.group(2)));
    return metrics;
  }
}
