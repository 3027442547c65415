package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.Engine;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Client;
import dev.inorder.node.Node;
import dev.inorder.node.NodeSettings;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.system.api.ServedNode;
import dev.inorder.system.command.RecordedSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The current node on the files and data of 5c62a616; see src/test/released/README.md. */
@Tag("proof")
class ReleasedNodesTest {
  private static final Release RELEASE = Release.V0_3;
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
  private final Map<String, String> databaseUrls = new HashMap<>();
  private int libraryPort;

  ReleasedNodesTest() throws IOException {}

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void nodesOpenWholeAndCarryOn(Engine engine) throws Exception {
    install(engine);
    try (var library = start("library", Map.of())) {
      libraryPort = library.producer().url().getPort();
      replay("library", engine, library.producer());
      try (var cutOff = start("billing", Map.of("BILLING_TOKEN", "revoked-0123456789"))) {
        replay("billing", engine, cutOff.consumer());
      }
      try (var billing = start("billing", Map.of());
          var archive = start("archive", Map.of())) {
        readerContinuesFromItsCursor(archive.consumer());
        subscriptionsHandleTheRestOnce(billing.consumer(), engine);
        awaitFinalFlows(billing.consumer());
        erasuresFinish(asOperator(library), List.of(billing.consumer(), archive.consumer()));
        lateReaderStartsFromTheBase();
      }
    }
    assertNoFileHasErasedData();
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

  private void subscriptionsHandleTheRestOnce(Client reader, Engine engine) throws SQLException {
    assertThat(items(reader, "/parked" + SOURCE).findValuesAsText("flow_id"))
        .containsOnly("loan:parked");
    assertThat(reader.post("/inbox/foreign2/evict" + SOURCE, WebhookReceiver.OPERATOR).status())
        .isEqualTo(200);
    receiver.repair(reader, "notify", "loan:failing");
    receiver.awaitOnly(reader, "notify", UNHANDLED);
    if (engine == Engine.POSTGRES) {
      Handled.takeOnly(databaseUrls.getOrDefault("billing", ""), "charge", UNHANDLED);
    }
    assertThat(reader.get("/projection/loan:based" + SOURCE).body().path("data"))
        .as("merged from deleted events too")
        .hasToString("{\"page\":8,\"title\":\"Emma\"}");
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

  private void install(Engine engine) throws IOException, SQLException {
    RELEASE.copy("nodes/flows", folder.resolve("flows"));
    for (var name : List.of("library", "billing", "archive")) {
      Files.copy(RELEASE.file("nodes/" + name + ".yaml"), folder.resolve(name + ".yaml"));
      if (engine == Engine.SQLITE) {
        RELEASE.copy("nodes/data/" + name, folder.resolve("data").resolve(name));
      } else {
        databaseUrls.put(name, RELEASE.install("postgres/" + name + ".sql"));
      }
    }
    receiver.redirect(
        engine == Engine.SQLITE
            ? folder.resolve("data/billing/consumer.db").toString()
            : databaseUrls.get("billing") + "&currentSchema=inbox");
  }

  private ServedNode start(String name, Map<String, String> more) {
    var variables = new HashMap<>(more);
    variables.put("LIBRARY_PORT", Integer.toString(libraryPort));
    variables.put("WEBHOOK_HOST", receiver.host());
    variables.put("DATABASE_URL", databaseUrls.getOrDefault(name, ""));
    var file = NodeFile.read(folder.resolve(name + ".yaml"), new Settings(variables));
    var telemetry = new KitTelemetry(() -> {}, Optional.empty());
    return new ServedNode(Node.start(NodeSettings.from(file), InstantSource.system(), telemetry));
  }

  private static Client asOperator(ServedNode node) {
    return new Client(
        node.producer().url(),
        Optional.empty(),
        new ObjectMapper(),
        request -> request.setRequestProperty("Authorization", "Bearer operate-0123456789"));
  }

  private static void replay(String node, Engine engine, Client service) throws IOException {
    var session = "http/%s-%s.jsonl".formatted(node, engine).toLowerCase(Locale.ROOT);
    RecordedSession.replay(RELEASE.file(session), service.url());
  }
}
