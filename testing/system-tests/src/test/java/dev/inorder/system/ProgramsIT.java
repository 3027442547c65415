package dev.inorder.system;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.service.Version;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.launcher.stack.RunningService;
import dev.inorder.launcher.stack.Surroundings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each program by itself: how it starts, how it ends, and what it says where it cannot. */
@Tag("proof")
class ProgramsIT extends StackTest {
  private static final int LARGEST_BATCH = 16 * 1024 * 1024;

  @ParameterizedTest
  @EnumSource(Service.class)
  void eachAnswersHealthAndMetricsAndStopsCleanly(Service service) {
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER);
    if (service == Service.RELAY) {
      stack.start(Service.RELAY);
    }
    var client = stack.client(service);
    assertThat(client.get("/health/live").status()).isEqualTo(200);
    await().until(() -> client.get("/health/ready").status() == 200);
    assertThat(client.get("/metrics").body().asText()).contains("# TYPE inorder_");
    assertThat(stack.process(service).stop()).isZero();
  }

  @Test
  void everyServiceListsItsRoutesAndCorrectsNearMisses() {
    stack.startAll();
    assertIndex(
        Service.PRODUCER, "POST /flows/{flow_id}/advance", "served by the relay at /console/");
    assertIndex(Service.CONSUMER, "POST /inbox", "served by the relay at /console/");
    assertIndex(Service.RELAY, "GET /health/ready", "/console/");
    assertSuggests(Service.PRODUCER, "/flow/A", "/flows/A");
    assertSuggests(Service.CONSUMER, "/inbox/", "/inbox");
    assertSuggests(Service.RELAY, "/health", "/health/live or /health/ready");
  }

  private void assertIndex(Service service, String route, String console) {
    var index = stack.client(service).get("/").body();
    assertThat(index.path("service").asText()).endsWith(service.word());
    assertThat(index.path("docs").asText()).isEqualTo("/docs");
    assertThat(index.path("console").asText()).isEqualTo(console);
    assertThat(index.path("routes").path(route).asText()).isNotBlank();
  }

  private void assertSuggests(Service service, String typed, String meant) {
    var response = stack.client(service).get(typed);
    assertThat(response.status()).isEqualTo(404);
    assertThat(response.body().path("detail").asText()).endsWith("did you mean " + meant + "?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PRODUCER | PRODUCER_PORT      | 99999      | an integer from 0 to 65535
          PRODUCER | PRODUCER_PORT      | http       | an integer from 0 to 65535
          PRODUCER | PRODUCER_HOST      | a b        | a host name or an address
          PRODUCER | PRODUCER_DB        | a?mode=ro  | a file path
          CONSUMER | CONSUMER_PORT      | -1         | an integer from 0 to 65535
          CONSUMER | CONSUMER_HOST      | /          | a host name or an address
          CONSUMER | CONSUMER_DB        | :memory:   | a file path
          CONSUMER | CONSUMER_APPLY     | sometimes  | one of auto, manual
          CONSUMER | CONSUMER_SCHEMAS   | 1,3        | a comma-separated list of numbers from [1, 2]
          CONSUMER | LOG_FORMAT         | xml        | one of text, json
          RELAY    | LOG_LEVEL          | loud       | one of trace, debug, info, warn, error, off
          RELAY    | RELAY_PORT         | 1e3        | an integer from 0 to 65535
          RELAY    | RELAY_PRODUCER_URL | 127.0.0.1  | an http or https URL
          RELAY    | RELAY_CONSUMER_URL | ftp://host | an http or https URL
          """)
  void aWrongSettingIsNamedWithWhatIsAllowed(
      Service service, String variable, String value, String rule) throws Exception {
    var process = start(service, Map.of(variable, value));
    assertThat(process.ended().get(20, TimeUnit.SECONDS)).isEqualTo(2);
    assertThat(log).singleElement().asString().contains(variable, "\"" + value + "\"", rule);
  }

  @Test
  void whereTracesCannotGoIsNamed() throws Exception {
    var process = start(Service.CONSUMER, Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", "nowhere"));
    assertThat(process.ended().get(20, TimeUnit.SECONDS)).isEqualTo(2);
    assertThat(log).last().asString().contains("OTEL_", "nowhere");
  }

  /** Java writes names of files as the locale says. */
  @Test
  void aFileWhoseNameTheLocaleCannotSpellIsRefused() throws Exception {
    var process = start(Service.PRODUCER, Map.of("LC_ALL", "C", "PRODUCER_DB", "\u00fc.db"));
    assertThat(process.ended().get(20, TimeUnit.SECONDS)).isEqualTo(2);
    assertThat(log).singleElement().asString().contains("PRODUCER_DB", "a file path");
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "json"})
  void whereItServesIsSaidInEveryFormatAndAtEveryLevel(String format) {
    var quiet =
        Map.of(
            "CONSUMER_PORT",
            "0",
            "CONSUMER_DB",
            folder + "/c.db",
            "LOG_FORMAT",
            format,
            "LOG_LEVEL",
            "OFF");
    try (var consumer = start(Service.CONSUMER, quiet)) {
      assertThat(consumer.url()).hasScheme("http");
      assertThat(log)
          .singleElement()
          .asString()
          .contains("Inorder " + Version.CURRENT + " serving " + consumer.url());
    }
  }

  @Test
  void anArchiveOfAnotherProgramsClassesKeepsNoneFromStarting() throws Exception {
    startsWith(Files.readAllBytes(HOME.resolve("producer-service/target/producer-service.jsa")));
  }

  @Test
  void aDamagedArchiveOfItsClassesKeepsNoProgramFromStarting() throws Exception {
    var archive = Files.readAllBytes(HOME.resolve("consumer-service/target/consumer-service.jsa"));
    Arrays.fill(archive, archive.length / 4, archive.length / 2, (byte) 7);
    startsWith(archive);
  }

  private void startsWith(byte[] archive) throws IOException {
    var file = Files.write(folder.resolve("classes.jsa"), archive);
    try (var consumer = startConsumer("-XX:SharedArchiveFile=" + file)) {
      assertThat(new Client(consumer.url()).get("/health/ready").status()).isEqualTo(200);
      assertThat(log).hasSize(2).last().asString().contains("serving");
    }
  }

  @Test
  void aThousandConnectionsThatAreUsedAgainFitIntoASmallHeap() throws IOException {
    try (var consumer = startConsumer("-Xmx64m")) {
      var twice = "(?s)HTTP/1.1 200.*?\"live\".*?HTTP/1.1 200.*?\"live\"";
      askOnAThousandConnections(consumer, get("/health/live").repeat(2), twice);
      assertThat(List.copyOf(log)).noneMatch(line -> line.contains("OutOfMemoryError"));
    }
  }

  @Test
  void aThousandLongListsAtOnceFitIntoASmallHeap() throws IOException {
    var list = "/inbox?limit=500";
    var events =
        IntStream.range(0, 200)
            .mapToObj(flow -> Step.of("A" + flow, AMOUNT))
            .flatMap(List::stream)
            .map(Step::event)
            .collect(joining(",", "{\"events\":[", "]}"));
    try (var consumer = startConsumer("-Xmx64m")) {
      var client = new Client(consumer.url());
      assertThat(client.post("/inbox/batch", events).status()).isEqualTo(200);
      assertThat(askOnAThousandConnections(consumer, get(list), "HTTP/1.1 \\d{3}"))
          .as("the excess may be shed, but not everything")
          .contains("HTTP/1.1 200")
          .isSubsetOf("HTTP/1.1 200", "HTTP/1.1 503");
      await().until(() -> client.get(list).body().path("items").size() == 500);
      assertThat(List.copyOf(log)).noneMatch(line -> line.contains("OutOfMemoryError"));
    }
  }

  private static String get(String path) {
    return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
  }

  /** Returns the distinct matches of {@code answer}, which every connection must have. */
  private static Set<String> askOnAThousandConnections(
      RunningService service, String requests, String answer) throws IOException {
    List<Socket> connections = new ArrayList<>();
    try {
      for (int i = 0; i < 1_000; i++) {
        var connection = new Socket(InetAddress.getLoopbackAddress(), service.url().getPort());
        connections.add(connection);
        connection.setSoTimeout(20_000);
        connection.getOutputStream().write(requests.getBytes(US_ASCII));
      }
      Set<String> matches = new HashSet<>();
      for (var connection : connections) {
        var match = new Scanner(connection.getInputStream(), US_ASCII).findWithinHorizon(answer, 0);
        assertThat(match).isNotNull();
        matches.add(match);
      }
      return matches;
    } finally {
      for (var connection : connections) {
        connection.close();
      }
    }
  }

  private RunningService startConsumer(String option) {
    var environment = surroundings().with(Map.of("CONSUMER_PORT", "0")).environment();
    var in = new Surroundings(HOME, folder, environment, List.of(option));
    return RunningService.start(Service.CONSUMER, in, log::add);
  }

  @ParameterizedTest
  @EnumSource(names = {"PRODUCER", "CONSUMER"})
  void aSecondProcessOnTheSameDatabaseEndsWithOneClearLine(Service service) throws Exception {
    stack.start(service);
    stack.client(service);
    log.clear();
    var second =
        start(
            service,
            Map.of(
                service.prefix() + "PORT",
                "0",
                service.prefix() + "DB",
                stack.database(service).toString()));
    assertThat(second.ended().get(20, TimeUnit.SECONDS)).isEqualTo(1);
    assertThat(log).singleElement().asString().contains(".db is in use by another process");
    assertThat(stack.client(service).get("/health/ready").status()).isEqualTo(200);
  }

  @Test
  void aPortThatIsTakenIsSaidInOneClearLine() throws Exception {
    stack.start(Service.PRODUCER);
    var port = stack.client(Service.PRODUCER).url().getPort();
    log.clear();
    var second =
        start(
            Service.CONSUMER,
            Map.of("CONSUMER_PORT", Integer.toString(port), "CONSUMER_DB", folder + "/c.db"));
    assertThat(second.ended().get(20, TimeUnit.SECONDS)).isEqualTo(1);
    assertThat(log)
        .noneMatch(line -> line.contains("Javalin"))
        .last()
        .asString()
        .contains("127.0.0.1:" + port + " is in use");
  }

  @Test
  void aRelayWithoutItsTwoSidesIsAliveAndSaysWhyItIsNotReady() {
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER);
    stack.client(Service.CONSUMER);
    stack.kill(Service.PRODUCER);
    stack.start(Service.RELAY);
    var relay = stack.client(Service.RELAY);
    await().until(() -> relay.get("/health/ready").status() == 503);
    assertThat(relay.get("/health/live").status()).isEqualTo(200);
    assertThat(relay.get("/health/ready").body().path("reason").asText())
        .startsWith("request to the producer failed");

    stack.start(Service.PRODUCER);
    await().until(() -> relay.get("/health/ready").status() == 200);
  }

  @Test
  void theLargestBodiesAtOnceEndNoProgramAndKeepNoSmallOneOut() throws Exception {
    stack.start(Service.CONSUMER);
    var consumer = stack.client(Service.CONSUMER);
    var largest = "{\"events\":[\"" + "x".repeat(LARGEST_BATCH - 20) + "\"]}";
    try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      var statuses =
          IntStream.range(0, 10)
              .mapToObj(ignored -> clients.submit(() -> postBatch(consumer, largest)))
              .toList();
      assertThat(consumer.post("/inbox", Step.of("A", AMOUNT).getFirst().event()).status())
          .isEqualTo(202);
      for (var status : statuses) {
        // On a busy machine, ten such bodies do not all arrive within the deadline for a body.
        assertThat(status.get()).isIn(200, 408, 503);
      }
    }
    assertThat(postBatch(consumer, largest)).isEqualTo(200);
  }

  private static int postBatch(Client consumer, String batch) {
    try {
      return consumer.post("/inbox/batch", batch).status();
    } catch (UncheckedIOException e) {
      // Whoever is refused while still sending may see no more than the end of the connection.
      return 503;
    }
  }

  private RunningService start(Service service, Map<String, String> settings) {
    return RunningService.start(service, surroundings().with(settings), log::add);
  }
}
