package dev.inorder.relay.transport.http;

import static dev.inorder.relay.transport.http.ScriptedServer.contact;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import dev.inorder.event.RelayWord;
import dev.inorder.event.SealingSecret;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.PeerFailed.Kind;
import dev.inorder.peer.ServiceClient.Contact;
import dev.inorder.peer.ServiceClient.NoDelaySockets;
import dev.inorder.relay.Events;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.transport.http.ScriptedServer.Answer;
import dev.inorder.relay.transport.http.ScriptedServer.Asked;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the relay makes of a consumer's answers, on a real connection. */
class HttpInboxTest {
  private static final Duration LONGEST = Duration.ofSeconds(5);
  private static final List<ClaimedEvent> EVENTS = Events.claimed(3);
  private static final Optional<Instant> TIME = Optional.of(Instant.parse("2026-01-02T03:04:05Z"));
  private static final SealingSecret SECRET =
      SealingSecret.parse("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").orElseThrow();
  private static final TraceParent TRACE =
      new TraceParent("00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01");

  @Test
  void aBatchGoesOutByteForByteInItsOrder() {
    try (var server = new ScriptedServer(ignored -> accepted(EVENTS))) {
      assertThat(results(deliver(server))).containsOnly(RelayWord.ACCEPTED).hasSize(3);
      var bodies = EVENTS.stream().map(ClaimedEvent::body).collect(Collectors.joining(","));
      assertThat(server.asked)
          .containsExactly(new Asked("/inbox/batch", "{\"events\":[" + bodies + "]}"));
    }
  }

  @Test
  void theConsumerIsToldWhereTheEventsAreFrom() {
    var source = new SourceId("1ba75bdb-67d0-40af-965d-4caadd4c52d1");
    var mark = new Mark(1, 7, new EventId("A1"));
    var a1 = EVENTS.getFirst();
    var event =
        new ClaimedEvent(
            a1.eventId(),
            a1.flowId(),
            a1.digest(),
            a1.body(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            new Origin(Optional.of(source), Optional.of(mark)));
    try (var server = new ScriptedServer(ignored -> accepted(List.of(event)))) {
      new HttpInbox(contact(server.url()), Optional::empty).deliver(List.of(event), LONGEST);
      assertThat(server.asked.getFirst().path())
          .isEqualTo("/inbox/batch?source=" + source + "&mark=1.7.A1");
    }
  }

  /** One by one and together; without a secret there is no seal. */
  @Test
  void aDeliveryIsSealedOverItsVeryBytes() {
    try (var server = new ScriptedServer(ignored -> accepted(EVENTS))) {
      deliver(server);
      assertThat(server.seals).isEmpty();

      var inbox = new HttpInbox(signed(server), Optional::empty);
      inbox.deliver(EVENTS, LONGEST);
      assertThat(server.seals.getFirst().holds(Instant.now(), "", body(server), List.of(SECRET)))
          .isTrue();
      inbox.deliver(EVENTS.getFirst(), LONGEST);
      assertThat(server.seals.getLast().holds(Instant.now(), "", body(server), List.of(SECRET)))
          .isTrue();
    }
  }

  private static byte[] body(ScriptedServer server) {
    return server.asked.getLast().body().getBytes(UTF_8);
  }

  @Test
  void tracesGoBesideTheEventsInTheirOrder() {
    var events = List.of(EVENTS.get(0), traced(EVENTS.get(1)));
    try (var server = new ScriptedServer(ignored -> accepted(events))) {
      new HttpInbox(contact(server.url()), Optional::empty).deliver(events, LONGEST);
      assertThat(server.asked.getFirst().body())
          .endsWith(events.get(1).body() + "],\"traceparents\":[null,\"" + TRACE + "\"]}");
    }
  }

  @Test
  void theTraceOfAnEventByItselfIsAHeader() {
    var event = traced(EVENTS.getFirst());
    try (var server = new ScriptedServer(ignored -> Answer.json(202, element(event)))) {
      new HttpInbox(contact(server.url()), Optional::empty).deliver(event, LONGEST);
      assertThat(server.asked).containsExactly(new Asked("/inbox", event.body()));
      assertThat(server.traceparents).containsExactly(TRACE.value());
    }
  }

  @Test
  void commitTimesGoBesideTheEventsWhereTheSignatureCoversThem() {
    var events = List.of(EVENTS.get(0), Events.withTimes(EVENTS.get(1), TIME, Optional.empty()));
    try (var server = new ScriptedServer(ignored -> accepted(events))) {
      var inbox = new HttpInbox(signed(server), Optional::empty);
      inbox.deliver(events, LONGEST);
      inbox.deliver(events.get(1), LONGEST);

      var query = "committed_at=2026-01-02T03%3A04%3A05.000Z";
      assertThat(server.asked.getFirst().body())
          .endsWith("}],\"committed_at\":[null,\"2026-01-02T03:04:05.000Z\"]}");
      assertThat(server.asked.getLast().path()).isEqualTo("/inbox?" + query);
      assertThat(server.seals.getLast().holds(Instant.now(), query, body(server), List.of(SECRET)))
          .isTrue();
    }
  }

  private static Contact signed(ScriptedServer server) {
    var open = contact(server.url());
    return new Contact(open.url(), open.token(), open.authorities(), Optional.of(() -> SECRET));
  }

  @Test
  void whoseEventsAreNotTakenIsKnownByTheWord() {
    var answer = Answer.json(403, "{\"code\":\"unknown_source\"}");
    try (var server = new ScriptedServer(ignored -> answer)) {
      assertThatThrownBy(() -> deliver(server))
          .isInstanceOfSatisfying(
              PeerFailed.class, e -> assertThat(e.kind()).isEqualTo(Kind.UNKNOWN_SOURCE));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MISCONFIGURED, 301 302 303 307 308 401 403 404 405 410",
    "PASSING, 402 408 409 429 501 502 503 504",
    "REFUSED, 400 413 415 422",
    "BROKEN, 500"
  })
  void anyOtherStatusIsAFailedTryAndIsSentOnce(Kind kind, String statuses) {
    var headers = Map.of("Location", "/inbox/elsewhere", "Retry-After", "0");
    for (var status : statuses.split(" ", -1)) {
      var answer = new Answer(Integer.parseInt(status), "application/json", headers, "{}");
      try (var server = new ScriptedServer(ignored -> answer)) {
        assertThatThrownBy(() -> deliver(server))
            .hasMessageContaining("status " + status)
            .isInstanceOfSatisfying(PeerFailed.class, e -> assertThat(e.kind()).isEqualTo(kind));
        assertThat(server.asked).hasSize(status.equals("413") ? 2 : 1).doesNotHaveDuplicates();
      }
    }
  }

  @Test
  void aTimeThatTheConsumerNamesIsHandedOn() {
    var headers = Map.of("Retry-After", "7");
    try (var server = new ScriptedServer(ignored -> new Answer(503, "text/plain", headers, ""))) {
      assertThatThrownBy(() -> deliver(server))
          .isInstanceOfSatisfying(
              PeerFailed.class, e -> assertThat(e.retryAfter()).contains(Duration.ofSeconds(7)));
    }
  }

  @Test
  void aPageInPlaceOfAnAnswerIsNotBelieved() {
    var page = "<html>Welcome to the hotel's network</html>";
    assertFails(ignored -> new Answer(200, "text/html", Map.of(), page));
    assertFails(ignored -> Answer.json(200, page));
    assertFails(ignored -> new Answer(200, "text/html", Map.of(), accepted(EVENTS).body()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "[]", "{\"results\":[]}", "{\"results\":{}}", "null"})
  void anAnswerToOtherEventsIsNotBelieved(String body) {
    assertFails(ignored -> Answer.json(200, body));
  }

  @Test
  void aConsumerThatIsNotThereIsAFailedTry() throws IOException {
    int port;
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = socket.getLocalPort();
    }
    var inbox = new HttpInbox(contact(URI.create("http://127.0.0.1:" + port)), Optional::empty);
    assertThatThrownBy(() -> inbox.deliver(EVENTS, LONGEST)).isInstanceOf(PeerFailed.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "HTTP/1.1 200 OK\r\nContent-Ty",
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 500\r\n\r\n{\"res",
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{\"re",
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n5\r\n{\"res",
        "nonsense\r\n\r\n"
      })
  void aConnectionThatIsCutIsAFailedTry(String beginning) throws Exception {
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var server =
          Thread.ofVirtual()
              .start(() -> {
                try (var connection = socket.accept()) {
                  connection.getInputStream().read(new byte[100_000]);
                  connection.getOutputStream().write(beginning.getBytes(UTF_8));
                } catch (IOException e) {
                  throw new IllegalStateException(e);
                }
              });
      var inbox =
          new HttpInbox(
              contact(URI.create("http://127.0.0.1:" + socket.getLocalPort())), Optional::empty);
      assertThatThrownBy(() -> inbox.deliver(EVENTS, LONGEST))
          .isInstanceOf(PeerFailed.class)
          .message()
          .startsWith("no response from http://127.0.0.1:" + socket.getLocalPort())
          .doesNotContain("null", "not found");
      server.join();
    }
  }

  /** More than the buffers of both ends take, so that it cannot even be written. */
  @Test
  void aConsumerThatStopsReadingIsGivenUpInTime() throws IOException {
    var event = EVENTS.getFirst();
    var large =
        new ClaimedEvent(
            event.eventId(),
            event.flowId(),
            event.digest(),
            " ".repeat(16 * 1024 * 1024),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Origin.UNKNOWN);
    try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      var inbox =
          new HttpInbox(
              contact(URI.create("http://127.0.0.1:" + socket.getLocalPort())), Optional::empty);
      assertThatThrownBy(() -> inbox.deliver(List.of(large), Duration.ofMillis(200)))
          .isInstanceOf(PeerFailed.class)
          .hasMessageEndingWith("timeout");
    }
  }

  @Test
  void anEventByItselfGoesOutByteForByteAndIsAnsweredByStatus() {
    var event = EVENTS.getFirst();
    assertThat(alone(Answer.json(202, element(event)))).isEqualTo(RelayWord.ACCEPTED);
    assertThat(alone(Answer.problem(409, "{\"code\":\"sequence_conflict\",\"event_id\":\"A1\"}")))
        .isEqualTo(RelayWord.SEQUENCE_CONFLICT);
    assertThat(alone(Answer.problem(429, "{\"code\":\"inbox_full\",\"event_id\":\"A1\"}")))
        .isEqualTo(RelayWord.INBOX_FULL);
  }

  @Test
  void whoeverAnswers429WithoutThatWordMeansAllThatIsSent() {
    var busy = Answer.problem(429, "{\"code\":\"busy\"}");
    assertThatThrownBy(() -> alone(busy)).isInstanceOf(PeerFailed.class);
  }

  @Test
  void invalidEventCountsOnlyWithItsOwnStatus() {
    var verdict = "{\"code\":\"invalid_event\"}";
    assertThat(alone(Answer.problem(400, verdict))).isEqualTo(RelayWord.INVALID_EVENT);
    assertThatThrownBy(() -> alone(Answer.problem(409, verdict))).isInstanceOf(PeerFailed.class);
  }

  @Test
  void tooLargeIsAVerdictOnlyInTheConsumersOwnWords() {
    var problem = "{\"code\":\"payload_too_large\",\"detail\":\"%s\"}";
    assertThat(alone(Answer.problem(413, problem.formatted("the body may be at most 65536 bytes"))))
        .isEqualTo(RelayWord.INVALID_EVENT);
    assertThatThrownBy(() -> alone(Answer.problem(413, problem.formatted("gateway limit"))))
        .isInstanceOf(PeerFailed.class);
  }

  @Test
  void closingEndsADelivery() throws Exception {
    var asked = new CountDownLatch(1);
    var answer = new CountDownLatch(1);
    try (var server =
        new ScriptedServer(ignored -> {
          asked.countDown();
          answer.await();
          return accepted(EVENTS);
        })) {
      var inbox = new HttpInbox(contact(server.url()), Optional::empty);
      var delivery = CompletableFuture.supplyAsync(() -> inbox.deliver(EVENTS, LONGEST));
      asked.await();
      inbox.close();
      assertThatThrownBy(delivery::join).hasCauseInstanceOf(PeerFailed.class);
      answer.countDown();
    }
  }

  @Test
  void socketsSendAtOnce() throws IOException {
    try (var socket = new NoDelaySockets().createSocket()) {
      assertThat(socket.getTcpNoDelay()).isTrue();
    }
  }

  private static RelayWord alone(Answer answer) {
    var event = EVENTS.getFirst();
    try (var server = new ScriptedServer(ignored -> answer)) {
      var receipt = new HttpInbox(contact(server.url()), Optional::empty).deliver(event, LONGEST);
      assertThat(server.asked).containsExactly(new Asked("/inbox", event.body()));
      return receipt.result();
    }
  }

  private static void assertFails(ScriptedServer.Script script) {
    try (var server = new ScriptedServer(script)) {
      assertThatThrownBy(() -> deliver(server)).isInstanceOf(PeerFailed.class);
      assertThat(server.asked).hasSize(1);
    }
  }

  private static List<Receipt> deliver(ScriptedServer server) {
    return new HttpInbox(contact(server.url()), Optional::empty).deliver(EVENTS, LONGEST);
  }

  private static List<RelayWord> results(List<Receipt> receipts) {
    return receipts.stream().map(Receipt::result).toList();
  }

  private static Answer accepted(List<ClaimedEvent> events) {
    var results = events.stream().map(HttpInboxTest::element).collect(Collectors.joining(","));
    return Answer.json(200, "{\"results\":[" + results + "]}");
  }

  private static ClaimedEvent traced(ClaimedEvent event) {
    return new ClaimedEvent(
        event.eventId(),
        event.flowId(),
        event.digest(),
        event.body(),
        Optional.of(TRACE),
        Optional.empty(),
        Optional.empty(),
        Origin.UNKNOWN);
  }

  private static String element(ClaimedEvent event) {
    return "{\"result\":\"accepted\",\"event_id\":\"%s\",\"digest\":\"%s\"}"
        .formatted(event.eventId(), event.digest());
  }
}
