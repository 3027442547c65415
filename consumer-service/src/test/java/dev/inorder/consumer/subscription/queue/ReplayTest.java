package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.subscription.Receiver;
import dev.inorder.fixtures.Engine;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays to a webhook. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ReplayTest extends KindFixture {
  ReplayTest(Engine engine) {
    super(engine);
  }

  @Test
  void replayQueuesTheChosenEventsInOrderBeforeThoseThatWait() {
    subscribe("s", "\"kinds\":[\"log.*\"]," + receiver.webhook(""));
    apply(
        logged("A", 1),
        event("A", 2, "log.other", "{}"),
        logged("B", 1),
        event("O", 1, "order.placed", "{}"));
    awaitHandled("s");

    assertThat(act("s/replay", ",'dry_run':true").path("events").asInt()).isEqualTo(3);
    assertThat(act("s/replay", ",'kinds':['order.*']").toString()).contains("/kinds/0");
    assertThat(act("s/replay?source=" + SOURCE, "").toString()).contains("invalid_request");
    assertThat(act("s/replay", ",'flow_id':'none'").path("result").asText()).isEqualTo("unchanged");
    act("s/replay", ",'force':true,'kinds':['log.other']");
    awaitHandled("s");
    assertThat(receiver.steps()).hasSize(4).endsWith("A2");

    act("s/pause", "");
    apply(logged("A", 3));
    act("s/replay", ",'force':true,'flow_id':'A'");
    awaitStatus("s", "/to_replay", "");
    act("s/resume", "");
    awaitHandled("s");
    assertThat(receiver.steps()).hasSize(7).endsWith("A1", "A2", "A3");
    assertThat(receiver.received()).map(each -> each.header("webhook-id")).doesNotHaveDuplicates();
    assertThat(receiver.received())
        .filteredOn(each -> each.json().has("replayed_at"))
        .map(Receiver.Received::step)
        .containsExactly("A2", "A1", "A2");
    var copies = receiver.received().stream().filter(each -> each.step().equals("A1")).toList();
    assertThat(copies.getLast().json().path("original_id").asText())
        .isEqualTo(copies.getFirst().header("webhook-id"));
  }

  @Test
  void flowOfSeveralPagesIsWithheldUntilItIsWholeAlsoOverARestart() {
    for (int first = 1; first < 1_200; first += 400) {
      apply(
          IntStream.range(first, first + 400)
              .mapToObj(seq -> logged("A", seq))
              .toArray(String[]::new));
    }
    receiver.respondWith(request -> request.seq() < 3 ? 204 : 422);
    subscribe("s", "\"from\":\"now\"," + receiver.webhook(""));
    failQueueingOfSeq(1);

    act("s/replay", ",'force':true");

    awaitStatus("s", "/to_replay", 200);
    assertThat(status("s").path("lag").asInt()).isEqualTo(1_200);
    assertThat(act("s/replay", ",'force':true").path("code").asText()).isEqualTo("replay_running");
    assertThat(consumer.tables().rows("SELECT seq FROM subscription_event WHERE ready = 1"))
        .isEmpty();
    restart();
    allowQueueing();
    eventually(() -> assertThat(receiver.steps()).startsWith("A1", "A2", "A3"));
    awaitStatus("s", "/lag", 1_198);
    assertThat(consumer.tables().rows("SELECT DISTINCT replayed_at FROM subscription_event"))
        .as("the times of its pages")
        .hasSize(1);
  }
}
