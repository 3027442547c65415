package dev.inorder.producer;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.HangTimeout;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The real producer on a free port, with its database in a folder, and a client of it. */
public final class RunningProducer implements AutoCloseable {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String TABLES =
      """
      SELECT name FROM sqlite_schema
      WHERE type = 'table' AND name NOT IN ('identity', 'epoch', 'consumer_position', 'feed', 'deletion')\
      """;
  private static final String POSTGRES_TABLES =
      """
      SELECT tablename FROM pg_tables WHERE schemaname = current_schema()
      AND tablename NOT IN ('identity', 'epoch', 'consumer_position', 'feed', 'deletion', 'dispatch_state')\
      """;

  public final HandClock clock = new HandClock();
  private HttpClient client = HttpClient.newHttpClient();
  private final Path database;
  private final Map<String, String> variables;
  private ProducerService service;
  private int port;

  private RunningProducer(Path folder, Map<String, String> variables) {
    this.database = folder.resolve("producer.db");
    this.variables = variables;
    this.service = start(database, clock, variables);
    this.port = service.port();
  }

  public static RunningProducer in(Path folder) {
    return new RunningProducer(folder, Map.of());
  }

  public static RunningProducer in(Path folder, Map<String, String> variables) {
    return new RunningProducer(folder, variables);
  }

  public static RunningProducer on(Engine engine, Path folder) {
    return switch (engine) {
      case SQLITE -> in(folder);
      case POSTGRES -> in(folder, Map.of("PRODUCER_DB", PostgresServer.newPlace()));
    };
  }

  /** Starts a service as its program would. */
  static ProducerService start(Path database, HandClock clock) {
    return start(database, clock, Map.of());
  }

  private static ProducerService start(
      Path database, HandClock clock, Map<String, String> variables) {
    return ProducerService.start(
        settings(database, 0, variables),
        clock,
        new KitTelemetry(RunningProducer::failUnexpectedly, Optional.empty()));
  }

  static ProducerSettings settings(Path database, int port, Map<String, String> variables) {
    var all = new HashMap<>(variables);
    all.put("PRODUCER_PORT", Integer.toString(port));
    all.putIfAbsent("PRODUCER_DB", database.toString());
    return ProducerSettings.from(new Settings(all));
  }

  public Path database() {
    return database;
  }

  /** The JDBC URL of its database. */
  public String url() {
    return variables.getOrDefault("PRODUCER_DB", "jdbc:sqlite:" + database);
  }

  public int port() {
    return port;
  }

  /** Counts the flows that requests wait for. */
  public int watchedFlows() {
    return service.watchedFlows();
  }

  public void restart() {
    restart(() -> {});
  }

  public void restart(Runnable meanwhile) {
    close();
    meanwhile.run();
    client = HttpClient.newHttpClient();
    service = start(database, clock, variables);
    port = service.port();
  }

  /** Stops the service, and answers when it has stopped. */
  public CompletableFuture<Void> stop() {
    return CompletableFuture.runAsync(service::close);
  }

  public Answer get(String path) {
    return send(request(path).GET());
  }

  public Answer post(String path, String json) {
    return send(request(path).header("Content-Type", "application/json").POST(text(json)));
  }

  /**
   * Sends a body only once the server asks for it. A refusal that comes while a long body is still
   * being sent may be lost with the connection.
   */
  public Answer postWhenAskedFor(String path, String json) {
    var request = request(path).header("Content-Type", "application/json").POST(text(json));
    return send(request.expectContinue(true));
  }

  public CompletableFuture<Answer> posting(String path, String json) {
    return sending(request(path).header("Content-Type", "application/json").POST(text(json)));
  }

  public CompletableFuture<Answer> sending(HttpRequest.Builder request) {
    return client.sendAsync(request.build(), BodyHandlers.ofString()).thenApply(Answer::new);
  }

  public Answer send(HttpRequest.Builder request) {
    try {
      return new Answer(client.send(request.build(), BodyHandlers.ofString()));
    } catch (IOException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      throw new IllegalStateException("interrupted", e);
    }
  }

  public HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
        .timeout(HangTimeout.VALUE);
  }

  /** Commits the first steps of a flow, each of amount 3. */
  public void commit(String flow, int steps) {
    for (int seq = 1; seq <= steps; seq++) {
      assertThat(post("/flows/" + flow + "/advance", step(flow, seq)).status()).isEqualTo(201);
    }
  }

  /** The body that advances a flow, of amount 3, to {@code seq}; its event is flow-seq. */
  public static String step(String flow, int seq) {
    var kind = List.of("reserved", "confirmed", "released").get(seq - 1);
    return """
    {"event_id":"%s-%d","expected_seq":%d,"kind":"%s","payload":{"amount":3}}\
    """
        .formatted(flow, seq, seq - 1, kind);
  }

  /** Claims everything that can be claimed now, and answers the claim's name. */
  public String claim() {
    return post("/outbox/claims", "{\"max\":1000,\"wait_ms\":0}").json().path("claim").asText();
  }

  /** Reports what became of events, each given as its id and a word, with the right digests. */
  public Answer report(String claim, String... receipts) {
    var list =
        Arrays.stream(receipts)
            .map(receipt -> receipt.split(" "))
            .map(receipt -> receipt(receipt[0], receipt[1]))
            .collect(joining(","));
    return post(
        "/outbox/receipts",
        """
        {"claim":"%s","receipts":[%s]}\
        """
            .formatted(claim, list));
  }

  private String receipt(String event, String result) {
    var digest = get("/outbox/" + event).json().path("digest").asText();
    return List.of("accepted", "duplicate").contains(result)
        ? "{\"event_id\":\"%s\",\"result\":\"%s\",\"digest\":\"%s\"}"
            .formatted(event, result, digest)
        : "{\"event_id\":\"%s\",\"result\":\"%s\"}".formatted(event, result);
  }

  /** How many rows each table has that has any, read without the service. */
  public Map<String, Long> rows() {
    Map<String, Long> rows = new TreeMap<>();
    var counts =
        column(url().startsWith("jdbc:sqlite:") ? TABLES : POSTGRES_TABLES).stream()
            .map("SELECT '%s ' || count(*) FROM %<s"::formatted)
            .toList();
    for (var count : column(String.join(" UNION ALL ", counts))) {
      var parts = count.split(" ", 2);
      rows.put(parts[0], Long.valueOf(parts[1]));
    }
    rows.values().removeIf(count -> count == 0);
    return rows;
  }

  /** The first column of a query, read without the service. */
  public List<String> column(String sql) {
    try (var connection = DriverManager.getConnection(url());
        var statement = connection.createStatement();
        var result = statement.executeQuery(sql)) {
      List<String> column = new ArrayList<>();
      while (result.next()) {
        column.add(result.getString(1));
      }
      return column;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    // In this order: a stop waits for connections that are kept alive.
    client.close();
    service.close();
  }

  private static HttpRequest.BodyPublisher text(String text) {
    return BodyPublishers.ofString(text);
  }

  private static void failUnexpectedly() {
    throw new AssertionError("the producer broke down");
  }

  /** What came back. */
  public record Answer(HttpResponse<String> response) {
    public int status() {
      return response.statusCode();
    }

    public String body() {
      return response.body();
    }

    public Optional<String> header(String name) {
      return response.headers().firstValue(name);
    }

    public JsonNode json() {
      try {
        return MAPPER.readTree(body());
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }

    /** Checks that this is exactly such a success. */
    public Answer is(int status, String body) {
      assertThat(status()).as(body()).isEqualTo(status);
      assertThat(header("Content-Type")).contains("application/json");
      assertThat(body()).isEqualTo(body);
      return this;
    }

    /** Checks that this is a problem document with this status and code. */
    public Answer isProblem(int status, String code) {
      assertThat(status()).as(body()).isEqualTo(status);
      assertThat(header("Content-Type")).contains("application/problem+json");
      assertThat(json().path("status").asInt()).isEqualTo(status);
      assertThat(json().path("code").asText()).isEqualTo(code);
      assertThat(json().path("title").asText()).isNotEmpty();
      assertThat(json().path("detail").asText()).isNotEmpty();
      return this;
    }

    /** Checks that the request was refused for these places and no others. */
    public Answer isInvalidAt(String... pointers) {
      isProblem(400, "invalid_request");
      List<String> found = new ArrayList<>();
      for (var error : json().path("errors")) {
        found.add(error.path("pointer").asText());
        assertThat(error.path("detail").asText()).isNotEmpty();
      }
      assertThat(found).as(body()).containsExactlyInAnyOrder(pointers);
      return this;
    }
  }
}
