package dev.inorder.kit.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Problem.ProblemCode;
import dev.inorder.kit.http.Problem.Refused;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/** Turns one request into one answer, whatever happens in between. */
public record Exchange(
    Consumer<HttpEvent> events, BodyReader.Limits limits, ResponseMemory memory, LineStreams lines)
    implements AutoCloseable {
  void handle(Route route, Context context) {
    long start = System.nanoTime();
    var answer = answer(route, context);
    if (answer.stream().isPresent()) {
      begin(answer, context);
      send(route, answer.stream().get(), context);
      tellAnswered(route, answer, start);
    } else {
      sendWhole(route, answer, context, start);
    }
  }

  private void sendWhole(Route route, Response answer, Context context, long start) {
    byte[] body = answer.body();
    Runnable sending =
        () -> {
          begin(answer, context);
          context.res().setContentLength(body.length);
          tellAnswered(route, answer, start);
          send(route, to -> to.write(body), context);
        };
    if (!memory.send(route.role(), body.length, sending)) {
      sendWhole(route, withoutRoom(route).answer(), context, start);
    }
  }

  /** What was read can be read again; what was done has to be asked for once more. */
  private static Problem withoutRoom(Route route) {
    var detail = "too many large responses are still being sent to slow clients";
    return route.method().equals("GET")
        ? ProblemCode.STORAGE_UNAVAILABLE.problem(detail)
        : ProblemCode.COMMIT_UNKNOWN.problem(detail + "; retry with the same body");
  }

  private void tellAnswered(Route route, Response answer, long start) {
    long spent = System.nanoTime() - start;
    events.accept(new HttpEvent.Answered(route.method(), route.path(), answer.status(), spent));
  }

  private Response answer(Route route, Context context) {
    try (var body = new BodyReader(context.req(), limits)) {
      var answer = answer(route, context, body);
      // A stream may have lines yet to read.
      boolean mayGoOn = answer.stream().isPresent() || body.dropRest();
      return mayGoOn ? answer : answer.with("Connection", "close");
    }
  }

  /** Lets those streams end that would go on for as long as their clients send. */
  @Override
  public void close() {
    lines.close();
  }

  private Response answer(Route route, Context context, BodyReader body) {
    try {
      var request = new Request(route, context, body);
      if (!route.method().equals("GET")) {
        OtherSites.refuse(request);
      }
      if (route.lines().isEmpty() || !body.isLines()) {
        return withPrefix(route.endpoint().answer(request), request);
      }
      var lines = route.lines().get().begin(request);
      return Response.stream(BodyReader.LINES, to -> answerLines(route, context, lines, to));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return LineStreams.stopping().problem().answer();
    } catch (RuntimeException | Error e) {
      return problem(route, e).answer();
    }
  }

  private static Response withPrefix(Response answer, Request request) {
    var location = answer.headers().getOrDefault("Location", "");
    return location.startsWith("/") ? answer.with("Location", request.prefix() + location) : answer;
  }

  private Problem problem(Route route, Throwable failure) {
    return switch (failure) {
      case Refused refused -> refused.problem();
      case StorageUnavailable ignored ->
          ProblemCode.STORAGE_UNAVAILABLE.problem("nothing was written; retry the request later");
      case CommitUnknown ignored -> {
        var detail =
            "the write may or may not have been committed; retry with the same event_id to get the stored outcome";
        yield ProblemCode.COMMIT_UNKNOWN.problem(detail);
      }
      default -> {
        events.accept(new HttpEvent.Failed(route.method(), route.path(), failure));
        yield ProblemCode.INTERNAL.problem("the request failed and nothing was written");
      }
    };
  }

  /** Sets all that comes before the body. */
  static void begin(Response answer, Context context) {
    context.header("Cache-Control", "no-store");
    answer.headers().forEach(context::header);
    context.status(answer.status()).contentType(answer.type());
  }

  /** However it ends, the client comes back if it wants to, and says what it has. */
  private void send(Route route, Response.Stream stream, Context context) {
    if (context.method().equals(HandlerType.HEAD)) {
      return;
    }
    try {
      stream.send(context.res().getOutputStream());
    } catch (IOException | StorageUnavailable e) {
      // The client is gone, which is how most streams end, or has to come back later.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      events.accept(new HttpEvent.Failed(route.method(), route.path(), e));
    }
  }

  /** Answers lines while they come. What ends that before their end is told by a last line. */
  private void answerLines(Route route, Context context, Route.Lines answering, OutputStream to)
      throws IOException {
    try (var in = lines.open(context.req());
        var ahead = limits.memory().place();
        var reader = new LineReader(Proxied.readAhead(context.req(), in, ahead), limits.memory())) {
      for (var group = reader.next(); !group.isEmpty(); group = reader.next()) {
        var answers = reader.process(group, answering::answer).iterator();
        while (answers.hasNext()) {
          writeLine(answers.next(), to);
        }
        to.flush();
      }
    } catch (RuntimeException | Error e) {
      writeLine(problem(route, e).document(), to);
    }
  }

  private static void writeLine(JsonNode value, OutputStream to) throws IOException {
    to.write(value.toString().getBytes(UTF_8));
    to.write('\n');
  }

  /** What happened to a request; the service turns it into log lines and metrics. */
  public sealed interface HttpEvent {
    /** Requests are taken from now on. */
    record Serving(String scheme, String host, int port) implements HttpEvent {}

    /** One address sent more than it may, and the request was refused before any route saw it. */
    record TooMany() implements HttpEvent {}

    record Answered(String method, String route, int status, long nanos) implements HttpEvent {}

    /** The service's own code failed; the client was told only that. */
    record Failed(String method, String route, Throwable cause) implements HttpEvent {}
  }
}
