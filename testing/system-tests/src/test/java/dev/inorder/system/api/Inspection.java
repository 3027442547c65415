package dev.inorder.system.api;

import static java.util.Comparator.comparing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.system.api.Description.Operation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;

/** Asks a program for what its description says, and notes which of it was given. */
final class Inspection implements AutoCloseable {
  private static final long TOO_LONG = 100_000_000;

  private static final String AUTHORIZATION = "Authorization";

  private static final String UNKNOWN_SOURCE = "?source=9ba75bdb-67d0-40af-965d-4caadd4c52d1";

  private final HttpClient client = HttpClient.newHttpClient();
  private final Served program;
  private final Description description;
  private final Set<String> given = new ConcurrentSkipListSet<>();

  Inspection(Served program) throws IOException, InterruptedException {
    this.program = program;
    var file = send(request("/openapi.json").GET());
    this.description = new Description(file.value());
  }

  /** Every answer that was given, as the description names it. */
  Set<String> given() {
    return given;
  }

  Description description() {
    return description;
  }

  /** A route as a line that names all its parameters, and the role that it needs. */
  static String line(Route route) {
    return route.method()
        + " "
        + route.path()
        + " "
        + route.parameters().stream().filter(name -> !name.equals("*")).sorted().toList()
        + " "
        + (route.role() == Role.ANYBODY ? "" : route.role().name().toLowerCase(Locale.ROOT));
  }

  /** Makes requests one after the other, and checks what comes of each. */
  void ask(List<Asked> requests) throws IOException, InterruptedException {
    List<CompletableFuture<Void>> left = new ArrayList<>();
    for (var asked : requests) {
      if (asked.isLeft()) {
        // These are redeliveries. The next request must not overtake the recording of one.
        var before = read("/acts");
        left.add(CompletableFuture.runAsync(() -> askLater(asked), Thread::startVirtualThread));
        await().pollInterval(Duration.ofMillis(5)).until(() -> !read("/acts").equals(before));
      } else {
        ask(asked);
      }
    }
    left.forEach(CompletableFuture::join);
  }

  /** Posts a request that only sets up a state, so its response needs no example. */
  void prepare(String path, String body) throws IOException, InterruptedException {
    var request = request(path).header("Content-Type", "application/json");
    var response = send(request.POST(BodyPublishers.ofString(body)));
    assertThat(response.status()).as("%s %s", path, response.text()).isBetween(200, 202);
  }

  /** Returns a response that only shows a state, so it needs no example. */
  String read(String path) throws IOException, InterruptedException {
    return send(request(path).GET()).text();
  }

  private void askLater(Asked asked) {
    try {
      ask(asked);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private void ask(Asked asked) throws IOException, InterruptedException {
    var request = request(asked.path());
    var body = asked.body().map(BodyPublishers::ofString).orElseGet(BodyPublishers::noBody);
    request.method(asked.method(), body);
    var header = asked.method().equals("GET") ? "Accept" : "Content-Type";
    request.header(header, asked.type().orElse("application/json"));
    var answer = send(request);
    assertThat(answer.status()).as("%s %s", asked, answer.text()).isEqualTo(asked.status());
    if (answer.type().equals("application/problem+json")) {
      assertThat(answer.word()).isEqualTo(asked.name());
    }
    note(operation(asked.method(), asked.path()), answer, asked.name());
  }

  /** Asks in all the ways that are wrong for every operation. */
  void askWrongly() throws IOException, InterruptedException {
    for (var operation : description.operations()) {
      var nonsense = request(operation.examplePath() + "?nonsense=1");
      var answer = send(nonsense.method(operation.method(), BodyPublishers.noBody()));
      if (operation.isAt("/docs") || operation.isAt("/docs/")) {
        assertThat(answer.status()).as("a page ignores its query").isIn(200, 308);
      } else {
        note(operation, answer);
      }
      askWithoutTheRight(operation);
      if (operation.parameters("query").contains("source")) {
        note(operation, send(request(operation, UNKNOWN_SOURCE, BodyPublishers.noBody())));
      }
      if (!operation.method().equals("GET")) {
        var sound = BodyPublishers.ofString("{}");
        note(operation, send(request(operation, "", sound).header("Sec-Fetch-Site", "same-site")));
      }
      if (operation.hasBody()) {
        var form = BodyPublishers.ofString("a=b");
        var type = "application/x-www-form-urlencoded";
        note(operation, send(request(operation, "", form).setHeader("Content-Type", type)));
        var tooLong = BodyPublishers.fromPublisher(form, TOO_LONG);
        note(operation, send(request(operation, "", tooLong).expectContinue(true)));
      }
    }
  }

  /** Without a token, and with one that may only read. */
  private void askWithoutTheRight(Operation operation) throws IOException, InterruptedException {
    var sound = BodyPublishers.ofString("{}");
    if (!operation.role().isEmpty()) {
      var unknown = send(request(operation, "", sound).setHeader(AUTHORIZATION, "Bearer none"));
      assertThat(unknown.status()).as("%s", operation).isEqualTo(401);
      note(operation, unknown);
    }
    if (!Set.of("", "metrics", "read").contains(operation.role())) {
      var reader = "Bearer " + Served.READER;
      var forbidden = send(request(operation, "", sound).setHeader(AUTHORIZATION, reader));
      assertThat(forbidden.status()).as("%s", operation).isEqualTo(403);
      note(operation, forbidden);
    }
  }

  /** Asks soundly, as the page does, and notes where the program fails. */
  void askWhileBroken(List<Operation> operations) throws IOException, InterruptedException {
    for (var operation : operations) {
      var body =
          operation.hasBody()
              ? BodyPublishers.ofString(operation.exampleBody())
              : BodyPublishers.noBody();
      var answer = send(request(operation, operation.defaultQuery(), body));
      assertThat(answer.status()).as("%s %s", operation, answer).isNotEqualTo(400);
      if (answer.status() >= 500) {
        note(operation, answer);
      }
    }
  }

  private HttpRequest.Builder request(Operation operation, String query, BodyPublisher body) {
    return request(operation.examplePath() + query)
        .header("Content-Type", "application/json")
        .method(operation.method(), body);
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + program.port() + path))
        .header(AUTHORIZATION, "Bearer " + Served.TOKEN);
  }

  private Given send(HttpRequest.Builder request) throws IOException, InterruptedException {
    return Given.read(client.send(request.build(), BodyHandlers.ofInputStream()));
  }

  private void note(Operation operation, Given answer) {
    note(operation, answer, answer.word());
  }

  private void note(Operation operation, Given answer, String name) {
    given.add(operation.check(answer, name));
  }

  private Operation operation(String method, String path) {
    return description.operations().stream()
        .filter(operation -> operation.method().equals(method) && operation.isAt(path))
        .max(comparing(Operation::isExact))
        .orElseThrow();
  }

  @Override
  public void close() {
    client.close();
  }
}
