package dev.inorder.system.workers;

import static dev.inorder.system.StackTest.await;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.ReceivedEvent;
import dev.inorder.system.handlers.Handler;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scenarios that every worker must pass with each of its adapters, against a real node. */
abstract class WorkerContract extends WorkerFixture {
  private static final String TRACE_ID = "4bf92f3577b34da6a3ce929d0e0e4736";

  abstract List<Adapter> adapters();

  @ParameterizedTest
  @MethodSource("adapters")
  void workerThatIsKilledInItsTransactionLosesAndRepeatsNothing(Adapter adapter)
      throws SQLException {
    startAndHoldAtSeq5(adapter).close();
    start(adapter, "");
    openGate();

    awaitLag(0);
    assertThat(handled("app", "A")).isEqualTo(seqs(10));
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void workerReconnectsAfterLosingItsConnectionsInATransactionAndWhileIdle(Adapter adapter)
      throws SQLException {
    var worker = startAndHoldAtSeq5(adapter);
    var terminate = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app'";
    sql(terminate);
    openGate();
    awaitLag(0);
    sql(terminate);
    append("A", "noted", 1);

    await().untilAsserted(() -> assertThat(handled("app", "A")).isEqualTo(seqs(11)));
    worker.requireAlive();
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void sigtermLetsTheRunningTransactionCommit(Adapter adapter) throws SQLException {
    var worker = startAndHoldAtSeq5(adapter);
    var exit = worker.terminate();
    openGate();

    assertThat(exit.join().exitValue()).isEqualTo(adapter.exitCode());
    var handled = handled("app", "A");
    assertThat(handled).contains("5").isEqualTo(seqs(handled.size()));
    awaitLag(10 - handled.size());
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void poisonedEventStallsOnlyItsFlowUntilItIsSkipped(Adapter adapter) throws SQLException {
    // After its write, a handler throws, commits, does so after CLOSE ALL, catches an SQL error, or
    // catches a refusal.
    var poisons = List.of("poisoned", "committing", "closing", "swallowing", "refused", "noted");
    append("before", "noted", 20);
    for (var kind : poisons) {
      append(kind, "noted", 1);
      // This payload fails the commit.
      var payload = kind.equals("noted") ? "{\"deferred\":true}" : "{}";
      sql("SELECT outbox.append(?, ?, ?)", name + kind, "job." + kind, payload);
      append(kind, "noted", 1);
    }
    append("after", "noted", 20);
    awaitLag(40 + 3 * poisons.size());
    start(adapter, "");

    awaitLag(2 * poisons.size());
    assertThat(List.of(handled("app", "before"), handled("app", "after"))).containsOnly(seqs(20));
    await()
        .untilAsserted(() ->
            assertThat(
                    consumer
                        .get("/projection/%spoisoned?source=app".formatted(name))
                        .body()
                        .toString())
                .contains("a test"));
    for (var flow : poisons) {
      assertThat(handled("app", flow)).as(flow).isEqualTo(seqs(1));
      var skip = "/subscriptions/%s/flows/%<s%s/skip?source=app".formatted(name, flow);
      await()
          .until(() ->
              consumer.post(skip, "{\"actor\":\"test\",\"reason\":\"test\",\"seq\":2}").status()
                  == 200);
    }
    awaitLag(0);
    for (var flow : poisons) {
      assertThat(handled("app", flow)).as(flow).containsExactly("1", "3");
    }
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void failureInOneSourceLeavesTheSameFlowOfAnotherAlone(Adapter adapter) throws SQLException {
    append("A", "noted", 3);
    for (var kind : List.of("noted", "poisoned", "noted")) {
      appendAtOther(node, name + "A", kind);
    }
    awaitLag(6);
    start(adapter, "");

    awaitLag(2);
    assertThat(handled("app", "A")).isEqualTo(seqs(3));
    assertThat(handled("other", "A")).isEqualTo(seqs(1));
    await()
        .untilAsserted(() ->
            assertThat(
                    consumer.get("/projection/%sA?source=other".formatted(name)).body().toString())
                .contains("a test"));
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void externalCallIsRepeatedOnlyBeforeTheNextAndWithTheSameKey(Adapter adapter)
      throws SQLException {
    append("A", "called", 17);
    awaitLag(17);
    var worker = start(adapter, "external");
    awaitLag(0);

    var ids = sql("SELECT event_id FROM outbox.read_events(?)", name + "A");
    var expected =
        IntStream.rangeClosed(1, 17)
            .mapToObj(seq -> seq + " " + key(seq, ids.get(seq - 1), "call"))
            .toList();
    await().until(() -> worker.calls().contains(expected.getLast()));
    var calls = worker.calls();
    assertThat(calls).hasSizeGreaterThanOrEqualTo(19);
    assertThat(
            IntStream.range(0, calls.size())
                .filter(i -> i == 0 || !calls.get(i).equals(calls.get(i - 1)))
                .mapToObj(calls::get))
        .isEqualTo(expected);
    assertThat(handled("app", "A")).isEqualTo(seqs(17));
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void wokenWorkerRepliesInTheSameTrace(Adapter adapter) throws SQLException {
    start(adapter, "woken");
    append("first", "noted", 1);
    await().until(() -> !handled("app", "first").isEmpty());
    await()
        .until(() ->
            !sql("SELECT 1 FROM pg_stat_activity WHERE usename = 'app' AND query LIKE 'LISTEN%'")
                .isEmpty());

    sql(
        "SELECT outbox.append(?, 'job.asked', event_id => ?, traceparent => ?)",
        name + "A",
        name,
        "00-" + TRACE_ID + "-00f067aa0ba902b7-01");

    var reply =
        "SELECT event_id || ' ' || split_part(traceparent, '-', 2) FROM outbox.outbox WHERE flow_id = ?";
    await()
        .untilAsserted(() ->
            assertThat(sql(reply, "reply:" + name + "A"))
                .containsExactly(key(1, name, "reply") + " " + TRACE_ID));
  }

  /** Four loops poll without a pause, so one would take a failed event before its backoff began. */
  @ParameterizedTest
  @MethodSource("adapters")
  void eachEventHasItsOwnTransactionAndOneCallPerAttempt(Adapter adapter) throws SQLException {
    assertThatEventsAreIndependent(start(adapter, "defaults"), "none");
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void hookChoosesTheTenantOfEachTransaction(Adapter adapter) throws SQLException {
    assertThatEventsAreIndependent(start(adapter, "tenants"), null);
  }

  private void assertThatEventsAreIndependent(Handler worker, @Nullable String tenant)
      throws SQLException {
    List<String> calls = new ArrayList<>(Collections.nCopies(4, "conflict 1 1"));
    List<String> rows = new ArrayList<>();
    append("conflict", "conflicting", 1);
    rows.add("conflict 1 " + requireNonNullElse(tenant, name + "conflict"));
    for (var flow : List.of("A", "B", "C", "D", "E", "F")) {
      append(flow, "flaky", 1);
      append(flow, "scoped", 2);
      calls.addAll(List.of(flow + " 1 1", flow + " 1 2", flow + " 2 1", flow + " 3 1"));
      seqs(3)
          .forEach(
              seq -> rows.add(flow + " " + seq + " " + requireNonNullElse(tenant, name + flow)));
    }
    var handled =
        "SELECT concat_ws(' ', substr(flow_id, length(subscription) + 1), seq, body) FROM app.handled WHERE subscription = ?";

    await()
        .failFast(worker::requireAlive)
        .untilAsserted(
            () -> assertThat(sql(handled, name)).containsExactlyInAnyOrderElementsOf(rows));
    await().until(() -> worker.calls().size() >= calls.size());
    assertThat(worker.calls())
        .map(call -> call.substring(name.length()))
        // The consumer may count a rollback just before its worker acts on it. For a failure, that
        // includes the next seq. Three recorded conflicts would lead to attempt 4.
        .map(call -> call.replaceFirst(" 2 2$", " 2 1").replaceFirst("^(conflict 1) [23]$", "$1 1"))
        .containsExactlyInAnyOrderElementsOf(calls);
    assertThat(sql("SELECT DISTINCT xmin::text FROM app.handled WHERE subscription = ?", name))
        .hasSameSizeAs(rows);
  }

  @ParameterizedTest
  @MethodSource("adapters")
  void visibleMistakesFailTheirEventAndNoNumberChanges(Adapter adapter) throws SQLException {
    var payload = "{\"amount\":1.123456789012345678,\"id\":1234567890123456789}";
    sql("SELECT outbox.append(?, 'job.echoed', ?)", name + "echoed", payload);
    Map<String, String> errors = new HashMap<>(Map.of("careless", "cannot commit"));
    if (seesOtherConnections()) {
      errors.put("straying", "on another connection");
    }
    for (var flow : errors.keySet()) {
      append(flow, flow, 1);
    }
    start(adapter, "defaults");

    errors.forEach(
        (flow, error) -> await().untilAsserted(() -> assertThat(progress(flow)).contains(error)));
    var echo = "SELECT payload::text FROM outbox.read_events(?)";
    await()
        .until(() ->
            !sql(echo, "reply:" + name + "echoed").isEmpty()
                || progress("echoed").contains("more digits"));
    assertThat(sql(echo, "reply:" + name + "echoed")).isSubsetOf(payload);
    assertThat(sql("SELECT flow_id FROM app.handled WHERE subscription = ?", name))
        .isSubsetOf(name + "echoed");
  }

  /** Plain JDBC shows no write on another connection. */
  boolean seesOtherConnections() {
    return true;
  }

  /** Each of the four loops gets a handler that never returns, in a statement or outside one. */
  @ParameterizedTest
  @MethodSource("adapters")
  void handlersThatExceedTheirTimeLimitFailWhileOtherFlowsGoOn(Adapter adapter)
      throws SQLException {
    var flows = List.of("hanging", "sleeping");
    for (var flow : flows) {
      append(flow, flow, 1);
      appendAtOther(node, name + flow, flow);
    }
    awaitLag(2 * flows.size());
    var worker = start(adapter, "limited");
    await().until(() -> consumer.get("/subscriptions/" + name).body().has("running"));
    append("other", "noted", 3);

    await()
        .untilAsserted(() ->
            assertThat(
                    consumer.get("/subscriptions/" + name).body().at("/last_error/error").asText())
                .contains("did not finish within"));
    await().untilAsserted(() -> assertThat(handled("app", "other")).isEqualTo(seqs(3)));
    awaitLag(0);
    for (var flow : flows) {
      assertThat(List.of(handled("app", flow), handled("other", flow)))
          .as(flow)
          .containsOnly(seqs(1));
    }
    worker.requireAlive();
  }

  /**
   * The restore takes back the rows and the progress of seqs 4 to 6, which the source still has.
   */
  @ParameterizedTest
  @ValueSource(strings = {"", "tenants"})
  void runningWorkersHandleAgainExactlyWhatARestoreHasTakenBack(String mode, @TempDir Path folder)
      throws IOException {
    var names = IntStream.range(0, adapters().size()).mapToObj(i -> "restored" + i).toList();
    try (var own = new ApplicationNode(folder)) {
      for (int i = 0; i < names.size(); i++) {
        var created = own.app.consumer().put("/subscriptions/" + names.get(i), "{}");
        assertThat(created.status()).isEqualTo(201);
        workers.add(new Handler(adapters().get(i).command(), own.appUrl, names.get(i), 0, mode));
      }
      appendAtOtherUpTo(3, own, names);
      own.backUp();
      appendAtOtherUpTo(6, own, names);
      own.restore();
      appendAtOtherUpTo(9, own, names);
    }
  }

  /** It takes a minute, which is the time to the worker's first renewal. */
  void assertThatKindWithoutAHandlerIsRemoved() throws SQLException {
    sql("UPDATE inbox.subscription SET declared = 2 WHERE name = ?", name);
    sql(
        "SELECT inbox.subscribe(?, '{old.gone}') FROM set_config('inorder.worker', 'starting', true)",
        name);
    start(adapters().getFirst(), "");
    sql(
        "UPDATE inbox.subscription SET renewed_at = inbox.subscription_now(), claims = claims || '{\"old.gone\": 1}' WHERE name = ?",
        name);

    await()
        .untilAsserted(() ->
            assertThat(consumer.get("/subscriptions/" + name).body().path("kinds").toString())
                .contains("job.*")
                .doesNotContain("old.gone"));
  }

  private void appendAtOtherUpTo(int last, ApplicationNode own, List<String> subscriptions) {
    for (int i = 0; i < 3; i++) {
      appendAtOther(own, "A", "noted");
    }
    for (var subscription : subscriptions) {
      var rows =
          "SELECT seq FROM app.handled WHERE subscription = '%s' ORDER BY position"
              .formatted(subscription);
      await()
          .failFast(() -> workers.forEach(Handler::requireAlive))
          .untilAsserted(() -> assertThat(own.server.query(rows).lines()).isEqualTo(seqs(last)));
    }
  }

  private String key(int seq, String eventId, String purpose) {
    return new ReceivedEvent("app", name + "A", seq, eventId, "job.any", 1, "{}")
        .idempotencyKey(purpose);
  }
}
