package dev.inorder.kit.http.server;

import static dev.inorder.kit.http.server.RawClient.head;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class HttpFailureTest {
  private final List<HttpEvent> events = Collections.synchronizedList(new ArrayList<>());

  @Test
  void aRefusalIsAnsweredAsItSays() throws IOException {
    var problem = ProblemCode.UNAUTHORIZED.problem("say who you are");
    var answer = failing(new RequestRejected(problem)).isProblem(401, "unauthorized");
    assertThat(answer.json().path("detail").asText()).isEqualTo("say who you are");
    assertThat(failures()).isEmpty();
  }

  @Test
  void aStorageThatIsNotAvailableMayBeAskedAgain() throws IOException {
    var answer = failing(new StorageUnavailable("the disk is full"));
    answer.isProblem(503, "storage_unavailable");
    assertThat(answer.body()).contains("nothing was written");
  }

  @Test
  void aCommitThatIsNotKnownIsAnsweredAsNotKnown() throws IOException {
    var answer = failing(new CommitUnknown(new IllegalStateException("input/output error")));
    answer.isProblem(503, "commit_unknown");
    assertThat(answer.body()).contains("retry with the same event_id");
  }

  @Test
  void aFailureOfOurCodeIsToldToUsAndNotToTheClient() throws IOException {
    var failure = new IllegalStateException("a secret of the service");
    var answer = failing(failure).isProblem(500, "internal");
    assertThat(answer.body()).doesNotContain("secret").doesNotContain("IllegalState");
    assertThat(failures()).containsExactly(failure);
  }

  @Test
  void anErrorOfTheMachineHasTheShapeOfEveryProblem() throws IOException {
    var failure = new StackOverflowError();
    failing(failure).isProblem(500, "internal");
    assertThat(failures()).containsExactly(failure);
  }

  @Test
  void failureThatJavalinTakesForAClientTimeoutIsOurOwn() throws IOException {
    var failure = new CompletionException(new IOException(new TimeoutException()));
    failing(failure).isProblem(500, "internal");
    assertThat(failures()).containsExactly(failure);
  }

  @Test
  void failureWhileSendingIsNoSuccess() throws IOException {
    var route = Route.get(Role.ANYBODY, "/", ignored -> Response.text(200, "text/plain", "done"));
    Consumer<HttpEvent> broken =
        event -> {
          if (event instanceof HttpEvent.Answered) {
            throw new IllegalStateException("the metrics are broken");
          }
        };
    try (var server = HttpServer.start("127.0.0.1", 0, List.of(route), broken)) {
      assertThat(RawClient.ask(server.port(), head("GET / HTTP/1.1", "Host: x")).status())
          .isEqualTo(500);
    }
  }

  @Test
  void aStreamThatFailsEndsAndOnlyAFailureOfOurCodeIsToldToUs() throws IOException {
    var failure = new IllegalStateException("a secret of the service");
    for (var cause : List.of(new StorageUnavailable("too many reads"), failure)) {
      var answer = asking(ignored -> Response.events(_ -> failWith(cause)));
      assertThat(answer.status()).isEqualTo(200);
      assertThat(answer.body()).doesNotContain("secret");
    }
    assertThat(failures()).containsExactly(failure);
  }

  @Test
  void whoeverStillWaitsAtTheStopMayAskAgain() throws IOException {
    var answer = asking(ignored -> interrupted()).isProblem(503, "storage_unavailable");
    assertThat(answer.body()).contains("the service is stopping");
    assertThat(asking(ignored -> Response.events(_ -> interrupted())).status()).isEqualTo(200);
    assertThat(failures()).isEmpty();
  }

  private static Response interrupted() throws InterruptedException {
    throw new InterruptedException();
  }

  private RawClient.Response failing(Throwable failure) throws IOException {
    return asking(ignored -> failWith(failure));
  }

  private RawClient.Response asking(Route.Endpoint endpoint) throws IOException {
    var route = Route.get(Role.ANYBODY, "/", endpoint);
    try (var server = HttpServer.start("127.0.0.1", 0, List.of(route), events::add)) {
      return RawClient.ask(server.port(), head("GET / HTTP/1.1", "Host: x"));
    }
  }

  private List<Throwable> failures() {
    return events.stream()
        .filter(HttpEvent.Failed.class::isInstance)
        .map(event -> ((HttpEvent.Failed) event).cause())
        .toList();
  }

  private static Response failWith(Throwable failure) {
    switch (failure) {
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> throw new IllegalArgumentException(failure);
    }
  }
}
