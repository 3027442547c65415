package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.HangTimeout;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.node.Node;
import dev.inorder.node.NodeSettings;
import dev.inorder.nodefile.NodeFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node in this process that keeps its ports over restarts, with a receiver for its webhooks. */
final class TestNode implements AutoCloseable {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();
  private static final ObjectMapper MAPPER = new ObjectMapper();

  final String name;
  final Path folder;
  final int port = FreePort.find();
  final int consumerPort = FreePort.find();
  final Map<String, String> variables = new HashMap<>();

  private Optional<String> database;
  private final List<JsonNode> webhooks = new CopyOnWriteArrayList<>();
  private final HttpServer receiver;
  private Optional<Node> node = Optional.empty();
  private String keys = "";

  /** Without a database URL it uses SQLite. */
  TestNode(String name, Path folder, Optional<String> database) throws IOException {
    this.name = name;
    this.folder = Files.createDirectories(folder);
    this.database = database;
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          webhooks.add(MAPPER.readTree(exchange.getRequestBody()));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    receiver.start();
  }

  record Reply(int status, JsonNode json, String text) {}

  /** Writes a flow file; an empty rest makes a type that takes any event. */
  TestNode define(String type, String rest) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve("flows")).resolve(type + ".yaml"),
        "type: " + type + "\n" + rest);
    return this;
  }

  /** Starts or restarts it with more keys in its file. */
  TestNode start(String moreKeys) throws IOException {
    stop();
    keys = moreKeys;
    var subscription =
        """
        subscriptions:
          all:
            kinds: [order.*, refund.*]
            from: beginning
            webhook: { url: "http://127.0.0.1:%d/", secrets: [whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw] }
        """
            .formatted(receiver.getAddress().getPort());
    var text =
        """
        name: %s
        ports: { producer: %d, consumer: %d, console: 0 }
        %s
        %s
        %s
        """
            .formatted(
                name,
                port,
                consumerPort,
                keys.contains("upstreams:") ? subscription : "",
                database.map("database: \"%s\""::formatted).orElse(""),
                keys);
    var file =
        NodeFile.read(
            Files.writeString(folder.resolve("inorder.yaml"), text), new Settings(variables));
    node =
        Optional.of(
            Node.start(
                NodeSettings.from(file),
                InstantSource.system(),
                new KitTelemetry(() -> {}, Optional.empty())));
    return this;
  }

  TestNode restart() throws IOException {
    return start(keys);
  }

  void stop() {
    node.ifPresent(Node::close);
    node = Optional.empty();
  }

  /** The entry for this node in another's {@code upstreams}. */
  String asUpstream(String options) {
    return "%s: { url: \"http://127.0.0.1:%d\", %s }".formatted(name, port, options);
  }

  Optional<String> database() {
    return database;
  }

  void useDatabase(String url) {
    database = Optional.of(url);
  }

  /** Appends events of a flow, whose IDs are the flow's, a dash and the given suffixes. */
  void append(String kind, String flow, Object... suffixes) {
    for (var suffix : suffixes) {
      var reply = advance(flow, "", kind, flow + "-" + suffix);
      assertThat(reply.status).as("%s", reply.json).isEqualTo(201);
    }
  }

  Reply advance(String flow, String query, String kind, String event) {
    return producer(
        "POST",
        "/flows/" + flow + "/advance" + query,
        "{'event_id':'%s','kind':'%s','payload':{'n':1}}".formatted(event, kind));
  }

  JsonNode producer(String path) {
    return producer("GET", path, "").json;
  }

  JsonNode consumer(String path) {
    return consumer("GET", path, "").json;
  }

  /** Single quotes in the body stand for double ones. */
  Reply producer(String method, String path, String body) {
    return send(method, node.orElseThrow().producerUrl() + path, body);
  }

  Reply consumer(String method, String path, String body) {
    return send(method, node.orElseThrow().consumerUrl() + path, body);
  }

  /** The state of its first upstream. */
  JsonNode upstream() {
    return consumer("/upstreams").at("/items/0");
  }

  List<JsonNode> webhooks() {
    return webhooks;
  }

  /** The events of a source's flow that its webhook has got, without immediate repetitions. */
  List<String> handled(String source, String flow) {
    List<String> ids = new ArrayList<>();
    for (var body : webhooks) {
      var id = body.at("/event/event_id").asText();
      boolean isMeant =
          body.path("source").asText().equals(source)
              && body.at("/event/flow_id").asText().equals(flow);
      if (isMeant && (ids.isEmpty() || !ids.getLast().equals(id))) {
        ids.add(id);
      }
    }
    return ids;
  }

  /** Runs a statement in the producer's database. */
  List<String> inOutbox(String sql) throws SQLException {
    return execute(
        url("outbox", "producer.db"),
        database.isPresent() ? sql.replace("UPDATE outbox ", "UPDATE outbox_log ") : sql);
  }

  /** Runs a statement in the database of a named source, and returns its first column. */
  List<String> inSource(String source, String sql) throws SQLException {
    return execute(url("inbox_" + source, "consumer.db." + source), sql);
  }

  /** The first column of a query on PostgreSQL. */
  List<String> rows(String sql) throws SQLException {
    return execute(database.orElseThrow(), sql);
  }

  private String url(String schema, String file) {
    return database
        .map(each -> each + "&currentSchema=" + schema)
        .orElse("jdbc:sqlite:" + folder.resolve("data/" + name + "/" + file));
  }

  private static List<String> execute(String url, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      List<String> rows = new ArrayList<>();
      if (statement.execute(sql)) {
        var result = statement.getResultSet();
        while (result.next()) {
          rows.add(result.getString(1));
        }
      }
      return rows;
    }
  }

  /** A response that is not JSON becomes a text node. */
  private Reply send(String method, String url, String body) {
    var request =
        HttpRequest.newBuilder(URI.create(url))
            .timeout(HangTimeout.VALUE)
            .header("Content-Type", "application/json")
            .header("Authorization", "Bearer " + variables.getOrDefault("TEST_TOKEN", ""))
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    try {
      var response = CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
      var text = response.body();
      return new Reply(
          response.statusCode(),
          text.startsWith("{") ? MAPPER.readTree(text) : MAPPER.valueToTree(text),
          text);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() {
    stop();
    receiver.stop(0);
  }
}
