package dev.inorder.relay;

import static dev.inorder.relay.transport.http.ScriptedServer.contact;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.kit.http.Entrance;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.relay.transport.http.PlayedOutbox;
import dev.inorder.relay.transport.http.ScriptedServer;
import dev.inorder.relay.transport.http.ScriptedServer.Answer;
import dev.inorder.relay.transport.http.ScriptedServer.Asked;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a running relay says of itself. */
class RelayServiceTest {
  private final PlayedOutbox outbox = new PlayedOutbox(Events.claimed(1));

  @ParameterizedTest
  @ValueSource(ints = {404, 410})
  void aConsumerThatIsMisconfiguredIsTheReasonWhyTheRelayIsNotReady(int status) {
    try (var producer = new ScriptedServer(outbox);
        var consumer = new ScriptedServer(ignored -> Answer.problem(status, "{}"));
        var relay = start(producer, consumer)) {
      await()
          .untilAsserted(() ->
              assertThat(get(relay, "health/ready"))
                  .contains("request to the consumer failed: status " + status));
    }
  }

  /** Neither side here knows of progress. */
  @Test
  void whoCannotCarryProgressDeliversAndIsReady() throws Exception {
    var event = outbox.waiting.getFirst();
    var accepted =
        "{\"results\":[{\"result\":\"accepted\",\"event_id\":\"A1\",\"digest\":\"%s\"}]}"
            .formatted(event.digest());
    try (var producer = new ScriptedServer(outbox);
        var consumer = new ScriptedServer(ignored -> Answer.json(200, accepted));
        var relay = start(producer, consumer)) {
      await()
          .untilAsserted(() ->
              assertThat(get(relay, "metrics"))
                  .contains("inorder_relay_reports_total{result=\"kept\"} 1")
                  .contains("inorder_relay_reports_total{result=\"stale_lease\"} 0"));
      await().until(() -> producer.asked.contains(new Asked("/progress", "")));
      assertThat(get(relay, "health/ready")).contains("\"ready\"");
    }
  }

  @Test
  void idleRelayReportsAConsumerThatFailsOrHangs() {
    outbox.waiting.clear();
    var thawed = new CountDownLatch(1);
    var health = new AtomicReference<>(Answer.json(503, "{\"reason\":\"disk full\"}"));
    try (var producer = new ScriptedServer(outbox);
        var consumer =
            new ScriptedServer(ignored -> {
              thawed.await();
              return health.get();
            });
        var relay = start(producer, consumer)) {
      await()
          .until(() ->
              get(relay, "health/ready")
                  .contains("request to the consumer failed: no response within"));
      thawed.countDown();
      await().until(() -> get(relay, "health/ready").contains("disk full"));
      health.set(Answer.json(200, "{}"));
      await().until(() -> get(relay, "health/ready").contains("\"ready\""));
    }
  }

  @Test
  void deliveryFailureEndsOnceAnotherRelayHasDeliveredTheEvent() {
    try (var producer = new ScriptedServer(outbox);
        var consumer = new ScriptedServer(ignored -> Answer.json(500, "{}"));
        var relay = start(producer, consumer)) {
      await().until(() -> get(relay, "health/ready").contains("status 500"));
      outbox.waiting.clear();
      await().until(() -> get(relay, "health/ready").contains("\"ready\""));
    }
  }

  private static RelayService start(ScriptedServer producer, ScriptedServer consumer) {
    var settings =
        new RelaySettings(
            Entrance.open("127.0.0.1", 0),
            contact(producer.url()),
            contact(consumer.url()),
            Optional.empty());
    return RelayService.start(settings, new KitTelemetry(() -> {}, Optional.empty()));
  }

  private static String get(RelayService relay, String path) throws Exception {
    var url = URI.create("http://127.0.0.1:" + relay.port() + "/" + path);
    try (var client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString()).body();
    }
  }
}
