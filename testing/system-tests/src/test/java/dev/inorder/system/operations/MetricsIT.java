package dev.inorder.system.operations;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.system.StackTest;
import dev.inorder.system.api.ServedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the programs tell of their ledgers is what is in the tables. */
@Tag("proof")
class MetricsIT extends StackTest {
  private static final int AMOUNT = 3;

  private static final Pattern METRIC = Pattern.compile("\\b(?:inorder|jvm|process)_[a-z_]+");

  @Test
  void everyLedgerIsCountedAsItsTableIs() throws IOException {
    stack.startAll();
    // The relay has no such route, so the first event of flow A keeps failing.
    var webhook =
        "{\"webhook\":{\"url\":\"%s/hook\",\"secrets\":[\"whsec_%s\"]}}"
            .formatted(stack.client(Service.RELAY).url(), "A".repeat(32));
    assertThat(consumer().put("/subscriptions/mail", webhook).status()).isEqualTo(201);
    // The id of B's step is another event's there, and before that one is a gap.
    consumer().post("/inbox", Step.of("X", 99).get(1).event().replace("X2", "B1"));
    advance(Step.of("B", AMOUNT).getFirst());
    Step.of("A", AMOUNT).forEach(this::advance);
    producer()
        .post(
            "/flows/D/advance",
            """
            {"event_id":"D1","expected_seq":0,"kind":"reserved","schema":2,"payload":{"units":3}}\
            """);
    await()
        .until(() ->
            producer()
                .get("/overview")
                .body()
                .path("flows")
                .toString()
                .equals("{\"quarantined\":1,\"gap\":1,\"blocked\":1}"));
    await().until(() -> consumerTables().count("effect") == 3);
    await().untilAsserted(() -> assertThat(told(producer())).containsAllEntriesOf(producerRows()));
    await().untilAsserted(() -> assertThat(told(consumer())).containsAllEntriesOf(consumerRows()));
    await().untilAsserted(this::assertSubscriptionIsFailing);
    var relay = told(stack.client(Service.RELAY));
    assertThat(relay)
        .containsEntry("inorder_relay_results_total{result=\"id_conflict\"}", 1.0)
        .containsEntry("inorder_relay_failing{side=\"consumer\"}", 0.0)
        .containsEntry("inorder_relay_most", 500.0);
    var everything = told(producer()).keySet() + "" + told(consumer()).keySet() + relay.keySet();
    assertThatANodeHasTheOtherWatchedMetrics(everything);
  }

  /** The node reads its own feed, and so has a reader and an upstream. */
  private void assertThatANodeHasTheOtherWatchedMetrics(String ofServices) throws IOException {
    var upstreams = "upstreams: { orders: { from: beginning } }";
    try (var node = ServedNode.start(folder, "orders", upstreams, InstantSource.system())) {
      await()
          .untilAsserted(() ->
              assertThat(
                      ofServices + told(node.producer()).keySet() + told(node.consumer()).keySet())
                  .contains(metricsThatAreWatched()));
      var producer = told(node.producer());
      // The alerts for a relay must find nothing to fire on.
      assertThat(producer)
          .doesNotContainKeys("inorder_relay_silent_seconds", "inorder_outbox_backlog_limit");
    }
  }

  private void assertSubscriptionIsFailing() {
    var series = told(consumer());
    var gauge = "inorder_subscription_%s{subscription=\"mail\"}";
    assertThat(series)
        .containsEntry(gauge.formatted("lag"), 3.0)
        .containsEntry(gauge.formatted("failing_flows"), 1.0)
        .containsEntry(gauge.formatted("paused"), 0.0)
        .containsEntry(gauge.formatted("down"), 0.0)
        .containsKey("inorder_webhook_requests_total{result=\"failed\",subscription=\"mail\"}");
    assertThat(series.get(gauge.formatted("attempts"))).isPositive();
    assertThat(series.get(gauge.formatted("oldest_seconds"))).isPositive();
  }

  /** Those that the alerts and the dashboard ask for. */
  private static Set<String> metricsThatAreWatched() throws IOException {
    var watching = Files.readString(AlertsTest.ALERTS) + Files.readString(AlertsTest.DASHBOARD);
    // Only an embedded node has this gauge, which SameDatabaseIT tests.
    watching = watching.replace("inorder_databases_unread", "");
    // This counter needs a broker, which PublishingTest has.
    watching = watching.replace("inorder_kafka_records_total", "");
    // The gauge of a reader's copies has no series while there is none.
    return METRIC
        .matcher(watching)
        .results()
        .map(MatchResult::group)
        .filter(name -> !name.equals("inorder_reader_copy"))
        .collect(toSet());
  }

  private Map<String, Double> producerRows() {
    var tables = producerTables();
    return Map.of(
        "inorder_events_committed",
        (double) tables.count("outbox"),
        "inorder_outbox_backlog",
        (double) tables.count("outbox WHERE accepted = 0"),
        "inorder_flows_quarantined{reason=\"id_conflict\"}",
        (double) tables.count("quarantine WHERE reason = 'id_conflict'"),
        "inorder_flows_quarantined{reason=\"sequence_conflict\"}",
        0.0,
        "inorder_advances_total{outcome=\"committed\"}",
        (double) tables.count("outbox"),
        "inorder_relay_silent_seconds",
        0.0);
  }

  private Map<String, Double> consumerRows() {
    var tables = consumerTables();
    return Map.of(
        "inorder_events_accepted",
        (double) tables.count("inbox"),
        "inorder_events_received_total{outcome=\"accepted\"}",
        (double) tables.count("inbox"),
        "inorder_events_applied",
        (double) tables.count("effect"),
        "inorder_inbox_backlog",
        (double) tables.count("inbox WHERE state <> 'applied'"),
        "inorder_flows_gap",
        (double) tables.count("stall WHERE event_id IS NULL"),
        "inorder_flows_blocked{reason=\"unsupported_schema\"}",
        (double) tables.count("inbox WHERE state = 'blocked'"),
        "inorder_flows_blocked{reason=\"unknown_kind\"}",
        0.0);
  }

  private static Map<String, Double> told(Client program) {
    Map<String, Double> series = new HashMap<>();
    program
        .get("/metrics")
        .body()
        .asText()
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" (?=[^ ]*$)"))
        .forEach(line -> series.put(line[0], Double.valueOf(line[1])));
    return series;
  }
}
