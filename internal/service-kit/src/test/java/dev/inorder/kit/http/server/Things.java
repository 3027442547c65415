package dev.inorder.kit.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** A small service on a free port, to try the server with. */
final class Things implements AutoCloseable {
  static final int LIMIT = 100;

  /** Characters of its longest answer, of which a connection holds only a part. */
  static final int LONG = 32 * 1024 * 1024;

  /** Connections that it has at once. */
  static final int CONNECTIONS = 100;

  final List<HttpEvent> events = Collections.synchronizedList(new ArrayList<>());
  final CountDownLatch held = new CountDownLatch(1);
  final CountDownLatch release = new CountDownLatch(1);
  final HttpServer server;
  private final int port;

  private Things(BodyReader.Limits limits, ResponseMemory answers, LineStreams lines) {
    this.server =
        new HttpServer(
                Entrance.open("127.0.0.1", 0),
                this::routes,
                new Shared(events::add, limits, answers, lines),
                () -> CONNECTIONS)
            .listen(HttpServer.Listening.AT_ONCE);
    this.port = server.port();
  }

  static Things start() {
    return startWithBodiesWithin(BodyReader.DEADLINE);
  }

  static Things startWithBodiesWithin(Duration deadline) {
    return new Things(limits(deadline, BodyMemory.ofHeap()), ResponseMemory.ofHeap(), lines());
  }

  static Things startWithMemory(BodyMemory memory) {
    return new Things(limits(BodyReader.DEADLINE, memory), ResponseMemory.ofHeap(), lines());
  }

  static Things startWithMemory(ResponseMemory memory) {
    return new Things(limits(BodyReader.DEADLINE, BodyMemory.ofHeap()), memory, lines());
  }

  static Things startWithSilenceOf(Duration silence) {
    var limits = limits(BodyReader.DEADLINE, BodyMemory.ofHeap());
    return new Things(limits, ResponseMemory.ofHeap(), new LineStreams(silence));
  }

  int port() {
    return port;
  }

  @Override
  public void close() {
    release.countDown();
    server.close();
  }

  private List<Route> routes() {
    return List.of(
        Route.get(
            Role.ANYBODY,
            "/things",
            Set.of("color", "size"),
            request -> say("found", request.query())),
        Route.get(Role.ANYBODY, "/things/{id}", request -> say("id", request.path("id"))),
        Route.post(
            Role.ANYBODY, "/things/{id}", request -> say("size", request.json(LIMIT).length)),
        Route.post(
            Role.ANYBODY,
            "/optional",
            request -> say("sent", request.optionalJson(LIMIT).isPresent())),
        Route.post(Role.ANYBODY, "/lines", request -> say("size", request.json(LIMIT).length))
            .orLines(ignored -> this::answer),
        Route.get(Role.ANYBODY, "/held", ignored -> hold()),
        Route.post(
            Role.ANYBODY,
            "/waiting",
            request -> {
              request.beginWait(Duration.ofMinutes(1), Role.FEED, request.json(LIMIT).length);
              return hold();
            }),
        Route.get(
            Role.ANYBODY, "/long", ignored -> Response.text(200, "text/plain", "x".repeat(LONG))),
        Route.post(
            Role.WRITE,
            "/long",
            request ->
                Response.text(
                    200, "text/plain", "x".repeat(request.json(LIMIT).length * (LONG / LIMIT)))));
  }

  private static BodyReader.Limits limits(Duration deadline, BodyMemory memory) {
    return new BodyReader.Limits(deadline, memory);
  }

  private static LineStreams lines() {
    return new LineStreams(LineStreams.SILENCE);
  }

  /** Each line comes back as a string; some do more. */
  private Stream<TextNode> answer(List<byte[]> lines) {
    var texts = lines.stream().map(line -> new String(line, UTF_8)).toList();
    if (texts.contains("break")) {
      throw new StorageUnavailable("the disk is full");
    }
    if (texts.contains("hold")) {
      hold();
    }
    return texts.stream().map(TextNode::new);
  }

  private Response hold() {
    held.countDown();
    try {
      release.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
    return say("done", true);
  }

  private static Response say(String name, Object value) {
    return Response.json(200, JsonNodeFactory.instance.objectNode().put(name, value.toString()));
  }
}
