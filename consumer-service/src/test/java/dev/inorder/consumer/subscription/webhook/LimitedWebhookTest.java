package dev.inorder.consumer.subscription.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.Receiver.Received;
import dev.inorder.consumer.subscription.SubscriptionFixture;
import dev.inorder.fixtures.Engine;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Subscriptions with a rate limit. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class LimitedWebhookTest extends SubscriptionFixture {
  private final Engine engine;

  LimitedWebhookTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void sourcesAndRetriesShareTheLimitAndTakeTurns() {
    receiver.respondWith(request -> request.flow().equals("bad") ? 500 : 200);
    applyTo("?source=" + SOURCE, logged("earlier", 1));
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    subscribe("mail", receiver.webhook(",\"rate_limit\":20"));
    var start = Instant.now();
    applyTo("?source=" + SOURCE, logged("bad", 1));
    applyTo(
        "?source=" + SOURCE,
        IntStream.range(0, 400).mapToObj(i -> logged("F" + i, 1)).toArray(String[]::new));
    eventually(() -> assertThat(receiver.steps()).contains("F01"));

    applyTo("?source=" + OTHER_SOURCE, logged("other", 1), logged("other", 2));

    eventually(
        () -> assertThat(receiver.steps()).containsSubsequence("bad1", "bad1").contains("other2"));
    int requests = receiver.received().size();
    assertThat(requests)
        .isLessThan(256)
        .isLessThanOrEqualTo(1 + (int) (Duration.between(start, Instant.now()).toMillis() / 50));
  }

  @Test
  void waitingIsNoAttemptAndAnUpdateEndsIt() {
    var header = ",\"headers\":{\"Authorization\":\"Bearer %s\"}";
    subscribe("mail", receiver.webhook(",\"rate_limit\":0.001" + header.formatted("old")));
    applyFlows("F", 20);
    awaitStatus("mail", "/lag", 19);
    assertThat(status("mail").path("state").asText()).isEqualTo("active");

    subscribe("mail", receiver.webhook(",\"rate_limit\":1000" + header.formatted("new")));

    awaitHandled("mail");
    assertThat(receiver.received())
        .extracting(Received::text)
        .hasSize(20)
        .allMatch(text -> text.endsWith("\"attempt\":1}"));
    assertThat(receiver.received())
        .extracting(request -> request.header("Authorization"))
        .containsOnly("Bearer old", "Bearer new")
        .containsOnlyOnce("Bearer old");
  }

  @Test
  void requestOnABrokenConnectionIsResentWithoutAFailedAttempt() {
    // Without a response, the server closes the connection.
    receiver.behave((ignored, exchange) -> {
      if (receiver.received().size() != 2) {
        exchange.sendResponseHeaders(204, -1);
      }
    });
    subscribe("mail", receiver.webhook(",\"rate_limit\":100"));

    apply(logged("A", 1), logged("A", 2));

    awaitHandled("mail");
    assertThat(receiver.steps()).containsExactly("A1", "A2", "A2");
    assertThat(receiver.received().getLast().text()).endsWith("\"attempt\":1}");
  }
}
