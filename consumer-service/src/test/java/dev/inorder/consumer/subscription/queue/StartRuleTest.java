package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.Engine;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What a subscription or a kind from a file or a {@code PUT} does with the stored events. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class StartRuleTest extends KindFixture {
  StartRuleTest(Engine engine) {
    super(engine);
  }

  @Test
  void newSubscriptionGetsTheRecentEventsOfEverySource() throws IOException {
    var second = addSecondSource();
    apply(logged("A", 1), logged("A", 2));
    applyTo(second, logged("B", 1));
    subscribe("listen", receiver.webhook(",\"temporary\":true"));
    awaitHandled("listen");
    consumer.delete("/subscriptions/listen");

    declare("s", "log.*");

    awaitHandled("s");
    assertThat(receiver.steps()).containsExactlyInAnyOrder("A1", "A2", "B1", "A1", "A2", "B1");
    assertThat(status("s").has("from")).isFalse();
  }

  @Test
  void newSubscriptionIsRefusedIfAnEventIsOld() {
    var second = addSecondSource();
    apply(logged("A", 1), logged("A", 2), event("A", 3, "log.other", "{}"));
    applyTo(second, logged("B", 1));
    consumer.tables().beside(OTHER_SOURCE).change("UPDATE effect SET at = at - 3601000");

    assertThat(put("s", "", "log.noted"))
        .contains(
            "3 stored events", "over an hour ago", "beginning", "now", "{subscription: NAME}");
    assertThatThrownBy(() -> declare("s", "log.noted")).hasMessageContaining("3 stored events");

    settings.remove("CONSUMER_SUBSCRIPTIONS");
    start(InstantSource.system());
    assertThat(put("s", "", "log.other")).contains("created");
    awaitHandled("s");
    assertThat(receiver.steps()).containsExactly("A3");
  }

  @Test
  void newNameIsRefusedIfAnotherSubscriptionMayHaveHandledItsEvents() {
    put("billing", "", "log.noted");
    apply(logged("A", 1), event("A", 2, "log.b", "{}"), logged("A", 3));
    awaitHandled("billing");

    assertThat(put("invoicing", "", "log.*"))
        .contains("3 stored events", "subscription billing has handled");
    assertThat(put("other", "", "log.b")).contains("created");
    awaitHandled("other");
    consumer.delete("/subscriptions/billing");
    assertThat(put("invoicing", "", "log.noted")).contains("2 stored events", "was deleted since");

    assertThat(receiver.steps()).containsExactly("A1", "A3", "A2");
  }

  @Test
  void addedKindGetsItsRecentEventsOnceInEverySource() {
    var second = addSecondSource();
    put("s", "", "log.noted");
    apply(logged("A", 1), event("A", 2, "log.b", "{}"), event("A", 3, "log.c", "{}"));
    applyTo(second, event("B", 1, "log.b", "{}"));
    awaitHandled("s");
    consumer.tables().change("UPDATE effect SET at = 1 WHERE seq = 1");

    assertThat(put("s", "", "log.*")).contains("updated");
    apply(logged("A", 4));

    awaitHandled("s");
    assertThat(receiver.steps())
        .containsSubsequence("A1", "A2", "A3", "A4")
        .contains("B1")
        .hasSize(5);
    assertThat(status("s").path("missed").asInt(-1)).isZero();
  }

  @Test
  void addedKindWithOldEventsNeedsAStartWhichAppliesOnlyToIt() {
    apply(logged("A", 1), event("A", 2, "log.b", "{}"), event("A", 3, "log.c", "{}"));
    put("s", "now", "log.noted");
    apply(logged("A", 4));
    awaitHandled("s");
    consumer.tables().change("UPDATE effect SET at = 1");

    assertThat(put("s", "", "log.noted", "log.b")).contains("adding log.b matches 1 stored event,");
    assertThat(put("s", "beginning", "log.noted")).contains("is now and cannot be changed");
    assertThat(put("s", "now", "log.noted", "log.c")).contains("updated");
    apply(logged("A", 5));
    // A request that is in flight when an earlier event is queued is sent again.
    awaitHandled("s");
    assertThat(put("s", "beginning", "log.*")).contains("updated");
    assertThat(put("s", "", "log.*")).contains("unchanged");

    awaitHandled("s");
    assertThat(receiver.steps()).containsExactlyInAnyOrder("A4", "A5", "A2");
    assertThat(status("s").path("missed").asInt(-1)).isZero();
  }

  @Test
  void widerKindGetsNoHistoryOfANarrowerOneAndLosesNoEventOfAReturningOne() {
    apply(logged("A", 1));
    put("s", "now", "log.noted", "log.b");
    put("s", "", "log.noted");
    apply(event("A", 2, "log.b", "{}"), event("A", 3, "log.c", "{}"));
    awaitHandled("s");

    put("s", "beginning", "log.*");

    awaitHandled("s");
    assertThat(receiver.steps()).containsExactly("A2", "A3");
  }

  @Test
  void renameThatAddsAKindWithOldEventsIsToldToRenameFirst() {
    put("s", "", "log.noted");
    apply(event("A", 1, "log.b", "{}"));
    consumer.tables().change("UPDATE effect SET at = 1");
    var renamed = "{\"from\":{\"subscription\":\"s\"},%s}".formatted(receiver.webhook(""));

    assertThat(consumer.send("PUT", "/subscriptions/t", renamed).body())
        .contains("old kinds first");
  }

  @Test
  void kindThatARestoreRemovedGetsItsEventsWithoutAMiss() {
    put("s", "", "log.noted");
    apply(logged("A", 1));
    awaitHandled("s");
    consumer.close();
    markRestored(consumer.tables());
    start(InstantSource.system());
    apply(event("A", 2, "log.b", "{}"));
    eventually(() -> assertThat(status("s").toString()).contains("restored"));

    put("s", "", "log.noted", "log.b");
    act("s/resume", ",'force':true");

    awaitHandled("s");
    assertThat(receiver.steps()).containsExactly("A1", "A2");
    assertThat(status("s").path("missed").asInt(-1)).isZero();
  }

  /** Returns the response. */
  private String put(String name, String from, String... kinds) {
    var start = from.isEmpty() ? "" : "\"from\":\"%s\",".formatted(from);
    var body =
        "{%s\"kinds\":[\"%s\"],%s}"
            .formatted(start, String.join("\",\"", kinds), receiver.webhook(""));
    return consumer.send("PUT", "/subscriptions/" + name, body).body();
  }

  private void declare(String name, String kinds) throws IOException {
    var file =
        Files.writeString(
            folder.resolve("subscriptions.yaml"),
            "%s: {kinds: [%s], %s}".formatted(name, kinds, receiver.webhook("")));
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    restart();
  }
}
