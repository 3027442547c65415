package dev.inorder.system.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;

/** An OAuth server on loopback, for the client {@code app} with the secret {@code madeup}. */
final class TokenEndpoint implements AutoCloseable {
  private static final String LOGIN = "Basic YXBwOm1hZGV1cA==";

  private final KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  volatile boolean isRefusing;

  TokenEndpoint() throws IOException, GeneralSecurityException {
    var key = (RSAPublicKey) keys.getPublic();
    var published =
        "{\"keys\":[{\"kty\":\"RSA\",\"kid\":\"k\",\"n\":\"%s\",\"e\":\"AQAB\"}]}"
            .formatted(encode(key.getModulus().toByteArray()));
    server.createContext("/keys", exchange -> respond(exchange, 200, published));
    server.createContext("/token", this::issue);
    server.start();
  }

  String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  private void issue(HttpExchange exchange) throws IOException {
    if (isRefusing || !LOGIN.equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
      respond(exchange, 400, "{\"error\":\"invalid_client\",\"error_description\":\"not madeup\"}");
    } else {
      respond(exchange, 200, "{\"access_token\":\"%s\"}".formatted(token()));
    }
  }

  private String token() throws IOException {
    long now = Instant.now().getEpochSecond();
    var claims =
        "{\"iss\":\"test\",\"aud\":\"kafka\",\"sub\":\"app\",\"iat\":%d,\"exp\":%d}"
            .formatted(now, now + 3600);
    var signed =
        encode("{\"alg\":\"RS256\",\"kid\":\"k\"}".getBytes(UTF_8))
            + "."
            + encode(claims.getBytes(UTF_8));
    try {
      var signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(keys.getPrivate());
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static void respond(HttpExchange exchange, int status, String json) throws IOException {
    try (exchange) {
      var body = json.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
