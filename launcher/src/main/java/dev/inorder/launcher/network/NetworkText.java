package dev.inorder.launcher.network;

import static dev.inorder.launcher.terminal.Text.age;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.kit.text.Printable;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Describes readers, upstreams and parked flows for people. */
public record NetworkText(Terminal terminal) {
  public List<String> readers(List<JsonNode> readers) {
    return new Table(
            Column.id("reader").at("/name"),
            Column.optional("types").of(NetworkText::types),
            Column.number("lag"),
            Column.text("oldest unread")
                .of(each ->
                    each.path("lag").asLong() == 0
                        ? ""
                        : seconds(each.path("oldest_unread_seconds"))),
            Column.text("last contact").of(each -> seconds(each.path("silent_seconds")) + " ago"),
            Column.number("stalled flows").at("/stalled_flows"))
        .withNote(NetworkText::readerNote)
        .add(readers)
        .linesOr(
            "No readers. A service becomes one when it names this producer in its upstreams.",
            terminal);
  }

  /** The flows that one reader is stalled in. */
  List<String> stalled(JsonNode reader) {
    var flows = reader.path("stalled");
    var lines =
        new ArrayList<>(
            new Table(
                    Column.id("stalled flow").at("/flow_id"),
                    Column.number("seq"),
                    Column.word("cause"),
                    Column.text("reason"),
                    Column.text("for").of(each -> age(each.path("since"))))
                .withNote(each -> each.path("detail").asText())
                .add(flows)
                .linesOr("No stalled flows.", terminal));
    if (flows.size() < reader.path("stalled_flows").asLong()) {
      lines.add(
          "Showing %d of %,d stalled flows."
              .formatted(flows.size(), reader.path("stalled_flows").asLong()));
    }
    return lines;
  }

  /** How far each reader is with one flow. */
  public List<String> ofFlow(JsonNode readers) {
    return new Table(
            Column.id("reader").at("/name"),
            Column.number("accepted"),
            Column.number("applied"),
            Column.optional("stalled")
                .of(each -> each.has("stalled") ? stall(each.path("stalled")) : ""),
            Column.optional("voided").of(each -> joined(each.path("voided_seqs"))),
            Column.optional("acknowledged").of(each -> joined(each.path("acknowledged_seqs"))))
        .add(readers)
        .lines(terminal);
  }

  /** Where to see the remedy. The producer's ID works whatever the reader calls this upstream. */
  public static List<String> remedyAt(String reader, String flow, String source) {
    return List.of(
        "For the remedy, run this at %s:".formatted(reader),
        Hint.command("explain", flow, " --source " + Printable.shellQuoted(source)));
  }

  public List<String> upstreams(List<JsonNode> upstreams) {
    return new Table(
            Column.id("upstream").at("/name"),
            Column.word("state"),
            Column.optional("types").of(NetworkText::types),
            Column.number("lag"),
            Column.text("last contact")
                .of(each ->
                    each.has("last_contact") ? age(each.path("last_contact")) + " ago" : "never"),
            Column.number("parked flows").at("/parked_flows"),
            Column.id("url").of(each -> each.path("url").asText("(own feed)")))
        .withNote(each -> each.has("unknown_types") ? unknownTypes(each) : failure(each))
        .add(upstreams)
        .linesOr("No upstreams.", terminal);
  }

  private static String unknownTypes(JsonNode upstream) {
    return "Upstream %s has no flow type %s; check the spelling in its types."
        .formatted(
            upstream.path("name").asText(),
            upstream
                .path("unknown_types")
                .valueStream()
                .map(JsonNode::asText)
                .collect(joining(" or ")));
  }

  /** Why an upstream cannot be read; empty if it can. */
  public static String failure(JsonNode upstream) {
    return upstream.has("error")
        ? "Upstream %s has been failing for %s: %s"
            .formatted(
                upstream.path("name").asText(),
                age(upstream.path("error_since")),
                upstream.path("error").asText())
        : "";
  }

  /** The parked flows of one source, and the command that explains the first. */
  public List<String> parked(List<JsonNode> flows, String options) {
    if (flows.isEmpty()) {
      return List.of();
    }
    var lines =
        new ArrayList<>(
            new Table(
                    Column.id("parked flow").at("/flow_id"),
                    Column.number("seq"),
                    Column.text("reason"),
                    Column.text("for").of(each -> age(each.path("since"))))
                .add(flows)
                .lines(terminal));
    lines.add("For a flow's cause and remedy, for example:");
    lines.add(Hint.command("explain", flows.getFirst().path("flow_id").asText(), options));
    return List.copyOf(lines);
  }

  private static String stall(JsonNode stall) {
    return "%s at seq %d: %s"
        .formatted(
            stall.path("cause").asText(),
            stall.path("seq").asLong(),
            stall.path("reason").asText());
  }

  private static String types(JsonNode item) {
    return joined(item.path("types"));
  }

  private static String joined(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).collect(joining(","));
  }

  private static String seconds(JsonNode number) {
    return Text.roughly(Duration.ofSeconds(number.asLong()));
  }

  private static String readerNote(JsonNode reader) {
    if (reader.path("ahead").asBoolean()) {
      return Hint.of("has events that the restored producer lacks; run ./inorder resume");
    }
    if (reader.has("copies")) {
      return "has copies: " + String.join(", ", reader.path("copies").findValuesAsText("name"));
    }
    return reader.path("narrowed_by_token").asBoolean()
        ? "its token no longer permits all types that it has read"
        : "";
  }
}
