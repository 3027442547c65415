package dev.inorder.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.peer.ServiceClient.Contact;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Responses over a slow link, which take longer than the timeout for silence. */
@Tag("proof")
class SlowResponseTest {
  private static final Duration SILENCE = Duration.ofSeconds(2);
  private static final Duration BETWEEN_CHUNKS = Duration.ofMillis(50);

  @Test
  void responseThatKeepsArrivingIsReadToItsEnd() throws IOException {
    assertThat(post(50, 1_000).text()).hasSize(50_000);
  }

  @Test
  void responseThatDripsIsGivenUp() {
    assertThatThrownBy(() -> post(1_000, 1)).hasMessageContaining("fewer than 500 bytes");
  }

  private static Reply post(int chunks, int bytes) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(200, 0);
            for (int i = 0; i < chunks; i++) {
              exchange.getResponseBody().write(new byte[bytes]);
              exchange.getResponseBody().flush();
              LockSupport.parkNanos(BETWEEN_CHUNKS.toNanos());
            }
          }
        });
    server.start();
    var url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    try (var client =
        new ServiceClient(new Contact(url, Optional.empty(), Optional.empty(), Optional.empty()))) {
      return client.postWhileMoving("fetch", "{}", SILENCE);
    } finally {
      server.stop(0);
    }
  }
}
