package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.Settings;
import dev.inorder.system.api.ServedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** An alert or a panel says so if PostgreSQL or a node lacks one of its metrics. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class AlertScopeTest {
  private static final Pattern METRIC = Pattern.compile("\\binorder_[a-z_]+");

  @TempDir Path folder;

  /** What a query reads, and what is said about it. */
  private record Watch(String name, String query, String note) {}

  @Test
  void missingMetricsAreNamedWithTheirEngineOrDeployment() throws IOException {
    var postgres =
        Map.of("PRODUCER_DB", PostgresServer.newPlace(), "CONSUMER_DB", PostgresServer.newPlace());
    try (var small = start("small", Map.of());
        var large = start("large", postgres)) {
      // A scrape may show only some of the gauges of a reader or subscription that has just
      // appeared.
      await().untilAsserted(() -> assertExplained(metrics(small), metrics(large)));
    }
  }

  private static void assertExplained(List<String> onSqlite, List<String> onPostgres)
      throws IOException {
    assertThat(onPostgres).doesNotContain("inorder_database_disk_free_bytes");
    List<String> unexplained = new ArrayList<>();
    for (var watches : List.of(alerts(), panels())) {
      assertThat(watches).isNotEmpty();
      for (var watch : watches) {
        names(watch.query).stream()
            .filter(metric -> !onPostgres.contains(metric))
            .filter(
                metric -> !watch.note.contains(onSqlite.contains(metric) ? "SQLite only" : "node"))
            .forEach(metric -> unexplained.add(metric + " in " + watch.name));
      }
    }
    assertThat(unexplained).isEmpty();
  }

  @Test
  void runbookNamesEachAlertThatHasAScope() throws IOException {
    var runbook = Files.readString(AlertsTest.FOLDER.resolveSibling("docs/operate/alerts.md"));
    var scopes = runbook.substring(0, runbook.indexOf("### InorderDown"));

    assertThat(alerts())
        .filteredOn(alert -> !alert.note.isEmpty())
        .isNotEmpty()
        .allMatch(alert -> scopes.contains(alert.name));
  }

  /** Starts a node with a reader, an upstream and a webhook, which its own producer refuses. */
  private ServedNode start(String name, Map<String, String> variables) throws IOException {
    var upstreams = "upstreams: { %s: { from: beginning } }".formatted(name);
    var node =
        ServedNode.start(
            folder.resolve(name), upstreams, new Settings(variables), InstantSource.system());
    var webhook =
        "{\"webhook\":{\"url\":\"%s/hook\",\"secrets\":[\"whsec_%s\"]}}"
            .formatted(node.producer().url(), "A".repeat(32));
    assertThat(node.consumer().put("/subscriptions/mail", webhook).status()).isEqualTo(201);
    node.append("A", "placed", "{}");
    return node;
  }

  private static List<String> metrics(ServedNode node) {
    var names =
        names(
            node.producer().get("/metrics").body().asText()
                + node.consumer().get("/metrics").body().asText());
    assertThat(names)
        .contains(
            "inorder_webhook_requests_total", "inorder_reader_lag", "inorder_subscription_lag");
    return names;
  }

  private static List<String> names(String text) {
    return METRIC.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  private static List<Watch> alerts() throws IOException {
    return Pattern.compile("(?s)alert: (\\w+)(.*?)annotations:.*?(?:scope: ([^\n]*)\\s*)?runbook:")
        .matcher(Files.readString(AlertsTest.ALERTS))
        .results()
        .map(alert ->
            new Watch(alert.group(1), alert.group(2), alert.group(3) == null ? "" : alert.group(3)))
        .toList();
  }

  private static List<Watch> panels() throws IOException {
    return new ObjectMapper()
        .readTree(AlertsTest.DASHBOARD.toFile()).findParents("targets").stream()
            .map(panel ->
                new Watch(
                    panel.path("title").asText(),
                    panel.path("targets").toString(),
                    panel.path("description").asText()))
            .toList();
  }
}
