package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.RunningConsumer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** {@code take_with_context}, and sources that have names. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeContextTest extends TakeFixture {
  private static final String CONTEXT = " " + TIME + " " + TRACE + " ";
  private static final String TAKE =
      """
      SELECT concat_ws(' ', flow_id || seq, to_char(committed_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
        traceparent, attempt)
      FROM $.take_with_context('stock', 1000)\
      """;
  private static final String SOURCES = "SELECT source || ' ' || flow_id FROM $.take('stock')";

  @Test
  void eachRowHasItsOwnContextBesideTheColumnsOfTake() throws SQLException {
    applyWithContext("", logged("A", 1));
    apply(logged("A", 2));
    applyWithContext("", logged("A", 3));
    queue("", event("B", 1, "log.noted", "{\"total\":12.50}"));
    var worker = worker();

    assertThat(query(worker, TAKE))
        .containsExactly("A1" + CONTEXT + 1, "A2 1", "A3" + CONTEXT + 1, "B1 1");
    assertThat(take(worker, 100)).isEmpty();
    assertThat(query(worker, TAKE)).isEmpty();
    assertRaises(
        () -> query(worker, "SELECT $.fail('stock', 'A', 1, 'no')"),
        "25000",
        "fail was called in the transaction");
  }

  @Test
  void attemptCountsFailures() throws SQLException {
    applyWithContext("", logged("A", 1));
    queue("", logged("A", 2));
    var worker = worker();
    query(worker, "SELECT $.fail('stock', 'A', 1, 'no')");
    worker.commit();

    awaitTaken(worker, TAKE, List.of("A1" + CONTEXT + 2, "A2 1"));
  }

  @Test
  void fullBatchFromAnotherReplicaAndSourceHasItsContext() throws SQLException {
    applyTo("?source=" + SOURCE, logged("A", 1));
    try (var ignored = RunningConsumer.with(settings, InstantSource.system())) {
      addOtherSource();
      applyWithContext(
          "?source=" + OTHER_SOURCE,
          IntStream.rangeClosed(1, 1000).mapToObj(seq -> logged("B", seq)).toArray(String[]::new));

      var second = IntStream.rangeClosed(1, 1000).mapToObj(seq -> "B" + seq + CONTEXT + 1);
      awaitTaken(worker(), TAKE, Stream.concat(Stream.of("A1 1"), second).toList());
    }
  }

  @Test
  void replayedEventIsHistoryUnlessItWasMissed() throws SQLException {
    var take =
        """
        SELECT concat_ws(' ', flow_id || seq, CASE WHEN replayed_at > now() - interval '1 hour' THEN 'replayed' END, is_history)
        FROM $.take('stock'), $.replay_of(flow_id, seq)\
        """;
    var second = addSecondSource();
    var worker = worker();
    applyTo(second, logged("A", 1));
    awaitTaken(worker, take, List.of("A1 f"));
    worker.commit();
    subscribe("stock", "\"kinds\":[\"order.*\"]");
    applyTo(second, logged("A", 2));
    subscribe("stock", "");
    awaitStatus("stock", "/missed", 1);

    act("stock/replay", ",'force':true");
    awaitStatus("stock", "/to_replay", "");
    applyTo(second, logged("A", 3));

    awaitTaken(worker, take, List.of("A1 replayed t", "A2 replayed f", "A3 f"));
  }

  @Test
  void archivedEventsKeepTheirContext() throws SQLException {
    var amount = "{\"amount\":3}";
    applyWithContext(
        "",
        logged("A", 1),
        event("B", 1, "reserved", amount),
        event("B", 2, "confirmed", amount),
        event("B", 3, "released", amount),
        logged("C", 1));
    archive();

    awaitTaken(
        worker(),
        TAKE,
        Stream.of("A1", "B1", "B2", "B3", "C1").map(step -> step + CONTEXT + 1).toList());
  }

  @Test
  void exactlyTheRolesThatMayExecuteTakeCanUseIt() throws SQLException {
    queue("", logged("A", 1), logged("B", 1));
    var worker = worker();
    consumer.tables().change("REVOKE EXECUTE ON FUNCTION take FROM " + schema + "_worker");
    assertRaises(() -> query(worker, TAKE), "42501", "permission denied for function take");
    worker.rollback();

    consumer.tables().change("GRANT EXECUTE ON FUNCTION take TO PUBLIC");
    assertThat(query(worker, TAKE)).containsExactly("A1 1", "B1 1");
  }

  @Test
  void onlyListedNamesAreSourcesAndHandlersSeeTheName() throws SQLException {
    applyTo("?source=" + SOURCE, logged("A", 1));
    addOtherSource();
    applyWithContext("?source=" + OTHER_SOURCE, logged("A", 1), logged("B", 1));
    var second = schema + "_" + OTHER_SOURCE.replace('-', '_');
    eventually(() ->
        assertThat(consumer.tables().rows("SELECT 1 FROM " + second + ".subscription_event"))
            .hasSize(2));
    queue("?source=" + SOURCE, logged("C", 1));
    consumer.stop();
    renameSchema(second, schema + "_eu_orders");
    var worker = worker();
    awaitTaken(worker, SOURCES, List.of(SOURCE + " A", SOURCE + " C"));
    assertThat(query(worker, SOURCES)).isEmpty();

    consumer
        .tables()
        .change(
            "INSERT INTO named_source VALUES ('eu-orders'); UPDATE %s_eu_orders.source SET name = 'eu-orders' WHERE one = 1"
                .formatted(schema));

    var fail = "SELECT $.fail('stock', 'A', 1, 'no', '%s')::text";
    assertThat(query(worker, fail.formatted("orders"))).containsExactly("false");
    assertThat(query(worker, fail.formatted("eu-orders"))).containsExactly("true");
    assertThat(query(worker, fail.formatted(OTHER_SOURCE))).containsExactly("true");
    awaitTaken(worker, SOURCES, List.of("eu-orders A", "eu-orders B"));
  }

  private void renameSchema(String from, String to) {
    consumer.tables().change("ALTER SCHEMA %s RENAME TO %s".formatted(from, to));
    for (var function : List.of("subscription_take", "subscription_fail")) {
      consumer
          .tables()
          .change(
              "ALTER FUNCTION %1$s.%2$s SET search_path = %1$s, pg_temp".formatted(to, function));
    }
  }

  private void addOtherSource() {
    eventually(
        () -> assertThat(consumer.put("/sources/" + OTHER_SOURCE, "{}").status()).isEqualTo(200));
  }

  private void awaitTaken(Connection worker, String sql, List<String> expected) {
    List<String> handled = new ArrayList<>();
    eventually(() -> {
      handled.addAll(query(worker, sql));
      worker.commit();
      assertThat(handled).containsExactlyInAnyOrderElementsOf(expected);
    });
  }
}
