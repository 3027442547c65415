package dev.inorder.relay.transport.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.inorder.event.Seal;
import dev.inorder.peer.ServiceClient.Contact;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;

/** A server that answers as it is told, and remembers what it was asked. */
public final class ScriptedServer implements AutoCloseable {
  public final List<Asked> asked = Collections.synchronizedList(new ArrayList<>());

  /** The header of each request that had one. */
  public final List<String> traceparents = Collections.synchronizedList(new ArrayList<>());

  /** The same of what was shown. */
  public final List<String> authorizations = Collections.synchronizedList(new ArrayList<>());

  /** The seal of each request that had one. */
  public final List<Seal> seals = Collections.synchronizedList(new ArrayList<>());

  private final HttpServer server;

  /** Says how a request is answered; it may take its time. */
  @FunctionalInterface
  public interface Script {
    Answer answer(Asked request) throws InterruptedException;
  }

  public ScriptedServer(Script script) {
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext(
        "/",
        exchange -> {
          var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          var request = new Asked(exchange.getRequestURI().toString(), body);
          asked.add(request);
          traceparents.addAll(exchange.getRequestHeaders().getOrDefault("Traceparent", List.of()));
          authorizations.addAll(
              exchange.getRequestHeaders().getOrDefault("Authorization", List.of()));
          Seal.read(name -> Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)))
              .ifPresent(seals::add);
          var answer = answer(script, request);
          exchange.getResponseHeaders().set("Content-Type", answer.type());
          answer.headers().forEach(exchange.getResponseHeaders()::set);
          var bytes = answer.body().getBytes(UTF_8);
          exchange.sendResponseHeaders(answer.status(), bytes.length == 0 ? -1 : bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
    server.start();
  }

  /**
   * A request.
   *
   * @param path with the query, where there is one
   */
  public record Asked(String path, String body) {}

  /** What it is answered with. */
  public record Answer(int status, String type, Map<String, String> headers, String body) {
    public static Answer json(int status, String body) {
      return new Answer(status, "application/json", Map.of(), body);
    }

    public static Answer problem(int status, String body) {
      return new Answer(status, "application/problem+json", Map.of(), body);
    }
  }

  private static Answer answer(Script script, Asked request) {
    try {
      return script.answer(request);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
  }

  /** A service that wants no token and no signature. */
  public static Contact contact(URI url) {
    return new Contact(url, Optional.empty(), Optional.empty(), Optional.empty());
  }
}
