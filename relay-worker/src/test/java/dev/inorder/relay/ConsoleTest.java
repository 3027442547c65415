package dev.inorder.relay;

import static dev.inorder.relay.transport.http.ScriptedServer.contact;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.console.Console;
import dev.inorder.kit.http.server.HttpServer;
import dev.inorder.peer.ServiceClient.Contact;
import dev.inorder.relay.transport.http.ScriptedServer;
import dev.inorder.relay.transport.http.ScriptedServer.Answer;
import dev.inorder.relay.transport.http.ScriptedServer.Asked;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the relay serves under /console/, between two services that are played. */
class ConsoleTest {
  private static final String HOST = "127.0.0.1";
  private static final String REDELIVER = "api/producer/outbox/A1/redeliver";
  private static final String REASON = "{\"actor\":\"anna\",\"reason\":\"repaired\"}";

  private final CountDownLatch happening = new CountDownLatch(1);
  private final ScriptedServer producer = new ScriptedServer(this::produce);
  private final ScriptedServer consumer = new ScriptedServer(ignored -> Answer.json(200, "{}"));
  private final Console console =
      new Console(
          new Contact(
              producer.url(),
              Optional.of(() -> "the relay's own"),
              Optional.empty(),
              Optional.empty()),
          contact(consumer.url()));
  private final HttpServer server = HttpServer.start(HOST, 0, console.routes(), ignored -> {});
  private final HttpClient client = HttpClient.newHttpClient();

  @AfterEach
  void stop() {
    happening.countDown();
    console.close();
    server.close();
    client.close();
    producer.close();
    consumer.close();
  }

  private Answer produce(Asked request) throws InterruptedException {
    if (request.path().contains("after=")) {
      happening.await();
    }
    if (request.path().contains("guarded")) {
      return Answer.problem(401, "{\"code\":\"unauthorized\"}");
    }
    return request.path().startsWith("/timeline")
        ? Answer.json(200, "{\"items\":[],\"next\":\"%d\"}".formatted(happening.getCount()))
        : Answer.problem(404, "{\"code\":\"not_found\"}");
  }

  @ParameterizedTest
  @CsvSource({"'', text/html", "main.js, text/javascript", "console.css, text/css"})
  void aFileIsServedOnceAndThenOnlyComparedAndMayAskNobodyElse(String name, String type)
      throws Exception {
    var first = send(request(name));
    assertThat(first.statusCode()).isEqualTo(200);
    assertThat(header(first, "Content-Type")).startsWith(type);
    assertThat(header(first, "Content-Security-Policy"))
        .startsWith("default-src 'none'")
        .doesNotContain("unsafe", "http:", "https:");

    var again = send(request(name).header("If-None-Match", header(first, "ETag")));
    assertThat(again.statusCode()).isEqualTo(304);
    assertThat(again.body()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Console.class", "none.js", "..%2Fconsole%2Fmain.js"})
  void whatIsNoFileOfThePageIsNotServed(String name) throws Exception {
    assertThat(send(request(name)).statusCode()).isIn(400, 404);
  }

  @Test
  void whoForgetsTheSlashIsLedToThePage() throws Exception {
    var url = URI.create("http://%s:%d/console".formatted(HOST, server.port()));
    var answer = send(HttpRequest.newBuilder(url));
    assertThat(url.resolve(header(answer, "Location")).getPath()).isEqualTo("/console/");
  }

  @Test
  void whatIsAskedIsHandedOnAndAnsweredAsTheServiceDoes() throws Exception {
    var answer = send(request("api/producer/outbox?flow_id=A%26b&limit=5"));
    assertThat(answer.statusCode()).isEqualTo(404);
    assertThat(header(answer, "Content-Type")).isEqualTo("application/problem+json");
    assertThat(answer.body()).isEqualTo("{\"code\":\"not_found\"}");
    assertThat(producer.asked)
        .singleElement()
        .extracting(Asked::path)
        .asString()
        .startsWith("/outbox?")
        .contains("flow_id=A%26b")
        .contains("limit=5");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "api/producer/outbox/claims",
        "api/consumer/inbox",
        "api/consumer/apply",
        "api/producer/readers/billing/fetch"
      })
  void whatIsNotListedIsNotHandedOn(String path) throws Exception {
    assertThat(send(post(path)).statusCode()).isIn(404, 405);
    assertThat(producer.asked).isEmpty();
    assertThat(consumer.asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PUT", "DELETE"})
  void subscriptionDefinitionsAreNotForwarded(String method) throws Exception {
    var request =
        post("api/consumer/subscriptions/mail").method(method, BodyPublishers.ofString("{}"));
    assertThat(send(request).statusCode()).isIn(404, 405);
    assertThat(consumer.asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "resume", "flows/eu%2F42/retry", "flows/A/skip?source=eu"})
  void subscriptionActionIsForwardedWithItsSource(String action) throws Exception {
    var path = "/subscriptions/mail/" + action;
    assertThat(send(post("api/consumer" + path)).statusCode()).isEqualTo(200);
    assertThat(consumer.asked).containsExactly(new Asked(path, REASON));
  }

  @Test
  void deletionOfAReaderIsForwardedWithItsReason() throws Exception {
    send(post("api/producer/readers/billing").method("DELETE", BodyPublishers.ofString(REASON)));
    assertThat(producer.asked).containsExactly(new Asked("/readers/billing", REASON));
  }

  @Test
  void anIdThatWouldLeadElsewhereIsRefused() throws Exception {
    assertThat(send(request("api/producer/flows/%2E%2E/explain")).statusCode()).isEqualTo(400);
    assertThat(send(request("api/producer/flows/a%0Ab/explain")).statusCode()).isEqualTo(400);
    assertThat(producer.asked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"eu%2F42", "..%2Fepoch", "a%3Fb%23", "a%20%2Bb", "%252F", "%241%5C", "%E8%AE%A2"})
  void wideIdIsForwardedAsOnePathSegment(String id) throws Exception {
    send(request("api/producer/flows/" + id + "/explain"));
    assertThat(producer.asked.iterator().next().path()).startsWith("/flows/" + id + "/explain");
  }

  @Test
  void whatIsDoneIsHandedOnUnlessThePageOfAnotherSiteAsksForIt() throws Exception {
    var foreign = send(post(REDELIVER).header("Sec-Fetch-Site", "cross-site"));
    assertThat(foreign.statusCode()).isEqualTo(403);
    assertThat(producer.asked).isEmpty();
    send(post(REDELIVER).header("Sec-Fetch-Site", "same-origin"));
    assertThat(producer.asked).containsExactly(new Asked("/outbox/A1/redeliver", REASON));
  }

  /** Otherwise whoever reaches the relay could do what the relay may do. */
  @Test
  void aServiceSeesWhatWhoeverAsksHasShownAndNeverWhatTheRelayHas() throws Exception {
    send(post(REDELIVER));
    assertThat(producer.authorizations).isEmpty();
    send(post(REDELIVER).header("Authorization", "Bearer anna"));
    send(request("api/producer/overview").header("Authorization", "Basic YTpi"));
    assertThat(producer.authorizations).containsExactly("Bearer anna", "Basic YTpi");
  }

  @Test
  void aBrowserIsAskedForTheTokenThatAServiceWants() throws Exception {
    var answer = send(request("api/producer/flows/guarded"));
    assertThat(answer.statusCode()).isEqualTo(401);
    assertThat(header(answer, "WWW-Authenticate")).startsWith("Basic");
  }

  @Test
  void aServiceThatDoesNotAnswerIsNamed() throws Exception {
    consumer.close();
    var answer = send(request("api/consumer/overview"));
    assertThat(answer.statusCode()).isEqualTo(502);
    assertThat(answer.body()).contains("\"code\":\"no_answer\"", "The consumer is unreachable");
  }

  /** It is woken once to begin with, and once for what happens. */
  @Test
  void aPageIsWokenByWhatHappensAndLetGoAtTheStop() throws Exception {
    var stream = client.send(request("events").build(), BodyHandlers.ofLines()).body();
    var woken = stream.filter("event: change"::equals).iterator();
    woken.next();
    happening.countDown();
    woken.next();
    var end = CompletableFuture.runAsync(() -> woken.forEachRemaining(ignored -> {}));
    console.close();
    end.get(5, TimeUnit.SECONDS);
  }

  @Test
  @Timeout(30)
  void aPageIsToldThatTheProducerIsGone() throws Exception {
    var stream = client.send(request("events").build(), BodyHandlers.ofLines()).body();
    var woken = stream.filter("event: change"::equals).iterator();
    woken.next();
    producer.close();
    woken.next();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(
        URI.create("http://%s:%d/console/%s".formatted(HOST, server.port(), path)));
  }

  private HttpRequest.Builder post(String path) {
    return request(path)
        .header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(REASON));
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  private static String header(HttpResponse<?> answer, String name) {
    return answer.headers().firstValue(name).orElse("");
  }
}
