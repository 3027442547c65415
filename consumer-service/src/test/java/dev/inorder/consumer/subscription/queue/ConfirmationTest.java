package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Repeating handled events, or dropping waiting ones, needs {@code force}. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ConfirmationTest extends KindFixture {
  ConfirmationTest(Engine engine) {
    super(engine);
  }

  @Test
  void replayOfHandledEventsIsRefusedWithTheirCountInAllSources() {
    var second = addSecondSource();
    subscribe("s", receiver.webhook(""));
    applyTo("?source=" + SOURCE, logged("A", 1), logged("A", 2));
    applyTo(second, logged("B", 1));
    awaitHandled("s");

    assertRefused("POST", "s/replay", BY, "up to 3");
    assertRefused(
        "POST", "s/replay", BY.replace("}", ",\"flow_id\":\"A\",\"resend\":true}"), "up to 2");
    assertThat(act("s/replay", ",'dry_run':true").path("repeated").asInt()).isEqualTo(3);
    assertThat(act("s/replay", ",'missed':true").path("result").asText()).isEqualTo("unchanged");
    awaitHandled("s");
    assertThat(receiver.steps()).hasSize(3);

    act("s/replay", ",'force':true");
    awaitHandled("s");
    assertThat(receiver.steps()).hasSize(6);
  }

  @Test
  void unconfirmedReplayLeavesOutWhatIsHandledAfterItsCount() {
    subscribe("s", receiver.webhook(""));
    act("s/pause", "");
    apply(logged("A", 1));
    awaitStatus("s", "/lag", 1);
    assertThat(act("s/replay", "").path("repeated").asInt(-1)).isZero();
    act("s/resume", "");
    awaitHandled("s");
    assertThat(consumer.tables().rows("SELECT entry FROM audit"))
        .anyMatch(entry -> entry.contains("missed or skipped events"));

    // The same replay, as if the runner had come to it only now.
    consumer
        .tables()
        .change(
            "INSERT INTO subscription_replay (subscription, kinds, only_missed, only_skipped, flow_id, seq, events, queued)"
                + " SELECT id, '*', 1, 1, 'A', 9, 1, 0 FROM subscription");
    consumer.tables().change("UPDATE subscription_feed SET has_work = 1");
    restart();
    awaitStatus("s", "/to_replay", "");
    awaitHandled("s");

    assertThat(receiver.steps()).containsExactly("A1");
  }

  @Test
  void deletionIsRefusedOnlyWhileEventsWait() {
    var second = addSecondSource();
    subscribe("idle", receiver.webhook(""));
    subscribe("s", receiver.webhook(""));
    act("s/pause", "");
    applyTo(second, logged("A", 1), logged("A", 2));
    awaitHandled("idle");

    assertRefused("DELETE", "s", "", "2 waiting events");
    assertThat(status("s").path("lag").asInt()).isEqualTo(2);
    assertThat(consumer.deleteAnyway("/subscriptions/s").word()).isEqualTo("deleted");
    assertThat(consumer.delete("/subscriptions/idle").word()).isEqualTo("deleted");
  }

  @Test
  void oldNameOfARenamedSubscriptionDropsNothingButWouldRepeat() {
    subscribe("old", receiver.webhook(""));
    subscribe("new", "\"from\":{\"subscription\":\"old\"}," + receiver.webhook(""));
    apply(logged("A", 1));
    awaitHandled("new");

    assertRefused("POST", "old/resume", BY, "up to 1 handled event");
    assertThat(consumer.delete("/subscriptions/old").word()).isEqualTo("deleted");
    assertThat(receiver.steps()).containsExactly("A1");
  }

  private void assertRefused(String method, String path, String body, String count) {
    var response = consumer.send(method, "/subscriptions/" + path, body);
    assertThat(response.statusCode()).isEqualTo(409);
    assertThat(response.body()).contains("confirmation_required", count, "--yes", "force");
  }
}
