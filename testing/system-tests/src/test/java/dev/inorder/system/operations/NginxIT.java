package dev.inorder.system.operations;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.StackTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The services behind a real nginx. */
@Tag("proof")
@ExtendWith(Nginx.Installed.class)
class NginxIT extends StackTest {
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private static final Step A1 = Step.of("A", AMOUNT).getFirst();

  @Test
  void streamsAndConsoleActionsWork() throws Exception {
    stack.startAll();
    try (var producer = new Nginx(folder, producer(), "client_max_body_size 8m;");
        var relay = new Nginx(folder, stack.client(Service.RELAY), "")) {
      assertThat(consoleAdvance(relay, "http://elsewhere.example", "application/json"))
          .isEqualTo(403);
      assertThat(consoleAdvance(relay, "http://127.0.0.2", "text/plain")).isEqualTo(403);
      assertThat(consoleAdvance(relay, relay.url(), "application/json")).isEqualTo(201);
      assertThat(firstLine(producer, "/flows/A/events")).startsWith("event: ");
      assertThat(firstLine(relay, "/console/events")).isEqualTo("event: change");
      // Larger than the socket buffers between nginx and the producer.
      advanceByLines(producer.url(), 200, "\n" + " ".repeat(40_000) + "\n");
    }
  }

  @Test
  void proxyErrorsQuarantineNothingAndBodyLimitsStopNothing() throws Exception {
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER);
    advanceByLines(producer().url().toString(), 300, "\n");
    var limit = "client_max_body_size 8k;";
    var broken = Files.createFile(folder.resolve("broken"));
    try (var producer = new Nginx(folder, producer(), limit);
        var consumer =
            new Nginx(folder, consumer(), limit + "if (-f %s) { return 497; }".formatted(broken))) {
      stack.start(
          Service.RELAY,
          Map.of("RELAY_PRODUCER_URL", producer.url(), "RELAY_CONSUMER_URL", consumer.url()));
      var relay = stack.client(Service.RELAY);
      await()
          .untilAsserted(() ->
              assertThat(relay.get("/health/ready").body().toString())
                  .contains(
                      "from the consumer: 400 The plain HTTP request was sent to HTTPS port"));
      Files.delete(broken);
      for (int i = 0; i < 300; i++) {
        var flow = "/flows/F" + i;
        await()
            .pollDelay(Duration.ZERO)
            .until(() -> producer().get(flow).body().at("/ledgers/applied").asInt() == 1);
      }
      await().until(() -> producerTables().count("outbox WHERE accepted = 0") == 0);
      assertThat(producerTables().count("quarantine")).isZero();
      assertThat(log.toArray(String[]::new))
          .noneMatch(line -> line.contains("request to the producer failed"));
    }
  }

  private static void advanceByLines(String url, int flows, String separator) throws Exception {
    var lines =
        IntStream.range(0, flows)
            .mapToObj(i ->
                "{\"flow_id\":\"F" + i + "\"," + A1.advance().substring(1).replace("A1", "E" + i))
            .collect(joining(separator, "\uFEFF", separator));
    var request =
        request(url, "/flows/advance")
            .header("Content-Type", "application/x-ndjson")
            .POST(BodyPublishers.ofString(lines));
    assertThat(HTTP.send(request.build(), BodyHandlers.ofLines()).body())
        .hasSize(flows)
        .allMatch(line -> line.contains("committed"));
  }

  /** As a browser sends it over plain HTTP: without Sec-Fetch-Site. */
  private static int consoleAdvance(Nginx relay, String origin, String type) throws Exception {
    var request =
        request(relay.url(), "/console/api/producer" + A1.advancePath())
            .headers("Origin", origin, "Content-Type", type)
            .POST(BodyPublishers.ofString(A1.advance()));
    return HTTP.send(request.build(), BodyHandlers.discarding()).statusCode();
  }

  private static String firstLine(Nginx proxy, String path) throws Exception {
    var request = request(proxy.url(), path).header("Accept", "text/event-stream").build();
    try (var lines = HTTP.send(request, BodyHandlers.ofLines()).body()) {
      return lines.findFirst().orElseThrow();
    }
  }

  private static HttpRequest.Builder request(String url, String path) {
    return HttpRequest.newBuilder(URI.create(url).resolve(path)).timeout(Duration.ofSeconds(20));
  }
}
