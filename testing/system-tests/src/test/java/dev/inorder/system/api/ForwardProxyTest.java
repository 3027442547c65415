package dev.inorder.system.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.MockProxy;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Client;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the mock proxy ever sees the name {@code orders.test}. */
class ForwardProxyTest {
  private static final String URL = "http://orders.internal:8081";

  @TempDir Path folder;

  @Test
  void readerNamesTheProxyHidesItsTokenAndCatchesUp() throws IOException {
    var clock = InstantSource.system();
    try (var orders = ServedNode.start(folder, "orders", "", clock);
        var proxy = new MockProxy(orders.producer().url().getPort())) {
      orders.append("A", "placed", "{}");
      proxy.refuseWith(403);
      var upstreams =
          "upstreams: { orders: { url: '%s', token: %s, from: beginning } }"
              .formatted(URL, "t0ken".repeat(4));
      var variables = new Settings(Map.of("HTTP_PROXY", proxy.url()));
      try (var stock = ServedNode.start(folder.resolve("stock"), upstreams, variables, clock)) {
        await()
            .untilAsserted(() ->
                assertThat(stock.consumer().get("/upstreams").body().at("/items/0/error").asText())
                    .contains(
                        "status 403",
                        "the proxy " + proxy.address(),
                        "Bearer ***",
                        "Basic ***",
                        "NO_PROXY"));

        proxy.allow();

        await().until(() -> stock.consumer().get("/projection/A?source=orders").status() == 200);
      }
    }
  }

  @Test
  void relayAndCommandsUseTheProxyExceptForLoopback() throws IOException {
    try (var producer = Served.producer(folder.resolve("producer.db"), 5);
        var consumer = Served.consumer(folder.resolve("consumer.db"), 5);
        var proxy = new MockProxy(producer.port())) {
      var variables = Map.of("http_proxy", proxy.url(), "RELAY_PRODUCER_URL", URL);
      var url = URI.create(URL);
      var command =
          new Client(
              url, Proxies.select(new Settings(variables), url), new ObjectMapper(), ignored -> {});
      var advance =
          "{\"event_id\":\"A1\",\"expected_seq\":0,\"kind\":\"reserved\",\"schema\":1,\"payload\":{\"amount\":3}}";
      assertThat(command.post("/flows/A/advance", advance).status()).isEqualTo(201);

      try (var ignored = Served.relay(producer.port(), consumer.port(), variables)) {
        var inbox = new Client(URI.create("http://127.0.0.1:" + consumer.port()));
        await().until(() -> inbox.get("/inbox/A1").status() == 200);
      }

      assertThat(proxy.heads())
          .hasSizeGreaterThan(1)
          .allMatch(head -> head.matches("(?s)\\w+ " + URL + "/.*"));
    }
  }
}
