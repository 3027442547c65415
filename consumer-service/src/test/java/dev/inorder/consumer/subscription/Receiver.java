package dev.inorder.consumer.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.consumer.Reply;
import dev.inorder.fixtures.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpHeaders;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** A webhook endpoint on loopback that records its requests. */
public final class Receiver implements AutoCloseable {
  public static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";

  private final int port = FreePort.find();
  private final List<Received> received = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private Optional<HttpServer> server = Optional.empty();
  private volatile Behaviour behaviour =
      (ignored, exchange) -> exchange.sendResponseHeaders(204, -1);

  public interface Behaviour {
    void respond(Received request, HttpExchange exchange) throws IOException, InterruptedException;
  }

  public record Received(String text, HttpHeaders headers, Instant at) {
    public JsonNode json() {
      return Reply.parse(text);
    }

    public String flow() {
      return json().at("/event/flow_id").asText();
    }

    public int seq() {
      return json().at("/event/seq").asInt();
    }

    /** Such as {@code A2}. */
    public String step() {
      return flow() + seq();
    }

    public String header(String name) {
      return headers.firstValue(name).orElse("");
    }
  }

  public Receiver start() {
    try {
      var started =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 512);
      started.setExecutor(threads);
      started.createContext("/", this::handle);
      started.start();
      server = Optional.of(started);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void stop() {
    server.ifPresent(running -> running.stop(0));
    server = Optional.empty();
  }

  public int port() {
    return port;
  }

  public String url() {
    return "http://127.0.0.1:" + port + "/hook";
  }

  /** The member {@code webhook} of a definition, with more members of its own. */
  public String webhook(String more) {
    return "\"webhook\":{\"url\":\"%s\",\"secrets\":[\"%s\"]%s}".formatted(url(), SECRET, more);
  }

  public void behave(Behaviour now) {
    behaviour = now;
  }

  public void respondWith(Function<Received, Integer> status) {
    behave((request, exchange) -> exchange.sendResponseHeaders(status.apply(request), -1));
  }

  public List<Received> received() {
    return List.copyOf(received);
  }

  public List<String> steps() {
    return received.stream().map(Received::step).toList();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    stop();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      var request =
          new Received(
              new String(exchange.getRequestBody().readAllBytes(), UTF_8),
              HttpHeaders.of(exchange.getRequestHeaders(), (name, value) -> true),
              Instant.now());
      received.add(request);
      behaviour.respond(request, exchange);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
