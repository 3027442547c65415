package dev.inorder.consumer.subscription.queue;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.Engine;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What a flow's projection says of each event. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class EventStatesTest extends KindFixture {
  EventStatesTest(Engine engine) {
    super(engine);
  }

  @Test
  void eventIsShownAsHandledOnlyOnceItIs() {
    kinds("log.noted", "log.rare");
    apply(logged("A", 1), event(2, "log.other"));
    awaitStates("1-1 handled, 2-2 unwanted");
    kinds("log.noted");
    apply(event(3, "log.rare"));
    kinds("log.noted", "log.rare");
    receiver.respondWith(request -> 422);
    apply(logged("A", 4), logged("A", 5));
    awaitStates("1-1 handled, 2-2 unwanted, 3-3 missed, 4-4 failing, 5-5 waiting");

    act("s/pause", "");
    awaitStatus("s", "/idle", true);
    act("s/flows/A/skip", ",'seq':4");
    act("s/acknowledge", "");
    receiver.respondWith(request -> 200);
    awaitStates("1-1 handled, 2-2 unwanted, 3-3 acknowledged, 4-4 skipped, 5-5 waiting");
    act("s/replay", ",'force':true");
    awaitStates("1-1 waiting, 2-2 unwanted, 3-5 waiting");
    act("s/cancel", "");
    awaitStates("1-1 handled, 2-2 unwanted, 3-3 acknowledged, 4-4 skipped, 5-5 waiting");
    act("s/replay", ",'force':true");
    act("s/resume", "");
    awaitStates("1-1 handled, 2-2 unwanted, 3-5 handled");
    assertThat(status("s").path("arrived").asInt()).isEqualTo(3);
  }

  @Test
  void earlyEventsOfALongFlowAreNotPassedWhileOneOfThemWaits() {
    kinds("log.*");
    act("s/pause", "");
    apply(IntStream.rangeClosed(1, 130).mapToObj(seq -> logged("A", seq)).toArray(String[]::new));
    awaitStates("1-30 unknown, 31-130 waiting");

    act("s/resume", "");
    awaitStates("1-30 passed, 31-130 handled");
  }

  @Test
  void kindThatARestoreHasLostIsMissedAlthoughTheSubscriptionIsDatedInTheFuture() {
    kinds("log.noted");
    apply(logged("A", 1));
    awaitHandled("s");
    consumer.tables().change("UPDATE subscription SET created_at = created_at + 31536000000");
    markRestored(consumer.tables());
    restart();
    awaitStatus("s", "/state", "paused");
    act("s/resume", "");
    apply(event(2, "log.rare"));
    awaitHandled("s");

    kinds("log.noted", "log.rare");
    awaitStates("1-1 handled, 2-2 missed");
  }

  private static String event(int seq, String kind) {
    return event("A", seq, kind, "{}");
  }

  private void awaitStates(String expected) {
    eventually(() ->
        assertThat(
                consumer
                    .get("/projection/A")
                    .body()
                    .at("/subscriptions/0/states")
                    .valueStream()
                    .map(range ->
                        "%s-%s %s"
                            .formatted(
                                range.path("first_seq"),
                                range.path("last_seq"),
                                range.path("state").asText()))
                    .collect(joining(", ")))
            .isEqualTo(expected));
  }
}
