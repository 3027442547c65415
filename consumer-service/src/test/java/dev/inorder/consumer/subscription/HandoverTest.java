package dev.inorder.consumer.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code from: {subscription: old}} with webhooks. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class HandoverTest extends SubscriptionFixture {
  private static final String FROM_OLD = "\"from\":{\"subscription\":\"old\"},";
  private final Engine engine;

  HandoverTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void requestInFlightIsNotRepeatedAndTheBacklogOfEachSourceFollows() {
    var release = new CountDownLatch(1);
    receiver.behave((ignored, exchange) -> {
      release.await();
      exchange.sendResponseHeaders(204, -1);
    });
    subscribe("old", receiver.webhook(""));
    applyTo("?source=" + SOURCE, logged("A", 1), logged("A", 2));
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyTo("?source=" + OTHER_SOURCE, logged("B", 1), logged("B", 2));
    eventually(() -> assertThat(receiver.steps()).hasSize(2));

    subscribe("new", FROM_OLD + receiver.webhook(""));
    assertThat(status("new").path("lag").asInt()).isEqualTo(4);
    applyTo("?source=" + SOURCE, logged("A", 3));
    release.countDown();

    awaitHandled("new");
    assertThat(receiver.steps()).containsExactlyInAnyOrder("A1", "A2", "A3", "B1", "B2");
    assertThat(status("new").at("/from/subscription").asText()).isEqualTo("old");
    assertThat(status("old").path("reason").asText()).contains("moved to subscription new");
    act("old/resume", ",'force':true");
    awaitHandled("old");
    assertThat(receiver.steps()).hasSize(6).endsWith("A3");
  }

  @Test
  void fileWithBothSurvivesTheDeletionOfTheOldOne() throws IOException {
    var old = "old: {from: beginning, kinds: [log.*], HOOK}\n";
    declare(old);
    apply(logged("A", 1));
    awaitHandled("old");
    consumer.post("/subscriptions/old/pause", BY);
    apply(logged("A", 2), event("O", 1, "order.placed", "{}"));
    var renamed = "new: {from: {subscription: old}, kinds: [order.*], HOOK}\n";

    declare(renamed + old);
    apply(logged("A", 3), event("O", 2, "order.paid", "{}"));
    awaitHandled("new");
    consumer.deleteAnyway("/subscriptions/old");
    declare(renamed);
    declare(renamed + old);

    assertThat(status("old").path("state").asText()).isEqualTo("paused");
    assertThat(receiver.steps()).containsExactlyInAnyOrder("A1", "A2", "O1", "O2");
    assertThat(
            consumer
                .put(
                    "/subscriptions/new",
                    "{\"from\":\"now\",\"kinds\":[\"order.*\"]," + receiver.webhook("") + "}")
                .items("errors", "pointer"))
        .containsExactly("/from");
    subscribe("new", "\"from\":\"beginning\",\"kinds\":[\"order.*\"]," + receiver.webhook(""));
    assertThat(status("new").path("lag").asInt(-1)).isZero();
  }

  @Test
  void firstFileBringsItsNameBackPausedAfterTwoRenames() throws IOException {
    var first = "a: {from: beginning, HOOK}";
    declare(first);
    apply(logged("A", 1));
    awaitHandled("a");
    declare("b: {from: {subscription: a}, HOOK}");
    consumer.deleteAnyway("/subscriptions/a");
    declare("c: {from: {subscription: b}, HOOK}");
    consumer.deleteAnyway("/subscriptions/b");

    declare(first);

    assertThat(status("a").path("state").asText()).isEqualTo("paused");
    consumer.deleteAnyway("/subscriptions/a");
    declare("a: {from: {subscription: c}, HOOK}");
    declare(first);
    apply(logged("A", 2));
    awaitHandled("a");
    assertThat(receiver.steps()).containsExactly("A1", "A2");
  }

  @Test
  void pauseAfterARestorePassesToTheSuccessor() {
    subscribe("old", receiver.webhook(""));
    consumer.post(
        "/subscriptions/old/pause",
        "{\"actor\":\"a\",\"reason\":\"%s\"}".formatted(Subscription.RESTORED));

    subscribe("new", FROM_OLD + receiver.webhook(""));

    assertThat(status("new").path("reason").asText()).contains("was restored");
  }

  @Test
  void predecessorMustExistAndStillHaveItsProgress() {
    var body = "{" + FROM_OLD + receiver.webhook("") + "}";
    assertThat(consumer.put("/subscriptions/old", body).items("errors", "pointer"))
        .containsExactly("/from/subscription");
    subscribe("old", receiver.webhook(""));

    assertThat(consumer.put("/subscriptions/new", body).status()).isEqualTo(201);
    assertThat(consumer.put("/subscriptions/new", body).status()).isEqualTo(200);
    assertThat(consumer.put("/subscriptions/other", body).items("errors", "pointer"))
        .containsExactly("/from/subscription");
    assertThat(consumer.get("/subscriptions").items("items", "name")).containsExactly("new", "old");
  }

  private void declare(String yaml) throws IOException {
    var file =
        Files.writeString(folder.resolve("s.yaml"), yaml.replace("HOOK", receiver.webhook("")));
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    restart();
  }
}
