package dev.inorder.relay.transport.http;

import static dev.inorder.relay.transport.http.ScriptedServer.contact;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.RelayWord;
import dev.inorder.kit.service.Loop;
import dev.inorder.relay.Events;
import dev.inorder.relay.delivery.BatchDeliverer;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.Relay;
import dev.inorder.relay.transport.http.ScriptedServer.Answer;
import dev.inorder.relay.transport.http.ScriptedServer.Asked;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole relay between a producer that goes on and a consumer that fails. */
class FailingConsumerTest {
  private static final ClaimedEvent A1 = Events.step("A", 1);
  private static final ClaimedEvent A2 = Events.step("A", 2);
  private static final ClaimedEvent B1 = Events.step("B", 1);

  private final PlayedOutbox outbox = new PlayedOutbox(List.of(A1, B1, A2));

  @Test
  void ofABatchInWhichOneEventFailsOnlyThisOneIsSentAgain() {
    try (var producer = new ScriptedServer(outbox);
        var consumer =
            new ScriptedServer(asked ->
                asked.body().contains("\"B1\"") ? Answer.problem(500, "{}") : accept(asked))) {
      var relay = relay(producer, consumer);
      assertThat(relay.step()).as("the consumer does not fail").isLessThan(Duration.ofMillis(25));
      assertThat(outbox.waiting).containsExactly(B1);
      assertThat(outbox.reports.getFirst())
          .contains("{\"event_id\":\"B1\",\"result\":\"deferred\"}");

      consumer.asked.clear();
      relay.step();
      assertThat(consumer.asked)
          .containsExactly(
              new Asked("/inbox/batch", "{\"events\":[" + B1.body() + "]}"),
              new Asked("/inbox", B1.body()));
      assertThat(outbox.reports.getLast())
          .contains("\"failure\":\"status 500, from the consumer\"");
    }
  }

  @Test
  void aConsumerThatBreaksTwentyTimesGetsAllOnceItIsWell() {
    var failures = new AtomicInteger(20);
    List<Throwable> stumbled = new CopyOnWriteArrayList<>();
    try (var producer = new ScriptedServer(outbox);
        var consumer =
            new ScriptedServer(asked ->
                failures.getAndDecrement() > 0 ? Answer.problem(500, "{}") : accept(asked))) {
      var relay = relay(producer, consumer);
      Loop.Step withoutPauses =
          () -> {
            relay.step();
            return Duration.ZERO;
          };
      try (var ignored = Loop.start("relay", withoutPauses, stumbled::add)) {
        await().until(outbox.waiting::isEmpty);
      }
    }
    assertThat(stumbled).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {302, 401, 404, 410})
  void aConsumerThatIsMisconfiguredIsNotHammeredAndNothingIsSetAside(int status) {
    try (var producer = new ScriptedServer(outbox);
        var consumer = new ScriptedServer(ignored -> Answer.problem(status, "{}"))) {
      var relay = relay(producer, consumer);
      var pause = Duration.ZERO;
      for (int step = 0; step < 12; step++) {
        pause = relay.step();
      }
      assertThat(pause).isGreaterThanOrEqualTo(Duration.ofSeconds(15));
      assertThat(consumer.asked).hasSize(12);
      assertThat(outbox.reports)
          .allMatch(report -> report.contains("\"result\":\"returned\""))
          .noneMatch(report -> report.contains("invalid_event") || report.contains("deferred"));
    }
  }

  @Test
  void aConsumerThatSaysWhenToComeBackIsObeyed() {
    var busy = new Answer(503, "text/plain", Map.of("Retry-After", "7"), "");
    try (var producer = new ScriptedServer(outbox);
        var consumer = new ScriptedServer(ignored -> busy)) {
      assertThat(relay(producer, consumer).step()).isEqualTo(Duration.ofSeconds(7));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 403, 409, 411, 413, 414, 415, 421, 422, 431})
  void proxyErrorQuarantinesNothing(int status) {
    for (var error :
        List.of(
            new Answer(status, "text/html", Map.of(), "<html>No</html>"),
            Answer.json(status, "{\"code\":\"id_conflict\"}"),
            Answer.problem(status, "{\"code\":\"invalid_request\"}"))) {
      try (var consumer = new ScriptedServer(ignored -> error)) {
        var delivery =
            new BatchDeliverer(new HttpInbox(contact(consumer.url()), Optional::empty), () -> 0)
                .deliver(List.of(A1), Duration.ofSeconds(8));
        assertThat(delivery.receipts().getFirst().result())
            .isIn(RelayWord.DEFERRED, RelayWord.RETURNED);
        assertThat(delivery.failure().orElseThrow()).hasMessageContaining("status " + status);
      }
    }
  }

  @Test
  void batchOverTheBodyLimitIsHalved() {
    try (var producer = new ScriptedServer(outbox);
        var consumer =
            new ScriptedServer(asked ->
                asked.body().length() > 3 * A1.body().length()
                    ? Answer.json(413, "")
                    : accept(asked))) {
      relay(producer, consumer).step();
      assertThat(outbox.waiting).isEmpty();
      assertThat(consumer.asked).hasSize(3).extracting(Asked::path).containsOnly("/inbox/batch");
    }
  }

  private static Relay relay(ScriptedServer producer, ScriptedServer consumer) {
    var deliverer =
        new BatchDeliverer(new HttpInbox(contact(consumer.url()), Optional::empty), () -> 0);
    return new Relay(
        new HttpOutbox(contact(producer.url()), Optional::empty),
        deliverer,
        new Random(1),
        ignored -> {});
  }

  private static Answer accept(Asked asked) {
    var results =
        List.of(A1, B1, A2).stream()
            .filter(event -> asked.body().contains(event.body()))
            .map(event ->
                "{\"result\":\"accepted\",\"event_id\":\"%s\",\"digest\":\"%s\"}"
                    .formatted(event.eventId(), event.digest()))
            .collect(joining(","));
    return asked.path().equals("/inbox")
        ? Answer.json(202, results)
        : Answer.json(200, "{\"results\":[" + results + "]}");
  }
}
