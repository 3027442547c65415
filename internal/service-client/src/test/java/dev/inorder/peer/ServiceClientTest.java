package dev.inorder.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.peer.ServiceClient.Contact;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the client says before HTTP. */
class ServiceClientTest {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int HANDSHAKE = 22;

  @Test
  void aSideWithAnHttpsUrlIsSpokenToInTls() throws Exception {
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var side =
            new ServiceClient(
                contact(URI.create("https://127.0.0.1:" + listener.getLocalPort())))) {
      var heard = CompletableFuture.supplyAsync(() -> firstByte(listener));
      assertThatThrownBy(() -> side.get("/", PATIENCE)).isInstanceOf(PeerFailed.class);
      assertThat(heard.get()).isEqualTo(HANDSHAKE);
    }
  }

  private static Contact contact(URI url) {
    return new Contact(url, Optional.empty(), Optional.empty(), Optional.empty());
  }

  private static int firstByte(ServerSocket listener) {
    try {
      listener.setSoTimeout((int) PATIENCE.toMillis());
      try (var socket = listener.accept()) {
        return socket.getInputStream().read();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
