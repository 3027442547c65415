package dev.inorder.node;

import static dev.inorder.node.RunningNode.get;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.FreePort;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.http.server.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeTest {
  private static final String ORDERS = "name: orders\nports: 0\n";

  @Test
  void eachPortHasItsOwnHealthAndMetrics(@TempDir Path folder) throws Exception {
    RunningNode.defineOrders(folder);
    try (var node = RunningNode.start(folder, ORDERS)) {
      assertThat(node.place("A")).isEqualTo(201);

      for (var url : List.of(node.producer(""), node.consumer(""), node.console(""))) {
        assertThat(get(url + "/health/ready").statusCode()).isEqualTo(200);
      }
      assertThat(get(node.producer("/metrics")).body()).contains("/flows/{flow_id}/advance");
      assertThat(get(node.consumer("/metrics")).body()).doesNotContain("/advance");
      assertThat(get(node.console("/metrics")).body()).doesNotContain("/advance");
      assertThat(get(node.console("/console/api/producer/flows/A")).body()).contains("order");
    }
    assertThat(folder.resolve("data/orders/producer.db")).exists();
    assertThat(folder.resolve("data/orders/consumer.db")).exists();
  }

  @Test
  void tokensGuardAllThreePorts(@TempDir Path folder) throws Exception {
    var token = "0123456789abcdef";
    try (var node = RunningNode.start(folder, ORDERS + "tokens: { read: %s }".formatted(token))) {
      for (var url :
          List.of(
              node.producer("/outbox"),
              node.consumer("/inbox"),
              node.console("/console/api/consumer/inbox"))) {
        var request =
            HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + token);
        assertThat(get(url).statusCode()).isEqualTo(401);
        assertThat(RunningNode.send(request).statusCode()).isEqualTo(200);
      }
    }
  }

  @Test
  void withoutTokensEveryPortRefusesAForeignHost(@TempDir Path folder) throws Exception {
    try (var node = RunningNode.start(folder, ORDERS + "allowed_hosts: [orders.example]")) {
      for (var url :
          List.of(
              node.producer("/outbox"),
              node.producer("/metrics"),
              node.consumer("/inbox"),
              node.consumer("/health/ready"),
              node.console("/console/"),
              node.console("/console/api/consumer/inbox"))) {
        assertThat(getWithHost(url, "foreign.example"))
            .startsWith("HTTP/1.1 403")
            .contains("foreign.example", "add it to allowed_hosts");
        assertThat(getWithHost(url, "orders.example")).startsWith("HTTP/1.1 200");
      }
    }
  }

  /** The JDK's client does not let its caller set this header. */
  private static String getWithHost(String url, String host) throws IOException {
    var uri = URI.create(url);
    try (var socket = new Socket(InetAddress.ofLiteral(uri.getHost()), uri.getPort())) {
      var head =
          "GET " + uri.getPath() + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  /** A second start needs the same ports and the locks of both files. */
  @ParameterizedTest
  @ValueSource(strings = {"consumer", "console"})
  void portInUseClosesWhatWasStarted(String busy, @TempDir Path folder) throws Exception {
    var other = busy.equals("consumer") ? "console" : "consumer";
    String file;
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      file =
          "name: orders\nports: { producer: %d, %s: %d, %s: 0 }"
              .formatted(FreePort.find(), busy, taken.getLocalPort(), other);
      assertThatThrownBy(() -> RunningNode.start(folder, file))
          .isInstanceOf(HttpServer.CannotListen.class)
          .hasMessageContaining(taken.getLocalPort() + " is in use");
    }
    try (var node = RunningNode.start(folder, file)) {
      assertThat(get(node.console("/health/ready")).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void anotherNameOnTheSameFilesIsRefused(@TempDir Path folder) throws Exception {
    var rest = "\nports: 0\ndatabase: shared";
    RunningNode.start(folder, "name: one" + rest).close();

    assertThatThrownBy(() -> RunningNode.start(folder, "name: two" + rest))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("belong to the service one, not to two");

    RunningNode.start(folder, "name: one" + rest).close();
  }

  @Test
  void unusableInboxClosesTheProducer(@TempDir Path folder) throws Exception {
    var file =
        "name: orders\nports: { producer: %d, consumer: 0, console: 0 }".formatted(FreePort.find());
    var inbox = Files.createDirectories(folder.resolve("data/orders")).resolve("consumer.db");
    Files.writeString(inbox, "not a database".repeat(100));

    assertThatThrownBy(() -> RunningNode.start(folder, file)).isInstanceOf(DatabaseUnusable.class);

    Files.delete(inbox);
    try (var node = RunningNode.start(folder, file)) {
      assertThat(get(node.console("/health/ready")).statusCode()).isEqualTo(200);
    }
  }
}
