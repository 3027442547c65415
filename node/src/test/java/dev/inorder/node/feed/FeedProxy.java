package dev.inorder.node.feed;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A reverse proxy in front of a node's feed. */
final class FeedProxy implements AutoCloseable {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Larger requests get 413. */
  volatile int bodyLimit = Integer.MAX_VALUE;

  /** Larger responses become 504, as on a link that is too slow for them. */
  volatile int responseLimit = Integer.MAX_VALUE;

  /** Whether the producer behaves like one that is too old to store bookmarks. */
  volatile boolean ignoresCopies;

  final AtomicInteger largestBody = new AtomicInteger();
  final AtomicInteger served = new AtomicInteger();

  private final HttpClient client = HttpClient.newHttpClient();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final TestNode upstream;
  private final HttpServer server;

  FeedProxy(TestNode upstream) throws IOException {
    this.upstream = upstream;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext("/", this::forward);
    server.start();
  }

  /** The keys of a node that reads through this proxy. */
  String upstreams() {
    return upstreams(Network.BEGINNING);
  }

  String upstreams(String options) {
    return Network.upstreams(
        upstream
            .asUpstream(options)
            .replace(":" + upstream.port, ":" + server.getAddress().getPort()));
  }

  private void forward(HttpExchange exchange) throws IOException {
    try (exchange) {
      byte[] body = exchange.getRequestBody().readAllBytes();
      largestBody.accumulateAndGet(body.length, Math::max);
      if (body.length > bodyLimit) {
        exchange.sendResponseHeaders(413, -1);
        return;
      }
      if (ignoresCopies) {
        var added = List.of("instance", "bookmark", "replica_types", "stored_types");
        body = MAPPER.writeValueAsBytes(((ObjectNode) MAPPER.readTree(body)).without(added));
      }
      var request =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + upstream.port + exchange.getRequestURI()))
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofByteArray(body));
      var response = client.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
      if (response.body().length > responseLimit) {
        exchange.sendResponseHeaders(504, -1);
        return;
      }
      served.incrementAndGet();
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(response.statusCode(), response.body().length);
      exchange.getResponseBody().write(response.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
    client.shutdownNow();
  }
}
