package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.consumer.ConsumerService;
import dev.inorder.consumer.ConsumerSettings;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.producer.ProducerService;
import dev.inorder.producer.ProducerSettings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The separate services, with a relay and readers at one producer. */
@Tag("proof")
class RelayAndReadersTest {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void consumerMovesFromItsRelayToTheFeedBesideAnotherReader(Engine engine) throws Exception {
    var pushed = Map.of("CONSUMER_DB", place(engine, "pushed"), "CONSUMER_APPLY", "auto");
    try (var producer =
            start(Map.of("PRODUCER_DB", place(engine, "producer"), "PRODUCER_NAME", "orders"));
        var reader =
            reader(
                Map.of("CONSUMER_DB", place(engine, "reader"), "CONSUMER_APPLY", "auto"),
                "mail",
                "orders",
                producer)) {
      send(producer, "PUT", "/flow-types/order", "{'type':'order'}");
      try (var consumer = start(pushed);
          var relay = Served.relay(producer.port(), consumer.port())) {
        send(consumer, "PUT", "/flow-types/order", "{'type':'order'}");
        assertThat(advance(producer, "A1", "")).isEqualTo("applied");
        send(
            producer,
            "POST",
            "/flows/B/advance?wait=applied",
            "{'event_id':'B1','expected_seq':0,'kind':'reserved','payload':{'amount':1}}");
        eventually(() -> assertThat(effects(reader, "?source=orders")).containsExactly("A1"));
      }
      try (var byName = reader(pushed, "moved", "orders", producer)) {
        eventually(() ->
            assertThat(send(byName, "GET", "/upstreams", "").at("/items/0/error").asText())
                .contains("would handle them twice"));
      }
      send(
          producer,
          "DELETE",
          "/readers/moved",
          "{'actor':'ann','reason':'a wrong key','force':true}");
      var source = send(producer, "GET", "/epoch", "").path("source").asText();
      try (var moved = reader(pushed, "moved", source, producer)) {
        eventually(
            () -> assertThat(send(producer, "GET", "/readers/moved", "").has("lag")).isTrue());

        assertThat(advance(producer, "A2", "&reader=moved")).isEqualTo("applied");

        assertThat(effects(moved, "")).containsExactly("A1", "B1", "A2");
        assertThat(send(producer, "GET", "/flows/A", "").at("/ledgers/accepted").asInt())
            .isEqualTo(1);
      }
    }
  }

  private String place(Engine engine, String name) {
    return engine == Engine.SQLITE
        ? folder.resolve(name + ".db").toString()
        : PostgresServer.newPlace();
  }

  private Served reader(Map<String, String> consumer, String name, String key, Served producer)
      throws IOException {
    var file =
        Files.writeString(
            folder.resolve(name + ".yaml"),
            "\"%s\": { url: \"http://127.0.0.1:%d\", from: beginning }"
                .formatted(key, producer.port()));
    Map<String, String> all = new HashMap<>(consumer);
    all.putAll(Map.of("CONSUMER_NAME", name, "CONSUMER_UPSTREAMS", file.toString()));
    return start(all);
  }

  private static Served start(Map<String, String> variables) {
    Map<String, String> all = new HashMap<>(variables);
    all.putAll(Map.of("PRODUCER_PORT", "0", "CONSUMER_PORT", "0"));
    var kit = new KitTelemetry(() -> {}, Optional.empty());
    if (all.containsKey("PRODUCER_DB")) {
      var service =
          ProducerService.start(
              ProducerSettings.from(new Settings(all)), InstantSource.system(), kit);
      return new Served(service.port(), service.routes(), service::close);
    }
    var service =
        ConsumerService.start(
            ConsumerSettings.from(new Settings(all)), InstantSource.system(), kit);
    return new Served(service.port(), service.routes(), service::close);
  }

  private static void eventually(ThrowingRunnable assertion) {
    await().untilAsserted(assertion);
  }

  private static String advance(Served producer, String event, String query) throws Exception {
    var body = "{'event_id':'%s','kind':'order.noted','payload':{}}".formatted(event);
    return send(producer, "POST", "/flows/A/advance?wait=applied&timeout_ms=30000" + query, body)
        .path("reached")
        .asText();
  }

  private static List<String> effects(Served consumer, String query) throws Exception {
    return send(consumer, "GET", "/effects" + query, "").findValuesAsText("event_id");
  }

  private static JsonNode send(Served service, String method, String path, String body)
      throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + service.port() + path))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    return new ObjectMapper()
        .readTree(CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString()).body());
  }
}
