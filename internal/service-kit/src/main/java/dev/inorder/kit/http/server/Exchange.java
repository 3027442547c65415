package dev.inorder.kit.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.kit.service.Version;
import java.io.IOException;
import java.io.OutputStream;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One request on its way through the hooks and handlers of {@link JavalinApp}. It gets one
 * response, whatever happens in between.
 */
public final class Exchange {
  private final long start = System.nanoTime();
  private final HttpCall call;
  private final Shared shared;
  private @Nullable Route route;
  private @Nullable BodyReader body;
  private @Nullable Request request;
  private @Nullable Response response;

  Exchange(HttpCall call, Shared shared) {
    this.call = call;
    this.shared = shared;
  }

  HttpCall call() {
    return call;
  }

  /**
   * Refuses a query that the route does not understand, a distant release, and a write from another
   * site's page.
   */
  void admit(Route matched, Map<String, String> encodedPath) {
    route = matched;
    body = new BodyReader(call, shared.limits());
    request = new Request(matched, encodedPath, call, body);
    request
        .header(Version.HEADER)
        .flatMap(ReleaseNumber::parse)
        .ifPresent(Exchange::requireAdjacent);
    if (!matched.method().equals("GET")) {
      OtherSites.refuse(request);
    }
  }

  private static void requireAdjacent(ReleaseNumber caller) {
    if (!caller.isAdjacentTo(ReleaseNumber.CURRENT)) {
      var detail =
          "the caller is Inorder %s, and this service is Inorder %s; %s"
              .formatted(caller, ReleaseNumber.CURRENT, Version.UPGRADE_STEP);
      throw new RequestRejected(ProblemCode.INVALID_REQUEST.problem(detail));
    }
  }

  /** Calls the endpoint of an admitted request. */
  void run() throws InterruptedException {
    var matched = requireNonNull(route);
    var admitted = requireNonNull(request);
    // Only the own server can read a body while it responds.
    if (matched.lines().isPresent()
        && requireNonNull(body).isLines()
        && call instanceof JettyCall own) {
      var lines = matched.lines().get().begin(admitted);
      response = Response.stream(BodyReader.LINES, to -> answerLines(own, lines, to));
    } else {
      response = withPrefix(matched.endpoint().answer(admitted), admitted);
    }
  }

  void refuse(Response refusal) {
    response = refusal;
  }

  void fail(Throwable failure) {
    response = problem(failure).answer();
  }

  /** Frees the request's body, and sends the response. */
  void send() {
    var answer = requireNonNull(response);
    request = null;
    try (var read = body) {
      // A stream may have lines yet to read.
      if (answer.stream().isEmpty() && !call.dropRest()) {
        answer = answer.with("Connection", "close");
      }
    }
    if (route == null) {
      write(answer);
    } else if (answer.stream().isPresent()) {
      sendStream(route, answer);
    } else {
      sendWhole(route, answer);
    }
  }

  private void sendStream(Route matched, Response answer) {
    try {
      write(answer);
    } catch (RuntimeException | Error e) {
      tellFailed(e);
    }
    tellAnswered(matched, answer);
  }

  private void sendWhole(Route matched, Response answer) {
    Runnable sending =
        () -> {
          tellAnswered(matched, answer);
          write(answer);
        };
    if (!shared.memory().send(matched.role(), answer.body().length, sending)) {
      sendWhole(matched, withoutRoom(matched).answer());
    }
  }

  /** What was read can be read again; what was done has to be asked for once more. */
  private static Problem withoutRoom(Route route) {
    var detail = "too many large responses are still being sent to slow clients";
    return route.method().equals("GET")
        ? ProblemCode.STORAGE_UNAVAILABLE.problem(detail)
        : ProblemCode.COMMIT_UNKNOWN.problem(detail + "; retry with the same body");
  }

  private void tellAnswered(Route matched, Response answer) {
    long spent = System.nanoTime() - start;
    shared
        .events()
        .accept(new HttpEvent.Answered(matched.method(), matched.path(), answer.status(), spent));
  }

  private void tellFailed(Throwable failure) {
    shared
        .events()
        .accept(
            route == null
                ? new HttpEvent.Failed("serving", "an unknown path", failure)
                : new HttpEvent.Failed(route.method(), route.path(), failure));
  }

  private static Response withPrefix(Response answer, Request request) {
    var location = answer.headers().getOrDefault("Location", "");
    return location.startsWith("/") ? answer.with("Location", request.prefix() + location) : answer;
  }

  private Problem problem(Throwable failure) {
    return switch (failure) {
      case RequestRejected refused -> refused.problem();
      case InterruptedException ignored -> {
        Thread.currentThread().interrupt();
        yield LineStreams.stopping().problem();
      }
      case StorageUnavailable ignored ->
          ProblemCode.STORAGE_UNAVAILABLE.problem("nothing was written; retry the request later");
      case CommitUnknown ignored -> {
        var detail =
            "the write may or may not have been committed; retry with the same event_id to get the stored outcome";
        yield ProblemCode.COMMIT_UNKNOWN.problem(detail);
      }
      default -> {
        tellFailed(failure);
        yield ProblemCode.INTERNAL.problem("the request failed and nothing was written");
      }
    };
  }

  /** However it ends, the client comes back if it wants to, and says what it has. */
  private void write(Response answer) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Cache-Control", "no-store");
    headers.putAll(answer.headers());
    headers.put("Content-Type", answer.type());
    if (answer.stream().isEmpty()) {
      headers.put("Content-Length", Integer.toString(answer.body().length));
    }
    try {
      var out = call.respond(answer.status(), headers);
      if (!call.method().equals("HEAD")) {
        answer.stream().orElse(to -> to.write(answer.body())).send(out);
      }
    } catch (IOException | StorageUnavailable e) {
      // The client is gone, which is how most streams end, or has to come back later.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Answers lines while they come. What ends that before their end is told by a last line. */
  private void answerLines(JettyCall own, Route.Lines answering, OutputStream to)
      throws IOException {
    var memory = shared.limits().memory();
    try (var in = shared.lines().open(own);
        var ahead = memory.place();
        var reader = new LineReader(Proxied.readAhead(own, in, ahead), memory)) {
      for (var group = reader.next(); !group.isEmpty(); group = reader.next()) {
        var answers = reader.process(group, answering::answer).iterator();
        while (answers.hasNext()) {
          writeLine(answers.next(), to);
        }
        to.flush();
      }
    } catch (RuntimeException | Error e) {
      writeLine(problem(e).document(), to);
    }
  }

  private static void writeLine(JsonNode value, OutputStream to) throws IOException {
    to.write(value.toString().getBytes(UTF_8));
    to.write('\n');
  }
}
