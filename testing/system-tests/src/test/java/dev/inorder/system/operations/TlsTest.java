package dev.inorder.system.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.kit.http.EntranceSettings;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.kit.service.Settings;
import dev.inorder.kit.service.Settings.SettingsInvalid;
import dev.inorder.kit.tls.Authorities;
import dev.inorder.system.PemFiles;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server with a certificate and a key as PEM files, and what is said where they are wrong. */
@Tag("proof")
class TlsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC", "Ed25519"})
  void whoeverBelievesTheCertificateIsAnsweredAsEver(String algorithm) throws Exception {
    var pem = PemFiles.make(folder, "server", algorithm);
    var entrance = EntranceSettings.read(settings(pem.certificate(), pem.key()), "RELAY", 0);
    var route = Route.post(Role.ANYBODY, "/echo", it -> answer(it.json(100)));
    try (var server = HttpServer.start(entrance, List.of(route), ignored -> {})) {
      var url = URI.create("https://127.0.0.1:%d/echo".formatted(server.port())).toURL();
      assertThatThrownBy(() -> url.openConnection().connect())
          .isInstanceOf(SSLHandshakeException.class);

      var connection = (HttpsURLConnection) url.openConnection();
      connection.setSSLSocketFactory(Authorities.read(pem.certificate()).sockets());
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setRequestProperty("X-HTTP-Method-Override", "GET");
      connection.setDoOutput(true);
      connection.getOutputStream().write("{}".getBytes(UTF_8));
      assertThat(connection.getInputStream()).hasContent("{}");
      assertThat(connection.getHeaderField("Server")).isNull();
    }
  }

  @Test
  void probeByAnAddressThatTheCertificateLacksIsAnswered() throws Exception {
    var pem = PemFiles.make(folder, "server", "EC");
    var entrance = EntranceSettings.read(settings(pem.certificate(), pem.key()), "RELAY", 0);
    var route = Route.get(Role.ANYBODY, "/probe", ignored -> answer(new byte[0]));
    try (var server = HttpServer.start(entrance, List.of(route), ignored -> {});
        var socket =
            Authorities.read(pem.certificate())
                .sockets()
                .createSocket("127.0.0.1", server.port())) {
      socket
          .getOutputStream()
          .write("GET /probe HTTP/1.0\r\nHost: 127.0.0.2\r\n\r\n".getBytes(UTF_8));
      assertThat(socket.getInputStream()).asString(UTF_8).startsWith("HTTP/1.1 200");
    }
  }

  private static Response answer(byte[] body) {
    return Response.text(200, "text/plain", new String(body, UTF_8));
  }

  @Test
  void filesThatCannotBeUsedAreNamedWithTheReason() throws Exception {
    var one = PemFiles.make(folder, "one", "EC");
    var other = PemFiles.make(folder, "other", "EC");
    var old = Files.writeString(folder.resolve("old"), "-----BEGIN EC PRIVATE KEY-----");
    assertRefused(one.certificate(), other.key(), "the private key does not match the certificate");
    assertRefused(one.certificate(), old, "openssl pkcs8 -topk8");
    assertRefused(one.key(), one.key(), "");
    assertRefused(folder.resolve("none"), one.key(), "none");
    var half = new Settings(Map.of("RELAY_TLS_KEY", one.key().toString()));
    assertThatThrownBy(() -> EntranceSettings.read(half, "RELAY", 0))
        .hasMessage("RELAY_TLS_CERTIFICATE and RELAY_TLS_KEY must be set together");
  }

  private static void assertRefused(Path certificate, Path key, String reason) {
    assertThatThrownBy(() -> EntranceSettings.read(settings(certificate, key), "RELAY", 0))
        .isInstanceOf(SettingsInvalid.class)
        .hasMessageContainingAll("RELAY_TLS_CERTIFICATE is \"" + certificate, reason)
        .message()
        .hasLineCount(1);
  }

  private static Settings settings(Path certificate, Path key) {
    return new Settings(
        Map.of("RELAY_TLS_CERTIFICATE", certificate.toString(), "RELAY_TLS_KEY", key.toString()));
  }
}
