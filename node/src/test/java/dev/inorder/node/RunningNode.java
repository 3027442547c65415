package dev.inorder.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.HangTimeout;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.nodefile.NodeFile;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** A node in this process, started from the text of its file. */
record RunningNode(Node node) implements AutoCloseable {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  static NodeSettings settings(Path folder, String text, Map<String, String> environment)
      throws IOException {
    var file = Files.writeString(folder.resolve("inorder.yaml"), text);
    return NodeSettings.from(NodeFile.read(file, new Settings(environment)));
  }

  static RunningNode start(Path folder, String text) throws IOException {
    var kit = new KitTelemetry(() -> {}, Optional.empty());
    return new RunningNode(
        Node.start(settings(folder, text, Map.of()), InstantSource.system(), kit));
  }

  /** Creates the folder {@code flows}, with a type {@code order} that takes any event. */
  static void defineOrders(Path folder) throws IOException {
    var flows = Files.createDirectories(folder.resolve("flows"));
    Files.writeString(flows.resolve("order.yaml"), "type: order");
  }

  static HttpResponse<String> get(String url) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(url)));
  }

  static JsonNode json(String url) throws IOException, InterruptedException {
    return new ObjectMapper().readTree(get(url).body());
  }

  static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return CLIENT.send(
        request.timeout(HangTimeout.VALUE).build(), HttpResponse.BodyHandlers.ofString());
  }

  /** Appends the first event of a flow, and returns the status. */
  int place(String flow) throws IOException, InterruptedException {
    var body = "{\"event_id\":\"%s-1\",\"kind\":\"order.placed\",\"payload\":{}}".formatted(flow);
    return send(HttpRequest.newBuilder(URI.create(producer("/flows/" + flow + "/advance")))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)))
        .statusCode();
  }

  String producer(String path) {
    return node.producerUrl() + path;
  }

  String consumer(String path) {
    return node.consumerUrl() + path;
  }

  String console(String path) {
    return node.consoleUrl() + path;
  }

  @Override
  public void close() {
    node.close();
  }
}
