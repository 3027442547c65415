package dev.inorder.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("proof")
class NodeDeploymentTest {
  private static final String URL = "postgres://me:hunter2@db/shop";
  private static final String TOKEN = "0123456789abcdef";

  @Test
  void databaseFileGivesBothSchemasAndAVariableOverridesIt(@TempDir Path folder)
      throws IOException {
    Files.writeString(folder.resolve("url"), URL + "\n");
    var other = Files.writeString(folder.resolve("other"), "postgres://me@other/stock");
    var text = "name: orders\ndatabase_file: url\n";

    var settings = RunningNode.settings(folder, text, Map.of());
    var overridden =
        RunningNode.settings(folder, text, Map.of("CONSUMER_DB_FILE", other.toString()));

    assertThat(settings.producer().database().describe()).contains("outbox", "db/shop");
    assertThat(settings.consumer().database().describe()).contains("inbox", "db/shop");
    assertThat(overridden.consumer().database().describe()).contains("other/stock");
  }

  @Test
  void databaseFileWithoutAUrlIsRefusedWithItsLine(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("url"), "hunter2");
    assertThatThrownBy(
            () -> RunningNode.settings(folder, "name: orders\ndatabase_file: url", Map.of()))
        .hasMessageContainingAll("inorder.yaml:2", "database_file")
        .hasMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({"CONSUMER_DB_URL," + URL, "producer_db,x", "PRODUCER_DB,''"})
  void unknownOrBlankVariableNeverLeadsToTheDefault(
      String name, String value, @TempDir Path folder) {
    var environment = Map.of(name, value);
    assertThatThrownBy(() -> RunningNode.settings(folder, "name: orders", environment))
        .hasMessageStartingWith(name);
  }

  @Test
  void metricsTokenReadsOnlyMetricsOnAllThreePorts(@TempDir Path folder) throws Exception {
    try (var node =
        RunningNode.start(
            folder, "name: orders\nports: 0\ntokens: { metrics: %s }".formatted(TOKEN))) {
      for (var url :
          List.of(node.producer("/metrics"), node.consumer("/metrics"), node.console("/metrics"))) {
        assertThat(status(url)).as(url).isEqualTo(200);
      }
      for (var url :
          List.of(
              node.producer("/outbox"),
              node.consumer("/inbox"),
              node.console("/console/api/producer/outbox"))) {
        assertThat(status(url)).as(url).isEqualTo(403);
      }
    }
  }

  private static int status(String url) throws Exception {
    return RunningNode.send(
            HttpRequest.newBuilder(URI.create(url)).header("Authorization", "Bearer " + TOKEN))
        .statusCode();
  }
}
