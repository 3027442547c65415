package dev.inorder.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.kit.service.Version;
import dev.inorder.peer.ServiceClient.Contact;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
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

  @Test
  void serviceIsToldTheVersionAndRefusesOnlyDistantReleases() throws Exception {
    var echo =
        Route.get(
            Role.ANYBODY,
            "/",
            request -> Response.text(200, "text/plain", request.header(Version.HEADER).orElse("")));
    try (var server = HttpServer.start("127.0.0.1", 0, List.of(echo), ignored -> {});
        var client = new ServiceClient(contact(URI.create("http://127.0.0.1:" + server.port())))) {
      assertThat(client.get("", PATIENCE).text()).isEqualTo(Version.CURRENT);
      for (int distance = -2; distance <= 2; distance++) {
        var version =
            ReleaseNumber.CURRENT.major() + "." + (ReleaseNumber.CURRENT.minor() + distance);
        var reply = ask(server.port(), version);
        assertThat(reply.body()).contains(version);
        assertThat(reply.body().contains(Version.UPGRADE_STEP))
            .as(version)
            .isEqualTo(Math.abs(distance) > 1);
        assertThat(reply.statusCode()).isEqualTo(Math.abs(distance) > 1 ? 400 : 200);
      }
    }
  }

  private static HttpResponse<String> ask(int port, String version) throws Exception {
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/"))
              .header(Version.HEADER, version);
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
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
