package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.consumer.subscription.failure.BulkAction.Progress;
import dev.inorder.fixtures.Engine;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Error groups, and retries and skips of many flows. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class ManyFailuresTest extends KindFixture {
  private static final long FAR_AHEAD = 4_000_000_000_000L;

  ManyFailuresTest(Engine engine) {
    super(engine);
  }

  @Test
  void groupsSpanSourcesAndKeepTheTimeOfTheFirstFailure() {
    var other = addSecondSource();
    kinds("log.*");
    receiver.respondWith(request -> request.flow().startsWith("B") ? 409 : 422);
    apply(logged("A1", 1), logged("A2", 1), logged("B1", 1));
    applyTo(other, logged("A1", 1));
    awaitStatus("s", "/failing_flows", 4);
    var first = errors("").at("/items/0/first_at").asText();

    assertThat(counts(errors(""))).containsExactly(3, 1);
    assertThat(counts(errors(other))).containsExactly(1);
    eventually(() ->
        assertThat(errors("").at("/items/0/latest").findValues("attempts"))
            .allMatch(attempts -> attempts.asInt() > 1));
    assertThat(errors("").at("/items/0/first_at").asText())
        .isEqualTo(first)
        .isLessThan(errors("").at("/items/0/last_at").asText());

    act("s/pause", "");
    awaitStatus("s", "/idle", true);
    assertThat(finish("skip", planned(group(0))).path("done").asInt()).isEqualTo(3);
    assertThat(counts(errors(""))).containsExactly(1);
    assertThat(audited("skip")).singleElement().asString().contains("3 failing flows");
  }

  @Test
  void retryEndsTheBackoffsOfAGroupAndThenOfAllWithOneAuditEntryEach() {
    failFlows(1_200);
    consumer
        .tables()
        .change("UPDATE subscription_event SET error = 'another' WHERE flow_id = 'A7'");
    act("s/resume", "");
    assertThat(act("s/retry", ",'dry_run':true").path("flows").asInt()).isEqualTo(1_200);
    assertThat(audited("retry")).isEmpty();

    assertThat(finish("retry", ",'group':'%s'".formatted(group(1))).path("done").asInt())
        .isEqualTo(1);
    awaitStatus("s", "/lag", 1_199);
    assertThat(finish("retry", "").path("done").asInt()).isEqualTo(1_199);

    awaitHandled("s");
    assertThat(receiver.steps()).hasSize(1_200).doesNotHaveDuplicates();
    assertThat(audited("retry")).hasSize(2);
    assertThat(act("s/retry", "").path("result").asText()).isEqualTo("unchanged");
  }

  @Test
  void skipNeedsTheCountAndDropsOneEventOfEachFlowUntilItIsReplayed() {
    failFlows(600);
    apply(logged("A0", 2));
    eventually(() ->
        assertThat(consumer.tables().rows("SELECT 1 FROM subscription_event WHERE seq = 2"))
            .hasSize(1));
    failQueued();
    var group = ",'group':'%s'".formatted(group(0));

    assertThat(act("s/skip", ",'plan':'1-00000000'").toString()).contains("/group");
    assertThat(act("s/skip", group).toString()).contains("/plan");
    assertThat(act("s/skip", group + ",'plan':'600-00000000'").path("code").asText())
        .isEqualTo("failing_changed");
    assertThat(act("s/skip", group + ",'dry_run':true").path("flows").asInt()).isEqualTo(600);
    assertThat(finish("skip", planned(group(0))).path("done").asInt()).isEqualTo(600);

    assertThat(status("s").path("skipped").asInt()).isEqualTo(600);
    assertThat(status("s").at("/last_error/seq").asInt()).isEqualTo(2);
    act("s/replay", ",'skipped':true");
    act("s/resume", "");
    finish("retry", "");
    awaitHandled("s");
    assertThat(receiver.steps())
        .hasSize(601)
        .doesNotHaveDuplicates()
        .containsSubsequence("A01", "A02");
  }

  @Test
  void cursorContinuesOnlyTheActionThatWasAudited() {
    failFlows(3);
    var group = ",'group':'%s'".formatted(group(0));
    finish("retry", group);
    var cursor = cursor(3);

    assertThat(act("s/skip", group + ",'plan':'3-00000000'" + cursor).toString())
        .contains("/cursor");
    assertThat(act("s/retry", cursor).toString()).contains("/cursor");
    assertThat(act("s/retry", group + cursor).path("done").asInt()).isEqualTo(3);
    assertThat(audited("retry")).hasSize(1);
  }

  @Test
  void repeatedSkipOrCursorDropsNoSecondEventOfAFlow() {
    failFlows(2);
    apply(logged("A0", 2), logged("A1", 2));
    eventually(
        () -> assertThat(consumer.tables().rows("SELECT 1 FROM subscription_event")).hasSize(4));
    failQueued();
    var request = planned(group(0));
    assertThat(finish("skip", request).path("done").asInt()).isEqualTo(2);
    var cursor = cursor(2);

    assertThat(act("s/skip", request).path("code").asText()).isEqualTo("failing_changed");
    assertThat(act("s/skip", request + cursor).path("done").asInt(-1)).isZero();
    assertThat(status("s").path("skipped").asInt()).isEqualTo(2);
  }

  /** The start of the latest action, as if its response had had a cursor. */
  private String cursor(int flows) {
    long entry =
        Long.parseLong(consumer.tables().rows("SELECT max(position) FROM audit").getFirst());
    var source = consumer.tables().rows("SELECT id FROM identity").getFirst();
    return ",'cursor':'%s'"
        .formatted(new Progress(entry, flows, 2_000, 0, 0, 0, source, Optional.empty()).cursor());
  }

  private String planned(String group) {
    var members = ",'group':'%s'".formatted(group);
    return members
        + ",'plan':'%s'"
            .formatted(act("s/skip", members + ",'dry_run':true").path("plan").asText());
  }

  /** Leaves the subscription paused, with backoffs that never end. */
  private void failFlows(int flows) {
    kinds("log.*");
    act("s/pause", "");
    for (int first = 0; first < flows; first += 400) {
      apply(
          IntStream.range(first, Math.min(flows, first + 400))
              .mapToObj(i -> logged("A" + i, 1))
              .toArray(String[]::new));
    }
    eventually(() ->
        assertThat(consumer.tables().rows("SELECT 1 FROM subscription_event")).hasSize(flows));
    failQueued();
  }

  private void failQueued() {
    consumer
        .tables()
        .change(
            "UPDATE subscription_event SET ready = 0, attempts = 9, error = 'no stock for ' || flow_id, failed_at = 2000, retry_at = "
                + FAR_AHEAD);
  }

  private JsonNode finish(String action, String members) {
    var response = act("s/" + action, members);
    while (response.has("next_cursor")) {
      response =
          act(
              "s/" + action,
              members + ",'cursor':'%s'".formatted(response.path("next_cursor").asText()));
    }
    assertThat(response.has("code")).as("%s", response).isFalse();
    return response;
  }

  private JsonNode errors(String query) {
    return consumer.get("/subscriptions/s/errors" + query).body();
  }

  private String group(int index) {
    return errors("").path("items").path(index).path("group").asText();
  }

  private static List<Integer> counts(JsonNode errors) {
    return errors.path("items").valueStream().map(group -> group.path("flows").asInt()).toList();
  }

  private List<String> audited(String action) {
    return consumer
        .tables()
        .rows("SELECT entry FROM audit WHERE entry LIKE '%\"act\":\"" + action + "%'");
  }
}
