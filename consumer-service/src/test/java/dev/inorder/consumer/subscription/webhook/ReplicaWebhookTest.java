package dev.inorder.consumer.subscription.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.RunningConsumer;
import dev.inorder.consumer.subscription.Receiver;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Two consumers on one PostgreSQL schema. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class ReplicaWebhookTest extends SubscriptionFixture {
  @Override
  public Engine engine() {
    return Engine.POSTGRES;
  }

  @Test
  void oneReplicaSendsWhatEitherAppliesAndTheOtherTakesOver() {
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1));
    awaitHandled("mail");
    try (var first = consumer) {
      start(InstantSource.system());

      apply(logged("A", 2));
      awaitHandled("mail");
      first.stop();
      apply(logged("A", 3));
      awaitHandled("mail");
    }

    assertThat(receiver.steps()).containsExactly("A1", "A2", "A3");
  }

  @Test
  void pauseAtOneReplicaWaitsForTheRequestOfAnother() {
    var mayRespond = new CountDownLatch(1);
    receiver.behave((request, exchange) -> {
      mayRespond.await();
      exchange.sendResponseHeaders(204, -1);
    });
    subscribe("mail", receiver.webhook(",\"timeout_ms\":120000"));
    apply(logged("A", 1), logged("A", 2));
    eventually(() -> assertThat(receiver.steps()).containsExactly("A1"));
    try (var ignored = consumer) {
      start(InstantSource.system());

      assertThat(act("mail/pause", "").path("idle").asText()).isEqualTo("false");
      awaitStatus("mail", "/waiting_for/0/flows", 1);
      mayRespond.countDown();

      awaitStatus("mail", "/idle", true);
      assertThat(receiver.steps()).containsExactly("A1");
    }
  }

  @Test
  void requestsOfASilentOrLostReplicaCountUntilTheirTimeout() {
    subscribe("mail", receiver.webhook(",\"timeout_ms\":120000"));
    var tables = consumer.tables();
    tables.change(
        "UPDATE subscription SET lease_owner = 'old', lease_until = now() + interval '9 s'");
    assertThat(act("mail/pause", "").path("idle").asText()).isEqualTo("false");

    tables.change("UPDATE subscription SET lease_until = now()");
    awaitStatus("mail", "/waiting_for/0/type", "timeout");
    act("mail/resume", "");
    eventually(() ->
        assertThat(tables.rows("SELECT lease_owner FROM subscription")).doesNotContain("old"));
    act("mail/pause", "");
    eventually(
        () -> assertThat(status("mail").findValuesAsText("type")).containsExactly("timeout"));
    tables.change("UPDATE subscription SET lost_lease_until = now() - interval '121 s'");
    awaitStatus("mail", "/idle", true);
  }

  @Test
  void urlFromAFileIsSentToOnlyByAConsumerThatHasTheFile() throws IOException {
    var file =
        Files.writeString(folder.resolve("own.yaml"), "mail: {" + receiver.webhook("") + "}");
    settings.put("CONSUMER_WEBHOOK_HOSTS", "staging.example");
    var production = new HashMap<>(settings);
    production.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    consumer.close();
    RunningConsumer.with(production, InstantSource.system()).close();
    start(InstantSource.system());

    apply(logged("A", 1));
    awaitStatus("mail", "/state", "paused");
    act("mail/resume", "");

    awaitStatus("mail", "/state", "down");
    assertThat(status("mail").path("reason").asText())
        .contains("CONSUMER_WEBHOOK_HOSTS", "CONSUMER_SUBSCRIPTIONS");
    assertThat(receiver.steps()).isEmpty();
    try (var ignored = RunningConsumer.with(production, InstantSource.system())) {
      awaitHandled("mail");
      assertThat(receiver.steps()).containsExactly("A1");
    }
  }

  @Test
  void idleSenderLetsItsLeaseExpireAndStillSendsTheNextEvent() {
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1));
    awaitHandled("mail");
    try (var ignored = consumer) {
      start(InstantSource.system());
      var expired = "SELECT name FROM subscription WHERE lease_until < now() - interval '1.5 s'";
      await().until(() -> consumer.tables().rows(expired).size() == 1);

      apply(logged("A", 2));

      awaitHandled("mail");
      assertThat(receiver.steps()).containsExactly("A1", "A2");
    }
  }

  @Test
  void changeAtAnotherReplicaEndsTheSendersBackoff() {
    receiver.behave((ignored, exchange) -> {
      exchange.getResponseHeaders().add("Retry-After", "3600");
      exchange.sendResponseHeaders(429, -1);
    });
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1));
    awaitStatus("mail", "/failing_flows", 1);
    try (var ignored = consumer;
        var moved = new Receiver().start()) {
      start(InstantSource.system());

      subscribe("mail", moved.webhook(""));

      awaitHandled("mail");
      assertThat(moved.steps()).containsExactly("A1");
    }
  }

  @Test
  void changesAtOneReplicaReachTheSender() {
    receiver.respondWith(ignored -> 410);
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1));
    awaitStatus("mail", "/state", "paused");
    try (var ignored = consumer;
        var moved = new Receiver().start()) {
      start(InstantSource.system());

      subscribe("mail", moved.webhook(""));

      awaitHandled("mail");
      assertThat(moved.steps()).containsExactly("A1");
    }
  }
}
