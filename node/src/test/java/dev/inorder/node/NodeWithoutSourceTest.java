package dev.inorder.node;

import static dev.inorder.node.RunningNode.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Subscriptions that are declared outside the file of a node that has no source. */
@Tag("proof")
class NodeWithoutSourceTest {
  private static final String NODE = "name: shop\nports: 0\n";
  private static final String OWN = "upstreams: { shop: { from: beginning } }\n";
  private static final String ADVICE = "add upstreams: { shop: { from: beginning } }";
  private static final String WEBHOOK =
      """
      {"from":"beginning","webhook":{"url":"http://127.0.0.1:%d","secrets":["whsec_%s"]}}\
      """
          .formatted(FreePort.find(), "A".repeat(32));

  @TempDir Path folder;

  @Test
  void putIsRefusedUntilASourceIsAdded() throws Exception {
    try (var node = RunningNode.start(folder, NODE)) {
      var refused = put(node, "/subscriptions/billing", WEBHOOK);
      assertThat(refused.statusCode()).isEqualTo(400);
      assertThat(refused.body()).contains(ADVICE);
      assertThat(node.node().fault()).isEmpty();

      assertThat(put(node, "/sources/" + UUID.randomUUID(), "").statusCode()).isBetween(200, 204);

      assertThat(put(node, "/subscriptions/billing", WEBHOOK).statusCode()).isEqualTo(201);
      assertThat(node.node().fault()).isEmpty();
    }
  }

  @Test
  void storedSubscriptionIsAnOutageOnceTheLastUpstreamIsRemoved() throws Exception {
    try (var node = RunningNode.start(folder, NODE + OWN)) {
      assertThat(put(node, "/subscriptions/billing", WEBHOOK).statusCode()).isEqualTo(201);
    }

    try (var node = RunningNode.start(folder, NODE)) {
      assertThat(get(node.console("/health/ready")).statusCode()).isEqualTo(503);
      assertThat(get(node.consumer("/health/ready")).body()).contains("billing", ADVICE);
      assertThat(get(node.producer("/health/ready")).statusCode()).isEqualTo(200);
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void workerIsRefusedUntilTheNodeHasAnUpstream() throws Exception {
    try (var server = PostgresServer.with("fsync=off")) {
      var file = NODE + "database: " + server.url() + "\n";
      try (var _ = RunningNode.start(folder, file)) {
        assertThatThrownBy(() -> subscribe(server)).hasMessageContainingAll("'billing'", ADVICE);
      }

      try (var node = RunningNode.start(folder, file + OWN)) {
        subscribe(server);
        assertThat(get(node.consumer("/subscriptions/billing")).statusCode()).isEqualTo(200);
      }
    }
  }

  private static void subscribe(PostgresServer server) throws SQLException {
    try (var connection = DriverManager.getConnection(server.url());
        var statement = connection.createStatement()) {
      statement.execute("SELECT inbox.subscribe('billing', ARRAY['order.*'])");
    }
  }

  private static HttpResponse<String> put(RunningNode node, String path, String json)
      throws IOException, InterruptedException {
    return RunningNode.send(
        HttpRequest.newBuilder(URI.create(node.consumer(path)))
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(json)));
  }
}
