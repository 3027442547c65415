package dev.inorder.relay.transport.http;

import static dev.inorder.relay.transport.http.ScriptedServer.contact;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.RelayWord;
import dev.inorder.event.SourceId;
import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.Events;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Outbox.Claim;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.Outbox.ReportResult;
import dev.inorder.relay.transport.http.ScriptedServer.Answer;
import dev.inorder.relay.transport.http.ScriptedServer.Asked;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the relay asks the producer, on a real connection. */
class HttpOutboxTest {
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  @Test
  void aClaimComesWithItsEventsAsTheProducerWroteThem() {
    var event = Events.claimed(1).getFirst();
    var body = event.body().replace("\"", "\\\"");
    var answer =
        """
        {"claim":"c1","lease_ms":10000,"goes_on":true,"events":[{"event_id":"A1","flow_id":"A",
        "seq":1,"digest":"%s","body":"%s"}]}\
        """
            .formatted(event.digest(), body);
    try (var server = new ScriptedServer(ignored -> Answer.json(200, answer));
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      assertThat(outbox.claim(7, PATIENCE))
          .isEqualTo(new Claim("c1", Duration.ofSeconds(10), List.of(event), true));
      assertThat(server.asked)
          .containsExactly(new Asked("/outbox/claims", "{\"max\":7,\"wait_ms\":5000}"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01" | true
          "00-0-0-00" | false
          {"no":["text"]} | false
          """)
  void anEventComesWithItsTraceOrWithNoneWhereThatCannotBeRead(String trace, boolean isOne) {
    var event = Events.claimed(1).getFirst();
    var answer =
        """
        {"claim":"c1","lease_ms":10000,"goes_on":true,"events":[{"event_id":"A1","flow_id":"A",
        "digest":"%s","body":"{}","traceparent":%s}]}\
        """
            .formatted(event.digest(), trace);
    try (var server = new ScriptedServer(ignored -> Answer.json(200, answer));
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      assertThat(outbox.claim(7, PATIENCE).events().getFirst().trace().isPresent())
          .isEqualTo(isOne);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "[]",
        "no",
        "{\"claim\":\"c1\",\"events\":[]}",
        "{\"claim\":\"c1\",\"goes_on\":true,\"events\":[]}",
        "{\"claim\":\"c1\",\"lease_ms\":0,\"goes_on\":true,\"events\":[]}",
        "{\"claim\":\"c1\",\"lease_ms\":9,\"goes_on\":true,\"events\":[{\"event_id\":\"A1\"}]}"
      })
  void anAnswerThatIsNoClaimIsAFailedTry(String answer) {
    try (var server = new ScriptedServer(ignored -> Answer.json(200, answer));
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      assertThatThrownBy(() -> outbox.claim(7, PATIENCE)).isInstanceOf(PeerFailed.class);
    }
  }

  @Test
  void onlyADeliveredEventIsReportedWithItsDigest() {
    var events = Events.claimed(2);
    var receipts =
        List.of(
            new Receipt(events.getFirst(), RelayWord.DUPLICATE),
            new Receipt(events.getLast(), RelayWord.ID_CONFLICT));
    try (var server =
            new ScriptedServer(ignored -> Answer.json(200, "{\"kept\":2,\"left_out\":[]}"));
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      var report = new Report(Optional.of("c1"), receipts, Optional.empty());
      assertThat(outbox.report(report)).isEqualTo(ReportResult.KEPT);
      assertThat(server.asked)
          .containsExactly(
              new Asked(
                  "/outbox/receipts",
                  """
                  {"claim":"c1","receipts":[{"event_id":"A1","result":"duplicate","digest":"%s"},\
                  {"event_id":"A2","result":"id_conflict"}]}\
                  """
                      .formatted(events.getFirst().digest())));
    }
  }

  @Test
  void aReportSaysWhoseEventsItIsAbout() {
    var source = "bc679113-a754-4cc8-84a4-e6b60a6157db";
    var event =
        Events.step("A", 1).from(new Origin(Optional.of(new SourceId(source)), Optional.empty()));
    var receipts = List.of(new Receipt(event, RelayWord.RETURNED));
    try (var server = new ScriptedServer(ignored -> Answer.json(200, "{\"kept\":1}"));
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      outbox.report(new Report(Optional.empty(), receipts, Optional.empty()));
      assertThat(server.asked.getFirst().body()).startsWith("{\"source\":\"" + source + "\",");
    }
  }

  @Test
  void aReportSaysWhyTheConsumerFailedAsFarAsTheProducerTakesIt() {
    var receipts = List.of(new Receipt(Events.claimed(1).getFirst(), RelayWord.RETURNED));
    var report = new Report(Optional.empty(), receipts, Optional.of("x".repeat(501)));
    try (var server = new ScriptedServer(ignored -> Answer.json(200, "{\"kept\":1}"));
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      outbox.report(report);
      assertThat(server.asked.getFirst().body())
          .startsWith("{\"failure\":\"" + "x".repeat(500) + "\",\"receipts\":[");
    }
  }

  @ParameterizedTest
  @CsvSource({"kept, KEPT", "stale_lease, STALE_LEASE", "something_newer, KEPT"})
  void theProducerSaysWhetherTheLeaseWasOver(String word, ReportResult expected) {
    var receipts = List.of(new Receipt(Events.claimed(1).getFirst(), RelayWord.RETURNED));
    var answer = "{\"result\":\"%s\",\"kept\":1,\"left_out\":[]}".formatted(word);
    try (var server = new ScriptedServer(ignored -> Answer.json(200, answer));
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      assertThat(outbox.report(new Report(Optional.of("c1"), receipts, Optional.empty())))
          .isEqualTo(expected);
    }
  }

  @Test
  void aReportThatIsNotKeptIsAFailedTry() {
    assertNotReported(Answer.problem(503, "{}"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"<html>Log in</html>", "{}", "[]", "{\"kept\":2}", "{\"kept\":\"1\"}"})
  void anAnswerThatDoesNotSayHowManyWereKeptIsAFailedTry(String answer) {
    assertNotReported(Answer.json(200, answer));
    assertNotReported(new Answer(200, "text/html", Map.of(), answer));
  }

  @Test
  void closingEndsTheWaitForAClaimWhichThenHasNoEvents() throws Exception {
    var asked = new CountDownLatch(1);
    var answer = new CountDownLatch(1);
    try (var server =
        new ScriptedServer(ignored -> {
          asked.countDown();
          answer.await();
          return Answer.json(200, "{}");
        })) {
      var outbox = new HttpOutbox(contact(server.url()), Optional::empty);
      var claim = CompletableFuture.supplyAsync(() -> outbox.claim(7, Duration.ofSeconds(20)));
      asked.await();
      outbox.close();
      var none = claim.get(5, TimeUnit.SECONDS);
      assertThat(none.events()).isEmpty();
      assertThat(none.goesOn()).isFalse();
      answer.countDown();
    }
  }

  private static void assertNotReported(Answer answer) {
    var events = Events.claimed(1);
    try (var server = new ScriptedServer(ignored -> answer);
        var outbox = new HttpOutbox(contact(server.url()), Optional::empty)) {
      var receipts = List.of(new Receipt(events.getFirst(), RelayWord.ACCEPTED));
      assertThatThrownBy(
              () -> outbox.report(new Report(Optional.empty(), receipts, Optional.empty())))
          .isInstanceOf(PeerFailed.class);
    }
  }
}
