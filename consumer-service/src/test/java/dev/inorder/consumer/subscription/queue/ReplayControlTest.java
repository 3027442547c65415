package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.Engine;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A webhook subscription's idleness, its skips, the replay's filters, and cancelling. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ReplayControlTest extends KindFixture {
  ReplayControlTest(Engine engine) {
    super(engine);
  }

  @Test
  void pausedSubscriptionIsIdleOnceItsRequestIsRecorded() {
    var mayRespond = new CountDownLatch(1);
    receiver.behave((request, exchange) -> {
      mayRespond.await();
      exchange.sendResponseHeaders(204, -1);
    });
    kinds("log.*");
    apply(logged("A", 1), logged("A", 2));
    eventually(() -> assertThat(receiver.steps()).containsExactly("A1"));
    assertThat(status("s").has("idle")).isFalse();

    assertThat(act("s/pause", "").path("idle").asText()).isEqualTo("false");
    awaitStatus("s", "/waiting_for/0/flows", 1);
    mayRespond.countDown();

    awaitStatus("s", "/idle", true);
    assertThat(status("s").path("lag").asInt()).isEqualTo(1);
    assertThat(receiver.steps()).containsExactly("A1");
  }

  @Test
  void skippedEventIsListedAndReplayedAloneAndOnlyOnce() {
    var other = addSecondSource();
    kinds("log.*");
    skipSecondOfThree("A", other);

    assertThat(status("s").path("skipped").asInt()).isEqualTo(1);
    assertThat(skips("s", "")).isEmpty();
    assertThat(consumer.get("/subscriptions/s/skipped" + other).body().at("/items/0").toString())
        .contains("\"seq\":2", "log.noted", "tester", OTHER_SOURCE);
    assertThat(
            consumer.get("/projection/A" + other).body().at("/subscriptions/0/skips/0/seq").asInt())
        .isEqualTo(2);
    assertThat(counts(act("s/replay", ",'dry_run':true"), "events", "repeated"))
        .containsExactly(3, 2);

    assertThat(counts(act("s/replay", ",'skipped':true"), "events", "repeated", "not_stored"))
        .containsExactly(1, 0, 0);
    awaitHandled("s");

    assertThat(receiver.steps()).endsWith("A3", "A2");
    assertThat(status("s").has("skipped")).isFalse();
    assertThat(act("s/replay", ",'skipped':true").path("result").asText()).isEqualTo("unchanged");
  }

  @Test
  void skippedEventIsHistoryOnlyIfItWasWhenItWasSkipped() {
    kinds("log.*");
    skipSecondOfThree("A", "");
    replayed("");
    assertThat(lastHistoryFlags(3)).containsExactly(true, false, true);

    receiver.respondWith(request -> 422);
    act("s/replay", ",'force':true,'first_seq':2,'last_seq':2");
    awaitStatus("s", "/last_error/seq", 2);
    act("s/flows/A/skip", ",'seq':2");
    receiver.respondWith(request -> 204);

    assertThat(skips("s", "")).containsExactly("A");
    replayed(",'skipped':true");
    assertThat(lastHistoryFlags(1)).containsExactly(true);
  }

  @Test
  void waitingEventNamesOnlyAReplayOfItsWholeHistory() {
    kinds("log.*");
    apply(logged("A", 1), logged("B", 1));
    awaitHandled("s");
    act("s/pause", "");
    apply(logged("A", 2), logged("B", 2), logged("C", 1));
    eventually(
        () -> assertThat(consumer.tables().rows("SELECT seq FROM subscription_event")).hasSize(3));

    for (var filter : List.of("'flow_id':'A'", "'flow_id':'B','last_seq':1", "'flow_id':'C'")) {
      act("s/replay", ",'force':true," + filter);
      awaitStatus("s", "/to_replay", "");
    }
    act("s/resume", "");
    awaitHandled("s");

    assertThat(receiver.received().stream().skip(2))
        .map(each ->
            each.step()
                + each.json().path("is_history").asText()
                + (each.json().has("after_replay") ? " after" : ""))
        .containsExactlyInAnyOrder("A1true", "A2 after", "B1true", "B2", "C1");
  }

  @Test
  void laterReplayTakesOverWhatAnEarlierOneHasQueued() {
    kinds("log.*");
    apply(logged("A", 1), logged("B", 1));
    awaitHandled("s");
    act("s/pause", "");
    apply(logged("A", 2));
    eventually(
        () -> assertThat(consumer.tables().rows("SELECT seq FROM subscription_event")).hasSize(1));

    for (var filter : List.of("'last_seq':1", "'flow_id':'A'", "'flow_id':'B','resend':true")) {
      assertThat(act("s/replay", ",'force':true," + filter).has("warnings")).isFalse();
      awaitStatus("s", "/to_replay", "");
    }
    assertThat(act("s/replay", ",'dry_run':true").at("/warnings/0").asText()).contains("Resent");
    act("s/resume", "");
    awaitHandled("s");

    var last = new HashMap<String, JsonNode>();
    receiver.received().forEach(each -> last.put(each.step(), each.json()));
    assertThat(last).extractingByKey("B1").asString().contains("\"is_history\":false");
    assertThat(last)
        .extractingByKeys("A1", "A2")
        .map(each -> each.path("replayed_at").asText(each.path("after_replay").asText()))
        .satisfies(times -> assertThat(times.getFirst()).isNotEmpty().isEqualTo(times.getLast()));
  }

  @Test
  void previewTellsErasedEventsFromOtherDeletedOnes() {
    kinds("log.*");
    apply(logged("A", 1), logged("A", 2), event("A", 3, "log.@erased", "{}"));

    eventually(() ->
        assertThat(counts(act("s/replay", ",'dry_run':true"), "not_stored", "erased"))
            .containsExactly(2, 2));
  }

  @Test
  void skipWithoutAnIdFollowsARenameButNotItsName() {
    kinds("log.*");
    skipSecondOfThree("A", "");
    consumer.tables().change("UPDATE act SET subscription_id = NULL");
    assertThat(skips("s", "")).containsExactly("A");

    subscribe("t", "\"from\":{\"subscription\":\"s\"}," + receiver.webhook(""));

    eventually(() -> assertThat(skips("t", "")).containsExactly("A"));
    assertThat(skips("s", "")).isEmpty();
    consumer.tables().change("UPDATE act SET subscription_id = NULL");
    assertThat(skips("s", "")).isEmpty();
  }

  @Test
  void replaySelectsBySeqAndByTime() {
    kinds("log.*");
    apply(logged("A", 1), logged("A", 2), logged("A", 3), logged("A", 4), logged("B", 1));
    awaitHandled("s");
    consumer.tables().change("UPDATE effect SET at = seq * 1000");

    assertThat(replayed(",'flow_id':'A','first_seq':2,'last_seq':3")).containsExactly("A2", "A3");
    assertThat(replayed(",'last_seq':1")).containsExactlyInAnyOrder("A1", "B1");
    assertThat(replayed(",'since':'1970-01-01T01:00:03+01:00'")).containsExactly("A3", "A4");
    assertThat(replayed(",'since':'1970-01-01T00:00:02Z','until':'1970-01-01T00:00:03Z'"))
        .containsExactly("A2");
    assertThat(
            act(
                    "s/replay",
                    ",'first_seq':3,'last_seq':2,'since':'today','missed':true,'skipped':true")
                .toString())
        .contains("/last_seq", "/since", "/skipped");
  }

  /** The previous release stores such a replay with a tab before its flow. */
  @ParameterizedTest
  @ValueSource(strings = {"only_flow", "'\t'", "'\tA'"})
  void storedReplayKeepsItsFilterOverARestart(String storedFlow) {
    applyLongFlow(400);
    kinds("log.*");
    failQueueingOfSeq(2);

    act("s/replay", ",'force':true,'first_seq':2,'last_seq':3,'resend':true");

    assertThat(
            consumer
                .tables()
                .rows("SELECT count(*) FROM subscription_replay WHERE only_flow IS NULL"))
        .containsExactly("1");
    consumer.tables().change("UPDATE subscription_replay SET only_flow = " + storedFlow);
    restart();
    allowQueueing();
    awaitHandled("s");
    assertThat(receiver.steps()).containsExactly("A2", "A3");
    assertThat(lastHistoryFlags(2)).containsOnly(false);
  }

  @Test
  void cancelKeepsWaitingEventsAndPutsBackMissesSkipsAndCursors() {
    kinds("log.*");
    skipSecondOfThree("A", "");
    kinds("order.*");
    apply(logged("M", 1));
    kinds("log.*");
    awaitStatus("s", "/missed", 1);
    awaitHandled("s");
    act("s/pause", "");
    apply(logged("A", 4));
    int received = receiver.received().size();
    eventually(
        () -> assertThat(counts(act("s/replay", ",'dry_run':true"), "waiting")).containsExactly(1));
    act("s/replay", ",'force':true");
    awaitStatus("s", "/to_replay", "");
    assertThat(counts(status("s"), "lag", "missed", "skipped")).containsExactly(5, 0, 0);

    var members = new String[] {"events", "missed", "skipped"};
    assertThat(counts(act("s/cancel", ",'dry_run':true"), members)).containsExactly(4, 1, 1);
    assertThat(counts(act("s/cancel", ""), members)).containsExactly(4, 1, 1);

    assertThat(counts(status("s"), "lag", "missed", "skipped")).containsExactly(1, 1, 1);
    assertThat(consumer.get("/missed").items("items", "cause")).containsExactly("kind_absent");
    assertThat(act("s/cancel", "").path("result").asText()).isEqualTo("unchanged");
    act("s/resume", "");
    awaitHandled("s");
    assertThat(receiver.steps()).hasSize(received + 1).endsWith("A4");
    assertThat(receiver.received().getLast().json().path("previous_seq").asInt()).isEqualTo(3);
  }

  @Test
  void cancelInTheMiddleOfAFlowReleasesItsWaitingEvent() {
    applyLongFlow(1_200);
    kinds("log.*");
    act("s/pause", "");
    apply(logged("A", 1_201));
    eventually(
        () -> assertThat(consumer.tables().rows("SELECT seq FROM subscription_event")).hasSize(1));
    failQueueingOfSeq(1);
    act("s/replay", ",'force':true");
    awaitStatus("s", "/to_replay", 201);
    act("s/resume", "");

    var cancelled = act("s/cancel", "");

    assertThat(cancelled.path("result").asText()).isEqualTo("cancelled");
    assertThat(cancelled.path("events").asInt()).isEqualTo(999);
    apply(logged("A", 1_202));
    awaitHandled("s");
    assertThat(receiver.steps()).containsExactly("A1201", "A1202");
  }

  private void skipSecondOfThree(String flow, String query) {
    receiver.respondWith(request -> request.seq() == 2 ? 422 : 204);
    applyTo(query, logged(flow, 1), logged(flow, 2), logged(flow, 3));
    awaitStatus("s", "/last_error/seq", 2);
    act("s/flows/" + flow + "/skip" + query, ",'seq':2");
    awaitHandled("s");
    receiver.respondWith(request -> 204);
  }

  private List<String> replayed(String filters) {
    int before = receiver.steps().size();
    assertThat(act("s/replay", ",'force':true" + filters).path("result").asText())
        .isEqualTo("replaying");
    awaitHandled("s");
    return receiver.steps().stream().skip(before).toList();
  }

  private List<Boolean> lastHistoryFlags(int count) {
    var all = receiver.received();
    return all.stream()
        .skip(all.size() - count)
        .map(each -> each.json().path("is_history").asBoolean())
        .toList();
  }

  private void applyLongFlow(int events) {
    for (int first = 1; first < events; first += 400) {
      apply(
          IntStream.range(first, first + 400)
              .mapToObj(seq -> logged("A", seq))
              .toArray(String[]::new));
    }
  }

  private List<String> skips(String name, String query) {
    return consumer.get("/subscriptions/" + name + "/skipped" + query).items("items", "flow_id");
  }

  private static List<Integer> counts(JsonNode body, String... members) {
    assertThat(body.has("code")).as("%s", body).isFalse();
    return List.of(members).stream().map(member -> body.path(member).asInt()).toList();
  }
}
