package dev.inorder.system.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The files for Prometheus and Grafana, without either of the two. */
@Tag("proof")
class AlertsTest {
  static final Path FOLDER = StackTest.HOME.resolve("observability");
  static final Path ALERTS = FOLDER.resolve("prometheus/alerts.yml");
  static final Path DASHBOARD = FOLDER.resolve("grafana/dashboards/inorder.json");
  private static final List<String> TESTS = List.of("alerts", "network", "retention");
  private static final Pattern ALERT = Pattern.compile("alert: (\\w+)");

  @TempDir Path folder;

  @Test
  @ExtendWith(NeedsPromtool.class)
  void eachAlertFiresWhenItShouldAndNotBefore() throws Exception {
    promtool("check", "config", FOLDER.resolve("prometheus/prometheus.yml"));
    var tested = new StringBuilder();
    for (var name : TESTS) {
      var file = FOLDER.resolve("prometheus/" + name + ".test.yml");
      promtool("test", "rules", file);
      tested.append(Files.readString(file));
    }

    assertThat(alerts()).isNotEmpty().allMatch(tested.toString()::contains);
  }

  @Test
  @ExtendWith(NeedsPromtool.class)
  void prometheusUnderstandsEveryQueryOfTheDashboard() throws Exception {
    var queries = new ObjectMapper().readTree(DASHBOARD.toFile()).findValuesAsText("expr");
    assertThat(queries).isNotEmpty();
    var rules = new StringBuilder("groups:\n- name: dashboard\n  rules:\n");
    for (var query : queries) {
      var quoted = query.replace("$__rate_interval", "1m").replace("'", "''");
      rules.append("  - {record: query%d, expr: '%s'}\n".formatted(rules.length(), quoted));
    }
    promtool("check", "rules", Files.writeString(folder.resolve("queries.yml"), rules));
  }

  @Test
  void eachAlertLeadsToItsSectionOfTheRunbook() throws IOException {
    var alerts = Files.readString(ALERTS);
    var runbook = Files.readString(StackTest.HOME.resolve("docs/operate/alerts.md"));
    for (var alert : alerts()) {
      assertThat(runbook.split("\n### ", -1))
          .filteredOn(section -> section.startsWith(alert + "\n"))
          .as(alert)
          .singleElement()
          .asString()
          .containsSubsequence(
              "**Meaning.**", "**Impact.**", "**Diagnose.**", "**Remedy.**", "**Recovery.**");
      assertThat(alerts)
          .contains("docs/operate/alerts.md#" + alert.toLowerCase(Locale.ROOT) + "\n");
    }
  }

  private static List<String> alerts() throws IOException {
    return ALERT.matcher(Files.readString(ALERTS)).results().map(alert -> alert.group(1)).toList();
  }

  private static void promtool(String command, String kind, Path file) throws Exception {
    var line = List.of("promtool", command, kind, file.toString());
    var process = new ProcessBuilder(line).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }
}
