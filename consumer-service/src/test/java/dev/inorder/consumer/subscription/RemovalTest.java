package dev.inorder.consumer.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.definition.Removal;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Subscriptions and sources that the settings no longer have. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class RemovalTest extends RemovalFixture {
  private final Engine engine;

  RemovalTest(Engine engine) {
    this.engine = engine;
  }

  @Override
  public Engine engine() {
    return engine;
  }

  @Test
  void removedSubscriptionSendsNothingAndCatchesUpWhenItReturns() throws IOException {
    var second = addSecondSource();
    restartWith("mail");
    settings.remove(FILE);
    restart();

    assertThat(status("mail").path("reason").asText()).isEqualTo(Removal.REASON);
    apply(logged("A", 1));
    applyTo(second, logged("B", 1));
    awaitStatus("mail", "/lag", 2);
    assertThat(receiver.steps()).isEmpty();

    restartWith("mail");
    eventually(() -> assertThat(receiver.steps()).containsExactlyInAnyOrder("A1", "B1"));
  }

  @Test
  void onlyTheRemovedEntryIsPausedAndAPutKeepsItWithoutAFile() throws IOException {
    subscribe("put", receiver.webhook(""));
    restartWith("mail", "stock");
    restartWith("stock");
    assertThat(List.of("mail", "put", "stock"))
        .map(name -> status(name).path("state").asText())
        .containsExactly("paused", "active", "active");

    subscribe("mail", receiver.webhook(""));
    act("mail/resume", "");
    restart();
    assertThat(status("mail").path("state").asText()).isEqualTo("active");
  }

  @Test
  void returnEndsNoPauseOfAnOperator() throws IOException {
    restartWith("before", "after", "stock");
    act("before/pause", "");
    restartWith("stock");
    act("after/pause", "");

    restartWith("before", "after", "stock");

    assertThat(List.of("before", "after"))
        .allSatisfy(name -> assertThat(status(name).path("reason").asText()).isEqualTo("a test"));
  }

  @Test
  void returnEndsNoPauseAfterARestore() throws IOException {
    restartWith("mail", "stock");
    apply(logged("A", 1));
    awaitHandled("mail");
    restartWith("stock");
    consumer.close();
    var place = engine == Engine.SQLITE ? "incarnation" : "cluster";
    consumer.tables().change("UPDATE identity SET %s = 'restored'".formatted(place));
    start(InstantSource.system());
    awaitStatus("mail", "/reason", Subscription.RESTORED);

    restartWith("mail", "stock");

    assertThat(status("mail").path("reason").asText()).isEqualTo(Subscription.RESTORED);
  }

  @Test
  void removedSourceIsRefusedUntilItIsListedAgain() {
    var both = SOURCE + "," + OTHER_SOURCE;
    restartWithSources(both);
    assertThat(deliveries(1)).containsExactly(202, 202);

    restartWithSources(SOURCE);
    assertThat(deliveries(2)).containsExactly(202, 403);
    assertThat(consumer.put("/sources/" + OTHER_SOURCE, "{}").status()).isEqualTo(403);
    assertThat(consumer.get("/projection/A?source=" + OTHER_SOURCE).status()).isEqualTo(200);

    restartWithSources(OTHER_SOURCE);
    assertThat(deliveries(2)).containsExactly(403, 202);
    assertThat(consumer.post("/inbox", logged("A", 3)).status()).isEqualTo(403);

    restartWithSources("");
    assertThat(deliveries(3)).containsExactly(202, 403);

    restartWithSources(both);
    assertThat(deliveries(3)).containsExactly(200, 202);
  }

  private List<Integer> deliveries(int seq) {
    return List.of(SOURCE, OTHER_SOURCE).stream()
        .map(source -> consumer.post("/inbox?source=" + source, logged("A", seq)).status())
        .toList();
  }

  private void restartWithSources(String sources) {
    settings.put("CONSUMER_SOURCES", sources);
    restart();
  }
}
