package dev.inorder.launcher.subscription;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.event.Limits;
import dev.inorder.event.Seal;
import dev.inorder.event.SealingSecret;
import dev.inorder.launcher.terminal.ExactJson;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Receives webhooks on a free loopback port, and verifies them with a random secret. */
final class WebhookReceiver implements AutoCloseable {
  static final String HOST = "127.0.0.1";

  private static final int SECRET_BYTES = 32;

  private final String secret = newSecret();
  private final List<SealingSecret> secrets = List.of(SealingSecret.parse(secret).orElseThrow());
  private final HttpServer server;
  private final Predicate<JsonNode> handler;

  /**
   * Starts to serve.
   *
   * @param handler gets each verified body, and returns whether to acknowledge it
   */
  WebhookReceiver(Predicate<JsonNode> handler) throws IOException {
    this.handler = handler;
    this.server = HttpServer.create(new InetSocketAddress(HOST, 0), 0);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext("/", this::receive);
    server.start();
  }

  String url() {
    return "http://" + HOST + ":" + server.getAddress().getPort() + "/";
  }

  String secret() {
    return secret;
  }

  private void receive(HttpExchange exchange) throws IOException {
    try (exchange) {
      // A longer body is truncated, and then fails verification.
      var body = exchange.getRequestBody().readNBytes(Limits.TYPED_BODY_BYTES);
      boolean isSigned =
          Seal.read(name -> Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)))
              .filter(seal -> seal.signs(Instant.now(), body, secrets))
              .isPresent();
      exchange.sendResponseHeaders(isSigned ? handle(body) : 401, -1);
    }
  }

  private int handle(byte[] body) throws IOException {
    return handler.test(ExactJson.MAPPER.readTree(body)) ? 204 : 503;
  }

  @Override
  public void close() {
    server.stop(0);
  }

  private static String newSecret() {
    var key = new byte[SECRET_BYTES];
    new SecureRandom().nextBytes(key);
    return "whsec_" + Base64.getEncoder().encodeToString(key);
  }
}
