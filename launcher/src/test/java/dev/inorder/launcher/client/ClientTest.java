package dev.inorder.launcher.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import org.junit.jupiter.api.Test;

class ClientTest {
  @Test
  void whoIsInterruptedStaysSo() {
    var client = new Client(URI.create("http://127.0.0.1:1"));
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> client.get("/"))
        .hasMessage("interrupted while waiting for the response");
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void anUnauthorizedPostHasItsStatus() throws IOException {
    assertThat(postAndRespond("401 Unauthorized\r\nContent-Length: 0\r\n\r\n").status())
        .isEqualTo(401);
  }

  @Test
  void aTruncatedBodyIsNoResponse() {
    assertThatThrownBy(() -> postAndRespond("200 OK\r\nContent-Length: 9\r\n\r\n{}"))
        .isInstanceOf(UncheckedIOException.class);
  }

  @Test
  void putSucceedsAfterTheServerHasClosedAKeptConnection() throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var client = new Client(URI.create("http://127.0.0.1:" + server.getLocalPort()));
      for (int i = 0; i < 2; i++) {
        respondOnce(server, "200 OK\r\nContent-Length: 2\r\n\r\n{}");
        assertThat(client.put("/", "{}").status()).isEqualTo(200);
      }
    }
  }

  private static Client.Reply postAndRespond(String response) throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      respondOnce(server, response);
      return new Client(URI.create("http://127.0.0.1:" + server.getLocalPort())).post("/", "{}");
    }
  }

  private static void respondOnce(ServerSocket server, String response) {
    Thread.startVirtualThread(() -> {
      try (var socket = server.accept()) {
        socket.getOutputStream().write(("HTTP/1.1 " + response).getBytes(UTF_8));
        socket.shutdownOutput();
        socket.getInputStream().transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }
}
