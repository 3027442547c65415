package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.Engine;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.api.ServedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The current node on the files and data of releases; see src/test/released/README.md. */
@Tag("proof")
class ReleasedNodesTest {
  private static final String SOURCE = "?source=library";

  /** What the subscriptions of {@code billing} have yet to handle. */
  private static final String UNHANDLED =
      "failing 2,failing 3,handled 2,unread 1,unread 2,erasing 2,due 3,parked 2,parked 3";

  private static final List<String> FINAL_FLOWS =
      List.of(
          "loan:based 3 open",
          "loan:due 3 closed",
          "loan:erased 2 @erased",
          "loan:erasing 2 @erased",
          "loan:failing 3 open",
          "loan:handled 2 open",
          "loan:later 2 lent",
          "loan:parked 3 lent",
          "loan:unread 2 open");

  @TempDir Path folder;
  @AutoClose private final WebhookReceiver receiver = new WebhookReceiver();
  private int libraryPort;

  ReleasedNodesTest() throws IOException {}

  static Stream<Arguments> releasesAndEngines() {
    return Release.onEachEngine(Release.since(Release.V0_3));
  }

  @ParameterizedTest
  @MethodSource("releasesAndEngines")
  void nodesOpenWholeAndCarryOn(Release release, Engine engine) throws Exception {
    var nodes = new ReleasedNodes(release, engine, folder);
    nodes.install("library", "billing", "archive");
    receiver.redirect(nodes.inbox("billing"));
    replayLibrary(release, nodes);
    try (var library = nodes.start("library", variables())) {
      libraryPort = library.producer().url().getPort();
      var revoked = variables();
      revoked.put("BILLING_TOKEN", "revoked-0123456789");
      try (var cutOff = nodes.start("billing", revoked)) {
        nodes.replayRecording("billing", cutOff.consumer());
      }
      try (var billing = nodes.start("billing", variables());
          var archive = nodes.start("archive", variables())) {
        readerContinuesFromItsCursor(archive.consumer());
        webhookGetsTheRestOnce(billing.consumer());
        if (engine == Engine.POSTGRES) {
          Handled.takeOnly(nodes.inbox("billing"), "charge", UNHANDLED);
        }
        awaitFinalFlows(billing.consumer());
        deleteDisplacedCopies(asOperator(library));
        erasuresFinish(asOperator(library), List.of(billing.consumer(), archive.consumer()));
        lateReaderStartsFromTheBase();
      }
    }
    assertNoFileHasErasedData();
  }

  /**
   * It was recorded after the producer's part of an erasure, and in 0.3 before a due timeout fired.
   */
  private void replayLibrary(Release release, ReleasedNodes nodes) throws Exception {
    var delay = release == Release.V0_3 ? Duration.ofDays(100_000) : Duration.ZERO;
    nodes.shiftTimeout("library", "loan:due", delay);
    try (var library = nodes.start("library", variables())) {
      await()
          .until(
              () -> asOperator(library).get("/flows/loan:erasing").body(),
              flow -> !flow.path("erasure_held_by").findValuesAsText("by").contains("producer"));
      nodes.replayRecording("library", library.producer());
    }
    nodes.shiftTimeout("library", "loan:due", delay.negated());
  }

  /** The fifth new event is the timeout that was due. The timeout of loan:later is not. */
  private void readerContinuesFromItsCursor(Client reader) {
    awaitFinalFlows(reader);
    await().untilAsserted(() -> assertThat(received(reader, "accepted")).isEqualTo(5));
    assertThat(received(reader, "duplicate")).isZero();
    assertThat(items(reader, "/inbox" + SOURCE + "&flow_id=loan:due").findValuesAsText("event_id"))
        .filteredOn(id -> id.startsWith("timeout-"))
        .hasSize(1);
  }

  private void webhookGetsTheRestOnce(Client reader) {
    assertThat(items(reader, "/parked" + SOURCE).findValuesAsText("flow_id"))
        .containsOnly("loan:parked");
    assertThat(reader.post("/inbox/foreign2/evict" + SOURCE, WebhookReceiver.OPERATOR).status())
        .isEqualTo(200);
    receiver.repair(reader, "notify", "loan:failing");
    receiver.awaitOnly(reader, "notify", UNHANDLED);
    assertThat(reader.get("/projection/loan:based" + SOURCE).body().path("data"))
        .as("merged from deleted events too")
        .hasToString("{\"page\":8,\"title\":\"Emma\"}");
  }

  /** At another path or URL, a reader is a new copy, and the release's would hold back erasures. */
  private static void deleteDisplacedCopies(Client library) {
    for (var copies : items(library, "/readers").findValues("copies")) {
      for (var name : copies.findValuesAsText("name")) {
        var response =
            library.send("DELETE", "/readers/" + name, Optional.of(WebhookReceiver.FORCED));
        assertThat(response.status()).as("%s", response.body()).isEqualTo(200);
      }
    }
  }

  private static void erasuresFinish(Client library, List<Client> readers) {
    for (var flow : List.of("loan:erased", "loan:erasing")) {
      await()
          .until(
              () -> library.post("/flows/" + flow + "/erase", WebhookReceiver.OPERATOR).word(),
              "erased"::equals);
    }
    assertThat(items(library, "/outbox").toString())
        .contains("unread2")
        .doesNotContain("Mustermann");
    for (var reader : readers) {
      for (var list : List.of("/inbox", "/projection")) {
        assertThat(items(reader, list + SOURCE).toString())
            .contains("loan:unread")
            .doesNotContain("Mustermann");
      }
    }
  }

  private void lateReaderStartsFromTheBase() throws IOException {
    var upstream =
        "upstreams: {library: {url: '127.0.0.1:%d', token: late-0123456789abc, from: beginning}}"
            .formatted(libraryPort);
    try (var late = ServedNode.start(folder, "late", upstream, InstantSource.system())) {
      awaitFinalFlows(late.consumer());
      assertThat(
              items(late.consumer(), "/inbox" + SOURCE + "&flow_id=loan:based")
                  .findValuesAsText("kind"))
          .containsExactly("loan.@base", "loan.noted");
    }
  }

  private void assertNoFileHasErasedData() throws IOException {
    try (var files = Files.walk(folder)) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, ISO_8859_1).contains("Mustermann"))
            .as("%s", file)
            .isFalse();
      }
    }
  }

  private static void awaitFinalFlows(Client reader) {
    await()
        .untilAsserted(() ->
            assertThat(items(reader, "/projection" + SOURCE))
                .map(flow ->
                    "%s %s %s"
                        .formatted(
                            flow.path("flow_id").asText(),
                            flow.path("last_seq"),
                            flow.path("state").asText()))
                .containsExactlyInAnyOrderElementsOf(FINAL_FLOWS));
  }

  private static double received(Client reader, String outcome) {
    return reader
        .get("/metrics")
        .body()
        .asText()
        .lines()
        .filter(line -> line.matches("inorder_events_received_total.*\"%s\".*".formatted(outcome)))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private static JsonNode items(Client service, String path) {
    return service.get(path).body().path("items");
  }

  private Map<String, String> variables() {
    return new HashMap<>(
        Map.of("LIBRARY_PORT", Integer.toString(libraryPort), "WEBHOOK_HOST", receiver.host()));
  }

  private static Client asOperator(ServedNode node) {
    return new Client(
        node.producer().url(),
        Optional.empty(),
        new ObjectMapper(),
        request -> request.setRequestProperty("Authorization", "Bearer operate-0123456789"));
  }
}
