package dev.inorder.consumer.subscription.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.Receiver;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ChangedWebhookTest extends SubscriptionFixture {
  private static final String NEW_KEY = ",\"headers\":{\"X-Key\":\"new\"}";

  private final Receiver moved = new Receiver().start();
  private final Engine engine;

  ChangedWebhookTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @AfterEach
  void stopMoved() {
    moved.close();
  }

  @Test
  void failuresOfAllSourcesAreForgottenAndTheProgressStays() {
    subscribe("mail", receiver.webhook(""));
    applyTo("?source=" + SOURCE, logged("A", 1));
    awaitHandled("mail");
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    refuseForAnHour();
    applyTo("?source=" + SOURCE, logged("A", 2));
    applyTo("?source=" + OTHER_SOURCE, logged("B", 1));
    awaitStatus("mail", "/failing_flows", 2);

    subscribe("mail", receiver.webhook(",\"concurrency\":3"));
    assertThat(status("mail").path("failing_flows").asInt()).isEqualTo(2);
    subscribe("mail", moved.webhook(""));

    assertThat(status("mail").has("last_error")).isFalse();
    awaitHandled("mail");
    assertThat(moved.steps()).containsExactlyInAnyOrder("A2", "B1");
    assertThat(moved.received()).allMatch(request -> request.json().path("attempt").asInt() == 1);
  }

  @Test
  void changeByFileForgetsFailures() throws IOException {
    failOnce();

    var file = Files.writeString(folder.resolve("own.yaml"), "mail: {" + moved.webhook("") + "}");
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    restart();

    awaitHandled("mail");
    assertThat(moved.steps()).containsExactly("A1");
  }

  @Test
  void successorWithAnotherUrlForgetsFailures() {
    failOnce();

    subscribe("next", "\"from\":{\"subscription\":\"mail\"}," + moved.webhook(""));

    awaitHandled("next");
    assertThat(moved.steps()).containsExactly("A1");
  }

  @Test
  void outageAndRateLimitEndWithTheOldUrl() {
    var slow = ",\"rate_limit\":0.001";
    receiver.stop();
    subscribe("mail", receiver.webhook(slow));
    apply(logged("A", 1));
    awaitStatus("mail", "/state", "down");

    subscribe("mail", moved.webhook(slow));

    assertThat(status("mail").path("state").asText()).isEqualTo("active");
    awaitHandled("mail");
  }

  @Test
  void pauseBy410EndsButAnOperatorsPauseStays() {
    receiver.respondWith(ignored -> 410);
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1));
    awaitStatus("mail", "/state", "paused");

    subscribe("mail", receiver.webhook(NEW_KEY));
    eventually(() -> assertThat(receiver.steps()).containsExactly("A1", "A1"));
    awaitStatus("mail", "/state", "paused");
    assertThat(consumer.post("/subscriptions/mail/pause", BY).word()).isEqualTo("paused");
    subscribe("mail", moved.webhook(""));

    assertThat(status("mail").path("reason").asText()).isEqualTo("a test");
    assertThat(moved.steps()).isEmpty();
  }

  @Test
  void late410ForTheOldKeyDoesNotPause() {
    var changed = new CountDownLatch(1);
    receiver.behave((request, exchange) -> {
      boolean isOld = request.header("X-Key").isEmpty();
      if (isOld) {
        changed.await();
      }
      exchange.sendResponseHeaders(isOld ? 410 : 204, -1);
    });
    sendOne();

    subscribe("mail", receiver.webhook(NEW_KEY));
    changed.countDown();

    awaitHandled("mail");
    assertThat(consumer.get("/acts").items("items", "act")).doesNotContain("pause");
  }

  @Test
  void hangingRequestToTheOldUrlHoldsNothingBack() {
    receiver.behave((request, exchange) -> new CountDownLatch(1).await());
    sendOne();

    subscribe("mail", moved.webhook(",\"concurrency\":1"));

    awaitHandled("mail");
    assertThat(moved.received())
        .singleElement()
        .matches(request -> request.text().contains("\"attempt\":1"));
  }

  private void sendOne() {
    subscribe("mail", receiver.webhook(",\"timeout_ms\":120000"));
    apply(logged("A", 1));
    eventually(() -> assertThat(receiver.steps()).containsExactly("A1"));
  }

  private void failOnce() {
    refuseForAnHour();
    sendOne();
    awaitStatus("mail", "/failing_flows", 1);
  }

  private void refuseForAnHour() {
    receiver.behave((ignored, exchange) -> {
      exchange.getResponseHeaders().add("Retry-After", "3600");
      exchange.sendResponseHeaders(429, -1);
    });
  }
}
