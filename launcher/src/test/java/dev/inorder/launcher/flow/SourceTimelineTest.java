package dev.inorder.launcher.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.launcher.client.Servers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class SourceTimelineTest {
  @Test
  void newEffectIsShownAfterRetentionDeletedEarlierOnes() throws IOException {
    var effects = new AtomicReference<>("{\"seq\":1},{\"seq\":2}");
    var consumer = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    consumer.createContext(
        "/",
        exchange -> {
          var items = exchange.getRequestURI().getPath().equals("/effects") ? effects.get() : "";
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(("{\"items\":[" + items + "]}").getBytes(UTF_8));
          }
        });
    consumer.start();
    try {
      var servers =
          CommandLine.populateCommand(
              new Servers(), "--consumer=http://127.0.0.1:" + consumer.getAddress().getPort());
      var timeline = new SourceTimeline(servers.consumer(), "orders", Optional.empty());
      assertThat(timeline.get()).hasSize(2);

      effects.set("{\"seq\":2},{\"seq\":3}");
      assertThat(timeline.get()).map(entry -> entry.path("seq").asInt()).containsExactly(3);
    } finally {
      consumer.stop(0);
    }
  }
}
