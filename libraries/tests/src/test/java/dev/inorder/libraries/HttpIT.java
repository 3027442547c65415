package dev.inorder.libraries;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inorder.client.AdvanceFailedException;
import dev.inorder.client.AdvanceResult;
import dev.inorder.client.AdvanceResult.Applied;
import dev.inorder.client.AdvanceResult.Committed;
import dev.inorder.client.AdvanceResult.Discarded;
import dev.inorder.client.AdvanceResult.Refused;
import dev.inorder.client.AdvanceResult.Stale;
import dev.inorder.client.AdvanceResult.Stored;
import dev.inorder.client.AdvanceResult.Unknown;
import dev.inorder.client.EraseFailedException;
import dev.inorder.client.EraseResult;
import dev.inorder.client.Erasure;
import dev.inorder.client.FlowState;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Outbox;
import dev.inorder.client.ProducerClient;
import dev.inorder.client.Stage;
import dev.inorder.client.Violation;
import dev.inorder.client.WebhookVerifier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@EnabledIf(Stack.NEEDED)
@Tag("proof")
class HttpIT {
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final String OTHER_SECRET = "whsec_" + "A".repeat(32);

  private final String flow = Stack.newName();
  private final NewEvent placed = NewEvent.of(flow, "order.placed", "{\"total\":12.50}");
  private final ProducerClient producer = client(Stack.PRODUCER).build();
  private final List<String> bodies = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final URI url;

  HttpIT() throws IOException {
    server =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
    server.start();
    url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void readsOverHttpEqualThoseInSql() throws Exception {
    var id = flow + "/订单 +&?#%";
    var outbox = new Outbox();
    try (var connection = Stack.POOL.getConnection()) {
      for (var name : List.of("placed", "paid", "shipped")) {
        assertThat(producer.readFlow(id, "order"))
            .isEqualTo(outbox.readFlow(connection, id, "order"));
        producer.tryAdvance(
            NewEvent.of(id, "order." + name, "{\"total\":12.50,\"a\":\"\\u0000\"}"));
      }
      assertThat(producer.readFlow(id, "order")).isEqualTo(new FlowState(3, "shipped", List.of()));
      assertThat(producer.readEvents(id, 1))
          .hasSize(2)
          .isEqualTo(outbox.readEvents(connection, id, 1));

      assertThat(producer.readFlow(flow, "log")).isEqualTo(new FlowState(0, "open", null));
      Stack.append("log.line", Collections.nCopies(250, flow));
      assertThat(producer.readEvents(flow, 0))
          .hasSize(250)
          .isEqualTo(outbox.readEvents(connection, flow, 0));
    }
    assertThatThrownBy(() -> producer.readFlow(id, "log"))
        .hasMessageContaining("does not have the type log");
    assertThatThrownBy(() -> client(Stack.CONSUMER).build().readFlow(id, "order"))
        .hasMessageContaining("HTTP 404");
  }

  @Test
  void resultNamesOnlyTheStageThatIsKnown() {
    var event =
        NewEvent.of(flow + "/订单 ?#%", "order.placed", "{\"total\":1}").withEventId(flow + " \"é");
    assertThat(producer.tryAdvance(event)).isEqualTo(new Committed(flow + " \"é", 1));
    assertThat(producer.tryAdvance(event, Stage.ACCEPTED))
        .isInstanceOf(Stored.class)
        .isNotInstanceOf(Committed.class);
    assertThat(producer.tryAdvance(event, Stage.APPLIED)).isEqualTo(new Applied(flow + " \"é", 1));
  }

  @Test
  void builtInFlowWorksToo() {
    var event =
        NewEvent.of(flow, "reserved", "{\"amount\":3}").withExpectedSeq(0).withEventId(flow);
    assertThat(producer.tryAdvance(event)).isEqualTo(new Committed(flow, 1));
  }

  @Test
  void refusalsAreTyped() {
    producer.tryAdvance(placed.withEventId(flow));
    var paid = NewEvent.of(flow, "order.paid", "{}");
    assertThat(producer.tryAdvance(paid.withExpectedSeq(0))).isEqualTo(new Stale(1));
    assertThatThrownBy(() -> producer.advance(paid.withExpectedSeq(0)))
        .isInstanceOfSatisfying(
            AdvanceFailedException.class,
            error -> assertThat(error.result()).isEqualTo(new Stale(1)));
    assertThatThrownBy(() -> producer.erase(Erasure.of(flow + "-unknown", "test", "test")))
        .isInstanceOf(EraseFailedException.class);
    assertThat(refused(producer.tryAdvance(paid.withEventId(flow))).code()).isEqualTo("conflict");
    assertThat(refused(producer.tryAdvance(placed)).code()).isEqualTo("invalid_transition");
    assertThat(refused(ProducerClient.builder(Stack.PRODUCER).build().tryAdvance(paid)).status())
        .isEqualTo(401);
    for (var payload : List.of("{\"total\":-1}", "{\"total\":1,\"total\":2}")) {
      assertThat(
              refused(producer.tryAdvance(NewEvent.of(flow, "order.placed", payload))).violations())
          .extracting(Violation::pointer)
          .containsExactly("/payload/total");
    }
    assertThat(Stack.committed(flow)).hasSize(1);
  }

  @Test
  void lostResponseIsRetriedWithTheSameBodyAndStoresOneEvent() {
    script("lose", "503 commit_unknown", "408 request_timeout", "forward");
    assertThat(client(url).build().tryAdvance(NewEvent.of(flow, "log.line", "{}")))
        .isInstanceOfSatisfying(Committed.class, result -> assertThat(result.seq()).isEqualTo(1));
    assertThat(bodies).hasSize(4).containsOnly(bodies.get(0));
    assertThat(Stack.committed(flow)).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "lose, 401 unauthorized, Unknown",
    "500 internal, 403 forbidden, Unknown",
    "429 backlog_full, 401 unauthorized, Refused",
    "503 commit_unknown, 422 invalid_transition, Refused",
    "lose, 412 stale, Stale",
    "lose, 412 deleted, Unknown",
    "429 backlog_full, 409 damaged_event, Unknown",
    "429 backlog_full, 200 not_inorder, Unknown",
    "202 committed, 401 unauthorized, Committed",
    "202 accepted, 503 retry_in_an_hour, Accepted",
    "429 retry_in_an_hour, forward, Unknown"
  })
  void laterResponseDoesNotHideWhatAnEarlierAttemptMayHaveDone(
      String first, String second, String expected) {
    script(first, second);
    assertThat(
            client(url)
                .build()
                .tryAdvance(placed.withEventId(flow), Stage.APPLIED)
                .getClass()
                .getSimpleName())
        .isEqualTo(expected);
  }

  @Test
  void voidedEventIsNotReportedAsApplied() {
    Stack.request(
        Stack.PRODUCER, "PUT", "/flow-types/" + flow, "{\"type\":\"%s\"}".formatted(flow));
    var event = NewEvent.of(flow, flow + ".unknown_at_the_consumer", "{}").withEventId(flow);
    assertThat(producer.tryAdvance(event, Stage.ACCEPTED))
        .isEqualTo(new AdvanceResult.Accepted(flow, 1));
    Stack.eventually(() ->
        Stack.request(
            Stack.CONSUMER,
            "POST",
            "/inbox/" + flow + "/void",
            "{\"actor\":\"test\",\"reason\":\"test\"}"));
    assertThat(producer.tryAdvance(event, Stage.APPLIED)).isEqualTo(new Discarded(flow, 1));
  }

  @Test
  void erasureIsPreviewedRetriedAndFollowedToItsEnd() {
    producer.tryAdvance(placed);
    var erasure = Erasure.of(flow, "test", "asked");
    assertThat(producer.tryErase(erasure.asDryRun()))
        .isEqualTo(new EraseResult.DryRun(1, Stack.committed(flow).get(0).length()));

    script("lose", "503 commit_unknown", "forward");
    assertThat(client(url).build().tryErase(erasure))
        .isInstanceOfAny(EraseResult.Erasing.class, EraseResult.Erased.class);

    Stack.eventually(
        () -> assertThat(producer.tryErase(erasure)).isEqualTo(new EraseResult.Erased(2)));
    assertThat(Stack.committed(flow)).singleElement().asString().contains("order.@erased");
  }

  @Test
  void erasureIsRefusedOnlyIfNoAttemptCanHaveCommittedIt() {
    var erasure = Erasure.of(flow, "test", "asked");
    assertThat(producer.tryErase(erasure))
        .extracting("status", "code")
        .containsExactly(404, "not_found");
    assertThat(producer.tryErase(Erasure.of("..", "test", "asked")))
        .extracting("status")
        .isEqualTo(400);

    script("503 commit_unknown", "401 unauthorized");
    assertThat(client(url).build().tryErase(erasure)).isInstanceOf(EraseResult.Unknown.class);
  }

  @Test
  void timeoutReturnsTheEventToSendAgain() {
    server.createContext("/", exchange -> exchange.sendResponseHeaders(201, 100));
    var result = client(url).timeout(Duration.ofMillis(200)).build().tryAdvance(placed);
    var event = ((Unknown) result).event();
    assertThat(producer.tryAdvance(event))
        .isEqualTo(new Committed(String.valueOf(event.eventId()), 1));
  }

  @Test
  void interruptEndsTheCallAndStaysSet() {
    script("503 restored");
    var client = client(url).build();
    Thread.currentThread().interrupt();
    assertThat(client.tryAdvance(placed)).isInstanceOf(Unknown.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void invalidSettingsAreRefusedWithoutEchoingSecrets() {
    assertThatIllegalArgumentException().isThrownBy(() -> client(URI.create("localhost:8081")));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> client(url).token("secret\n"))
        .withMessageNotContaining("secret");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new WebhookVerifier(SECRET, "hunter2"))
        .withMessageNotContaining("hunter2");
    assertThatIllegalArgumentException().isThrownBy(WebhookVerifier::new);
  }

  @Test
  void webhookOfTheConsumerIsVerifiedAndParsedExactly() throws Exception {
    var received = new CompletableFuture<Map.Entry<Headers, byte[]>>();
    server.createContext(
        "/",
        exchange -> {
          received.complete(
              Map.entry(exchange.getRequestHeaders(), exchange.getRequestBody().readAllBytes()));
          respond(exchange, 200, "{}");
        });
    Stack.request(
        Stack.CONSUMER,
        "PUT",
        "/subscriptions/" + flow,
        "{\"kinds\":[\"log.%s\"],\"webhook\":{\"url\":\"%s\",\"secrets\":[\"%s\"]}}"
            .formatted(flow, url, SECRET));
    var payload =
        "{\"event\":{\"payload\":{}},\"n\":[12.50,0.1234567890123456789012345],\"é\":\"😀}\"}";
    producer.tryAdvance(
        NewEvent.of(flow, "log." + flow, payload).withEventId(flow).withTraceparent(Stack.TRACE));
    var headers = received.get(90, TimeUnit.SECONDS).getKey();
    var body = received.get().getValue();

    var webhook = new WebhookVerifier(OTHER_SECRET, SECRET).verify(headers::getFirst, body);
    assertThat(webhook.event())
        .extracting("flowId", "seq", "eventId", "kind", "schema", "payload")
        .containsExactly(flow, 1L, flow, "log." + flow, 1, payload);
    assertThat(webhook)
        .extracting("id", "state", "previousSeq")
        .containsExactly(headers.getFirst("webhook-id"), "open", 0L);

    var committedAt =
        Stack.request(Stack.PRODUCER, "GET", "/outbox/" + flow, "").path("committed_at");
    assertThat(webhook.event())
        .extracting("committedAt", "traceparent", "attempt")
        .containsExactly(Instant.parse(committedAt.asText()), Stack.TRACE, 1);

    var verifier = new WebhookVerifier(SECRET);
    var altered = new String(body, UTF_8).replace("12.50", "12.51").getBytes(UTF_8);
    var late = Clock.offset(Clock.systemUTC(), Duration.ofMinutes(6));
    assertThatThrownBy(() -> verifier.verify(headers::getFirst, altered))
        .hasMessageContaining("No signature");
    assertThatThrownBy(() -> new WebhookVerifier(OTHER_SECRET).verify(headers::getFirst, body))
        .hasMessageContaining("No signature");
    assertThatThrownBy(() -> new WebhookVerifier(late, SECRET).verify(headers::getFirst, body))
        .hasMessageContaining("clocks");
    assertThatThrownBy(() -> verifier.verify(name -> null, body)).hasMessageContaining("missing");
  }

  private static ProducerClient.Builder client(URI url) {
    return ProducerClient.builder(url).token(Stack.TOKEN).timeout(Duration.ofSeconds(90));
  }

  private static Refused refused(AdvanceResult result) {
    assertThat(result).isInstanceOf(Refused.class);
    return (Refused) result;
  }

  /**
   * Each step forwards a request to the producer, does so and loses the response, or responds with
   * a status and code.
   */
  private void script(String... steps) {
    server.createContext(
        "/",
        exchange -> {
          var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
          var step = steps[bodies.size()].split(" ", 2);
          bodies.add(body);
          if (step.length == 1) {
            var response =
                Stack.request(Stack.PRODUCER, "POST", exchange.getRequestURI().toString(), body);
            if (step[0].equals("forward")) {
              respond(exchange, 200, response.toString());
            }
            exchange.close();
            return;
          }
          exchange
              .getResponseHeaders()
              .set("Retry-After", step[1].equals("retry_in_an_hour") ? "3600" : "0");
          respond(
              exchange,
              Integer.parseInt(step[0]),
              step[0].equals("202")
                  ? "{\"event\":{\"event_id\":\"%s\",\"seq\":1},\"reached\":\"%s\"}"
                      .formatted(flow, step[1])
                  : step[1].equals("deleted")
                      ? "{\"code\":\"stale\",\"base_seq\":1}"
                      : "{\"code\":\"%s\"}".formatted(step[1]));
        });
  }

  private static void respond(HttpExchange exchange, int status, String body) throws IOException {
    try (exchange) {
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
