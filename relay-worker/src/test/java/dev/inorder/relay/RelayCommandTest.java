package dev.inorder.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.relay.OneRound.RoundResult;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.transport.http.PlayedOutbox;
import dev.inorder.relay.transport.http.ScriptedServer;
import dev.inorder.relay.transport.http.ScriptedServer.Answer;
import dev.inorder.relay.transport.http.ScriptedServer.Asked;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code relay-worker --once}, between two scripted sides. */
class RelayCommandTest {
  private static final ClaimedEvent B1 = Events.step("B", 1);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final PlayedOutbox outbox = new PlayedOutbox(List.of(Events.step("A", 1), B1));

  @ParameterizedTest
  @EnumSource
  void oneRoundSaysInOneWordAndInItsExitCodeWhatCameOfIt(RoundResult word) {
    var named = word == RoundResult.NOT_FOUND ? new String[] {"--event-id", "Z1"} : new String[0];
    if (word == RoundResult.IDLE) {
      outbox.waiting.clear();
    }
    assertThat(once(ignored -> answer(word), named)).isEqualTo(word.exitCode());
    assertThat(out.toString(UTF_8)).isEqualToIgnoringNewLines(word.word());
    boolean hasMoreToSay = word == RoundResult.DEFERRED || word == RoundResult.UNREACHABLE;
    assertThat(err.toString(UTF_8).contains("request to the consumer failed: status"))
        .isEqualTo(hasMoreToSay);
  }

  @Test
  void theNextEventIsClaimedDeliveredAndReported() {
    try (var producer = new ScriptedServer(outbox)) {
      run(producer, ignored -> answer(RoundResult.DUPLICATE), "--once");
      assertThat(producer.asked.getFirst())
          .isEqualTo(new Asked("/outbox/claims", "{\"max\":1,\"wait_ms\":0}"));
      assertThat(outbox.reports).singleElement().asString().startsWith("{\"claim\":\"c\",");
      assertThat(outbox.waiting).containsExactly(B1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"--event-id B1", "--event-id=B1"})
  void aNamedEventIsDeliveredInCanonicalFormAndReportedWithoutAClaim(String named) {
    ScriptedServer.Script consumer =
        asked -> {
          assertThat(asked.body()).isEqualTo("{\"events\":[" + B1.body() + "]}");
          return results("accepted", B1);
        };
    assertThat(once(consumer, named.split(" "))).isZero();
    assertThat(outbox.reports).singleElement().asString().startsWith("{\"source\":\"");
  }

  @Test
  void eventIdMayContainSpaces() {
    assertThat(once(ignored -> answer(RoundResult.NOT_FOUND), "--event-id", "invoice 42"))
        .isEqualTo(RoundResult.NOT_FOUND.exitCode());
  }

  @Test
  void aNamedEventThatIsNotTheOneOfItsDigestIsNotDelivered() {
    var forged = stored(B1).body().replace("\"amount\":3", "\"amount\":4");
    try (var producer = new ScriptedServer(ignored -> Answer.json(200, forged))) {
      int exitCode =
          run(producer, ignored -> answer(RoundResult.ACCEPTED), "--once", "--event-id", "B1");
      assertThat(exitCode).isEqualTo(RoundResult.UNREACHABLE.exitCode());
      assertThat(err.toString(UTF_8))
          .contains("request to the producer failed", "does not match its digest");
    }
  }

  @Test
  void whereTheProducerIsNotToldThatIsSaidBesideWhatTheConsumerSaid() {
    ScriptedServer.Script forgetful =
        asked ->
            asked.path().equals("/outbox/receipts")
                ? Answer.problem(503, "{}")
                : outbox.answer(asked);
    try (var producer = new ScriptedServer(forgetful)) {
      assertThat(run(producer, ignored -> answer(RoundResult.ACCEPTED), "--once")).isZero();
      assertThat(out.toString(UTF_8)).isEqualToIgnoringNewLines("accepted");
      assertThat(err.toString(UTF_8))
          .startsWith("failed to report the result to the producer: status 503");
    }
  }

  @Test
  void aProducerThatIsNotThereIsUnreachable() {
    var producer = new ScriptedServer(outbox);
    producer.close();
    assertThat(run(producer, ignored -> answer(RoundResult.ACCEPTED), "--once"))
        .isEqualTo(RoundResult.UNREACHABLE.exitCode());
    assertThat(err.toString(UTF_8)).startsWith("request to the producer failed: no response from");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--twice",
        "--once=false",
        "--once now",
        "--once --event-id A1 stray",
        "--once --event-id",
        "--once --event-id ..",
        "--event-id A1"
      })
  void wrongUseGetsOneLineAndExitCodeTwo(String arguments) {
    assertThat(command(Map.of()).run(List.of(arguments.split(" ")))).isEqualTo(2);
    assertThat(err.toString(UTF_8).lines()).hasSize(1);
    assertThat(out.size()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--once", "--help", "--", "@pom.xml", "a=b"})
  void eventIdThatLooksLikeAnOptionIsLookedUp(String id) {
    try (var producer =
        new ScriptedServer(ignored -> Answer.problem(404, "{\"code\":\"not_found\"}"))) {
      run(producer, ignored -> answer(RoundResult.ACCEPTED), "--once", "--event-id", id);
      run(producer, ignored -> answer(RoundResult.ACCEPTED), "--event-id=" + id, "--once");
    }
    assertThat(out.toString(UTF_8).lines()).containsExactly("not_found", "not_found");
  }

  @Test
  void aWrongSettingIsSaidLikeThatOfEveryProgram() {
    var wrong = Map.of("RELAY_CONSUMER_URL", "nowhere");
    assertThat(command(wrong).run(List.of("--once"))).isEqualTo(2);
    assertThat(err.toString(UTF_8)).startsWith("relay-worker: RELAY_CONSUMER_URL is \"nowhere\"");
  }

  @Test
  void helpNamesEveryWordWithItsExitCode() {
    assertThat(command(Map.of()).run(List.of("--help"))).isZero();
    var words =
        Arrays.stream(RoundResult.values()).map(word -> word.exitCode() + "  " + word.word());
    assertThat(out.toString(UTF_8)).contains("--event-id").contains(words.toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"paired", "refused"})
  void oneRoundWaitsForThePairingAndDeliversOnlyToThePairedConsumer(String decision) {
    var results = new ArrayList<>(List.of("waiting", decision));
    ScriptedServer.Script pairing =
        asked -> {
          if (!asked.path().equals("/outbox/pairing")) {
            return outbox.answer(new Asked(asked.path().replace("?consumer=B", ""), asked.body()));
          }
          var result = asked.body().contains("\"consumer\"") ? results.removeFirst() : "";
          var detail = result.equals("refused") ? ",\"detail\":\"it has A\"" : "";
          return Answer.json(
              200,
              "{\"source\":\"1ba75bdb-67d0-40af-965d-4caadd4c52d1\",\"result\":\"%s\"%s}"
                  .formatted(result, detail));
        };
    List<String> deliveries = new ArrayList<>();
    ScriptedServer.Script consumer =
        asked -> {
          if (asked.path().startsWith("/progress/consumer")) {
            return Answer.json(200, "{\"consumer\":\"B\"}");
          }
          deliveries.add(asked.path());
          return answer(RoundResult.ACCEPTED);
        };
    try (var producer = new ScriptedServer(pairing)) {
      run(producer, consumer, "--once");
      if (decision.equals("paired")) {
        assertThat(deliveries).containsExactly("/inbox/batch?consumer=B");
        assertThat(producer.asked.getLast().path()).isEqualTo("/outbox/receipts?consumer=B");
      } else {
        assertThat(deliveries).isEmpty();
        assertThat(err.toString(UTF_8)).contains("it has A");
        assertThat(outbox.reports).singleElement().asString().contains("returned");
      }
    }
  }

  @Test
  void namedEventComesWithTheConflictTimeThatItsEpochImplies() {
    var entry =
        "{\"event\":%s,\"digest\":\"%s\",\"committed_at\":\"2026-03-01T09:30:00.000Z\"}"
            .formatted(B1.body(), B1.digest());
    List<String> deliveries = new CopyOnWriteArrayList<>();
    try (var producer =
        new ScriptedServer(asked ->
            switch (asked.path()) {
              case "/outbox/B1" -> Answer.json(200, entry);
              case "/epoch" -> Answer.json(200, "{\"epoch\":1}");
              default -> outbox.answer(asked);
            })) {
      run(
          producer,
          asked -> {
            deliveries.add(asked.toString());
            return answer(RoundResult.SEQUENCE_CONFLICT);
          },
          "--once",
          "--event-id",
          "B1");
    }
    assertThat(deliveries)
        .anyMatch(request -> request.contains("\"conflicts_before\":[\"2026-03-01T09:29:00.000Z"));
  }

  @Test
  void noTwoWordsHaveOneExitCode() {
    assertThat(RoundResult.values()).extracting(RoundResult::exitCode).doesNotHaveDuplicates();
  }

  private int once(ScriptedServer.Script consumer, String... more) {
    ScriptedServer.Script script =
        asked -> asked.path().equals("/outbox/B1") ? stored(B1) : outbox.answer(asked);
    try (var producer = new ScriptedServer(script)) {
      var arguments = new ArrayList<>(List.of(more));
      arguments.addFirst("--once");
      return run(producer, consumer, arguments.toArray(String[]::new));
    }
  }

  private int run(ScriptedServer producer, ScriptedServer.Script script, String... arguments) {
    try (var consumer = new ScriptedServer(script)) {
      var environment =
          Map.of(
              "RELAY_PRODUCER_URL", producer.url().toString(),
              "RELAY_CONSUMER_URL", consumer.url().toString());
      return command(environment).run(List.of(arguments));
    }
  }

  private RelayCommand command(Map<String, String> environment) {
    return new RelayCommand(
        environment, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
  }

  /** What a consumer answers so that a round ends with a word. */
  private static Answer answer(RoundResult word) {
    return switch (word) {
      case ACCEPTED, DUPLICATE, ID_CONFLICT, SEQUENCE_CONFLICT, INVALID_EVENT, INBOX_FULL ->
          results(word.word(), Events.step("A", 1));
      case DEFERRED -> Answer.problem(500, "{}");
      case UNREACHABLE -> Answer.problem(503, "{}");
      case IDLE, NOT_FOUND -> throw new AssertionError("nothing is to be delivered");
    };
  }

  private static Answer results(String word, ClaimedEvent event) {
    return Answer.json(
        200,
        "{\"results\":[{\"result\":\"%s\",\"event_id\":\"%s\",\"digest\":\"%s\"}]}"
            .formatted(word, event.eventId(), event.digest()));
  }

  private static Answer stored(ClaimedEvent event) {
    return Answer.json(
        200, "{\"event\":%s,\"digest\":\"%s\"}".formatted(event.body(), event.digest()));
  }
}
