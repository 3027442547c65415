package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.check.LedgerCheck;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.Settings;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;

/** A producer with the types door and log, and a consumer without them, in this process. */
abstract class InProcessStack {
  static final String DOOR =
"""
type: door
initial: shut
states:
  shut: { on: { opened: open } }
  open: { on: { closed: shut } }
events: { opened: { 1: { properties: { n: { minimum: 0 } } } } }
projection: merge
""";
  static final String NEWER =
      DOOR.replace("{ 1:", "{ 2: {}, 1:").replace("closed: shut", "closed: shut, slammed: shut");
  static final String JSON = "application/json";

  @Parameter Engine engine = Engine.SQLITE;
  @TempDir Path folder;
  final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  final List<Served> running = new ArrayList<>();
  final Map<String, String> settings = new HashMap<>(Map.of("CONSUMER_APPLY", "auto"));
  Served producer;
  Served consumer;

  @BeforeEach
  void start() throws IOException {
    for (var name : List.of("PRODUCER_DB", "CONSUMER_DB")) {
      settings.put(
          name,
          engine == Engine.POSTGRES ? PostgresServer.newPlace() : folder.resolve(name).toString());
    }
    settings.put("PRODUCER_FLOWS", folder.toString());
    Files.writeString(folder.resolve("door.yaml"), DOOR);
    Files.writeString(folder.resolve("log.yml"), "type: log");
    producer = keep(Served.producer(folder, 1000, settings));
    consumer = keep(Served.consumer(folder, 1000, settings));
  }

  @AfterEach
  void stop() {
    http.close();
    running.reversed().forEach(Served::close);
  }

  Served keep(Served service) {
    running.add(service);
    return service;
  }

  void awaitText(Served service, String path, String... parts) {
    await().untilAsserted(() -> assertThat(get(service, path)).contains(parts));
  }

  List<String> flows(Served service, String path) throws IOException {
    return new ObjectMapper().readTree(get(service, path).substring(4)).findValuesAsText("flow_id");
  }

  String register(Served service, String definition) {
    return send(service, "PUT /flow-types/door", definition, "Content-Type", "application/yaml");
  }

  String advance(String flow, String event, String kind, String more) {
    return post(
        producer,
        "/flows/" + flow + "/advance",
        "{\"event_id\":\"%s\",\"kind\":\"%s\"%s}".formatted(event, kind, more));
  }

  String get(Served service, String path) {
    return send(service, "GET " + path, "", "Accept", JSON);
  }

  String post(Served service, String path, String body) {
    return send(service, "POST " + path, body, "Content-Type", JSON);
  }

  /** Returns the status, a space and the body. */
  String send(Served service, String request, String body, String... headers) {
    var parts = request.split(" ", 2);
    var response =
        http.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + service.port() + parts[1]))
                    .method(parts[0], HttpRequest.BodyPublishers.ofString(body))
                    .headers(headers)
                    .build(),
                HttpResponse.BodyHandlers.ofString())
            .join();
    return response.statusCode() + " " + response.body();
  }

  Served startRelay() {
    return keep(Served.relay(producer.port(), consumer.port()));
  }

  void shutDown(Served service) {
    running.remove(service);
    service.close();
  }

  /** Posts a request with single quotes in place of double ones. */
  String postJson(Served service, String path, String body) {
    return post(service, path, body.replace('\'', '"'));
  }

  String act(Served service, String path, String more) {
    return postJson(service, path, "{'actor':'anna','reason':'a \\'bad\\' one'" + more + "}");
  }

  /** Waits until a response is valid JSON with these parts, written with single quotes. */
  void awaitJson(Served service, String path, String... parts) throws IOException {
    awaitText(
        service,
        path,
        Stream.of(parts).map(part -> part.replace('\'', '"')).toArray(String[]::new));
    assertThat(new ObjectMapper().readTree(get(service, path).substring(4)).has("code")).isFalse();
  }

  static String event(String id, String flow, int seq, String kind, String payload) {
    return "{'event_id':'%s','flow_id':'%s','seq':%d,'kind':'%s','schema':1,'payload':%s}"
        .formatted(id, flow, seq, kind, payload);
  }

  void assertCheckPasses() {
    var given = new Settings(settings);
    assertThat(
            LedgerCheck.of(
                    Storage.of(given, "PRODUCER_DB", ""),
                    Storage.of(given, "CONSUMER_DB", ""),
                    List.of())
                .faults())
        .isEmpty();
  }

  String jdbcUrl(String setting) {
    return (engine == Engine.SQLITE ? "jdbc:sqlite:" : "") + settings.get(setting);
  }

  static void damage(String url, String table, String event) throws SQLException {
    update(
        url,
        "UPDATE %s SET body = substr(body, 1, 20) WHERE event_id = '%s'".formatted(table, event));
  }

  static void update(String url, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      assertThat(statement.executeUpdate(sql)).isPositive();
    }
  }
}
