package dev.inorder.launcher.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.FlowFiles;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.storage.postgres.schema.SchemaScript;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The script of {@code inorder schema --test}. It adds to a node's schemas what a started node
 * would, and the schema {@code inorder_test}, which the packages' test kits call.
 */
record TestScript(NodeFile file, String nodeScript) {
  private static final Pattern PLACEHOLDER = Pattern.compile("@([a-z_]+)@");
  private static final String FLOWS = "PRODUCER_FLOWS";

  String text() {
    var others = file.upstreamNames().stream().filter(key -> !isItself(key)).toList();
    var values =
        Map.of(
            "outbox",
            '"' + file.outboxSchema() + '"',
            "inbox",
            '"' + file.inboxSchema() + '"',
            "name",
            file.name(),
            "upstream",
            others.size() == 1 ? others.getFirst() : "upstream",
            "reads_itself",
            String.valueOf(others.size() < file.upstreamNames().size()),
            "node",
            nodeScript,
            "types",
            types().flatMap(this::register).collect(joining("\n")));
    return PLACEHOLDER
        .matcher(template())
        .replaceAll(found -> Matcher.quoteReplacement(requireNonNull(values.get(found.group(1)))));
  }

  private boolean isItself(String upstream) {
    return upstream.equals(file.name())
        || (SourceId.parse(upstream).isPresent()
            && !file.get("upstreams").get(upstream).get("url").isPresent());
  }

  private Stream<FlowType> types() {
    return FlowFiles.fromSetting(file.variables().only(List.of(FLOWS)), FLOWS).stream()
        .flatMap(flows -> flows.type().or(flows::unmerged).stream());
  }

  private Stream<String> register(FlowType type) {
    var table = "\"%s\".flow_type (type, digest, definition)".formatted(file.outboxSchema());
    return Stream.concat(
        Stream.of(insert(table, type.name(), type.digest(), type.json())),
        type.timeouts().entrySet().stream()
            .sorted(Map.Entry.comparingByKey())
            .map(state ->
                insert(
                    "inorder_test.timeout",
                    type.name(),
                    state.getKey(),
                    state.getValue().kind().value(),
                    String.valueOf(state.getValue().schema()))));
  }

  private static String insert(String table, String... values) {
    return "INSERT INTO %s VALUES (%s);".formatted(table, SchemaScript.literals(List.of(values)));
  }

  private static String template() {
    try (var in = TestScript.class.getResourceAsStream("test-database.sql")) {
      return new String(requireNonNull(in).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
