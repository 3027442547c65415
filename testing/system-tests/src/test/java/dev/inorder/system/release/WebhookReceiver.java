package dev.inorder.system.release;

import static dev.inorder.system.StackTest.await;
import static dev.inorder.system.release.Handled.assertOnceInOrder;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.launcher.client.Client;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Receives the fixtures' webhooks. A subscription posts to the path of its name. */
final class WebhookReceiver implements AutoCloseable {
  static final String FORCED = "{\"actor\":\"anna\",\"reason\":\"upgraded\",\"force\":true}";
  static final String OPERATOR = "{\"actor\":\"anna\",\"reason\":\"upgraded\"}";

  /** Where the fixtures send webhooks. A test replaces them with {@link #host()}. */
  private static final List<String> RELEASED_HOSTS = List.of("127.0.0.1:18099", "127.0.0.1:22099");

  private static final SealingSecret SECRET =
      SealingSecret.parse(Release.WEBHOOK_SECRET).orElseThrow();

  private final HttpServer server;
  private final List<String> received = new CopyOnWriteArrayList<>();
  private final List<String> history = new CopyOnWriteArrayList<>();
  private final Map<String, JsonNode> bodies = new ConcurrentHashMap<>();
  private volatile boolean isRepaired;

  WebhookReceiver() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::receive);
    server.start();
  }

  String host() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  /** Points the webhooks that a consumer has stored at this receiver, before the upgrade. */
  void redirect(String database) throws SQLException {
    for (var released : RELEASED_HOSTS) {
      ReleasedData.execute(
          database.startsWith("jdbc:") ? database : "jdbc:sqlite:" + database,
          "UPDATE subscription SET definition = replace(definition, '%s', '%s')"
              .formatted(released, host()));
    }
  }

  /** Points the webhooks in a file's text at this receiver. */
  String redirected(String text) {
    return text.replaceAll(String.join("|", RELEASED_HOSTS), host());
  }

  void repair() {
    isRepaired = true;
  }

  /** The failed webhook is retried unasked first. Its next backoff is too long to wait for. */
  void repair(Client consumer, String subscription, String flow) {
    var path = "/subscriptions/" + subscription;
    await()
        .until(
            () -> consumer.get(path).body().at("/last_error/retry_at").asText(),
            next -> Instant.parse(next).isAfter(Instant.now()));
    repair();
    assertThat(consumer.post(path + "/flows/" + flow + "/retry", OPERATOR).status()).isEqualTo(200);
  }

  /** Waits until the subscription has sent these events and has no others left. */
  void awaitOnly(Client consumer, String subscription, String events) {
    var path = "/" + subscription;
    await().untilAsserted(() -> assertOnceInOrder(at(path, received), events));
    await().until(() -> consumer.get("/subscriptions" + path).body().path("lag").asInt(1) == 0);
    assertOnceInOrder(at(path, received), events);
  }

  /** The accepted events that were marked as history. */
  List<String> historyAt(String path) {
    return at(path, history);
  }

  /** The body of the accepted request with this path and {@code webhook-id}. */
  JsonNode body(String path, String id) {
    return assertThat(bodies).extractingByKey(path + " " + id).isNotNull().actual();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private static List<String> at(String path, List<String> entries) {
    return entries.stream()
        .filter(entry -> entry.startsWith(path + " "))
        .map(entry -> entry.substring(path.length() + 1))
        .toList();
  }

  /** Accepts only what is signed with the stored secret, and nothing until it is repaired. */
  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      var body = exchange.getRequestBody().readAllBytes();
      var headers = exchange.getRequestHeaders();
      var time = Instant.ofEpochSecond(Long.parseLong(headers.getFirst("webhook-timestamp")));
      var signed = Seal.ofMessage(headers.getFirst("webhook-id"), body, time, List.of(SECRET));
      var signature = headers.getFirst("webhook-signature");
      if (!isRepaired || !signature.equals(signed.headers().get("webhook-signature"))) {
        exchange.sendResponseHeaders(500, -1);
        return;
      }
      var json = new ObjectMapper().readTree(new String(body, UTF_8));
      bodies.put(exchange.getRequestURI().getPath() + " " + headers.getFirst("webhook-id"), json);
      var entry =
          "%s %s%s %s"
              .formatted(
                  exchange.getRequestURI().getPath(),
                  json.path("source").asText().equals(Release.SECOND_SOURCE) ? "2nd-" : "",
                  json.at("/event/flow_id").asText().replaceFirst(".*:", ""),
                  json.at("/event/seq"));
      if (json.path("is_history").asBoolean()) {
        history.add(entry);
      }
      received.add(entry);
      exchange.sendResponseHeaders(204, -1);
    }
  }
}
