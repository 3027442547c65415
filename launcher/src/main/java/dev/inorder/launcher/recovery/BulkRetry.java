package dev.inorder.launcher.recovery;

import static dev.inorder.launcher.terminal.CommandFailed.wrongUse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.BlockReason;
import dev.inorder.event.SourceId;
import dev.inorder.event.Word;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.terminal.ExactJson;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Output;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** {@code ./inorder retry --all}: its filters, and the retry of the flows that match. */
final class BulkRetry {
  private static final List<String> QUARANTINE_CAUSES =
      List.of("id_conflict", "sequence_conflict", "invalid_event");
  private static final List<String> BLOCK_CAUSES =
      BlockReason.withDamage().stream().map(Word::word).toList();

  @Option(names = "--all", description = "Retry every quarantined or blocked flow that matches.")
  private boolean isAll;

  @Option(
      names = "--cause",
      paramLabel = "CODE",
      description = "With --all: only this cause, such as invalid_event.")
  private Optional<String> cause = Optional.empty();

  @Option(
      names = "--type",
      paramLabel = "TYPE",
      description = "With --all: only flows of this type.")
  private Optional<String> type = Optional.empty();

  @Option(
      names = "--starts-with",
      paramLabel = "TEXT",
      description = "With --all: only flow ids with this prefix.")
  private String prefix = "";

  @Option(names = "--dry-run", description = "With --all: list the events without retrying them.")
  private boolean isDryRun;

  boolean isAll() {
    return isAll;
  }

  boolean hasOptions() {
    return isAll || isDryRun || cause.isPresent() || type.isPresent() || !prefix.isEmpty();
  }

  void run(Servers servers, Optional<String> source, ObjectNode signature, Output output) {
    var causes = Stream.concat(QUARANTINE_CAUSES.stream(), BLOCK_CAUSES.stream()).toList();
    if (!matches(causes)) {
      throw wrongUse("--cause must be one of " + String.join(", ", causes));
    }
    var result = ExactJson.MAPPER.createObjectNode().put("dry_run", isDryRun);
    var items = result.putArray("items");
    Consumer<JsonNode> retried =
        item -> {
          items.add(item);
          output.print(
              List.of(
                  InterventionCommand.step(item)
                      + (item.has("source") ? ", from " + item.path("source").asText() : "")
                      + ": "
                      + item.path("reason").asText()));
        };
    if (matches(QUARANTINE_CAUSES) && source.isEmpty() && servers.feed().hasRelay()) {
      redeliver(servers.producer(), signature, retried);
    }
    if (matches(BLOCK_CAUSES)) {
      sources(servers, source).forEach(each -> apply(servers.consumer(), each, signature, retried));
    }
    var line =
        isDryRun
            ? "Dry run: %d would be retried."
            : "Retried %d. ./inorder flow --show attention lists any flows that stall again.";
    output.print(result, () -> List.of(Hint.of(line).formatted(items.size())));
  }

  private boolean matches(List<String> causes) {
    return cause.map(causes::contains).orElse(true);
  }

  private void redeliver(Server producer, ObjectNode signature, Consumer<JsonNode> retried) {
    var request = signature.deepCopy().put("dry_run", isDryRun);
    var filter = request.putObject("filter").put("starts_with", prefix);
    cause.ifPresent(code -> filter.put("reason", code));
    type.ifPresent(name -> filter.put("type", name));
    JsonNode page;
    do {
      page = producer.post(new Query("/outbox/redeliver"), request).body();
      page.path("items").forEach(retried);
      request.set("after", page.path("next"));
    } while (page.has("next"));
  }

  /** A consumer that reads feeds retries the flows of all its sources. */
  private static List<Optional<String>> sources(Servers servers, Optional<String> given) {
    return given
        .map(List::of)
        .or(servers::independentSources)
        .map(keys -> keys.stream().map(Optional::of).toList())
        .orElseGet(() -> List.of(servers.source()));
  }

  private void apply(
      Server consumer, Optional<String> source, ObjectNode signature, Consumer<JsonNode> retried) {
    var blocked =
        new Query("/projection")
            .with("progress", "blocked")
            .with("type", type)
            .with("source", source);
    for (var projection : consumer.items(blocked)) {
      if (!isSelected(projection)) {
        continue;
      }
      var flow = projection.path("flow_id").asText();
      if (!isDryRun) {
        consumer.post(
            Query.of("/projection/", flow).below("/apply").with("source", source), signature);
      }
      var item = projection.withObjectProperty("blocked").put("flow_id", flow);
      source
          .filter(key -> SourceId.parse(key).isEmpty())
          .ifPresent(name -> item.put("source", name));
      retried.accept(item);
    }
  }

  private boolean isSelected(JsonNode projection) {
    return projection.path("flow_id").asText().startsWith(prefix)
        && matches(List.of(projection.at("/blocked/reason").asText()));
  }
}
