package dev.inorder.launcher.subscription;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.util.ArrayList;
import java.util.List;

/** Describes missed events and replays for people. */
final class MissText {
  private static final int FLOWS_SHOWN = 10;

  private MissText() {}

  /** Describes one item of {@code GET /missed}. */
  static List<String> incident(JsonNode incident, Terminal terminal) {
    var cause = incident.path("cause").asText();
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(
        Text.wrapped(
            "Missed %s%s%s, recorded at %s: %s. %s"
                .formatted(
                    incident.path("upper_bound").asBoolean() ? "up to " : "",
                    incident.path("flows").isEmpty() ? "events" : events(incident.path("events")),
                    incident.has("source") ? " from " + incident.path("source").asText() : "",
                    incident.path("at").asText(),
                    cause,
                    explanation(cause)),
            terminal.columns(),
            ""));
    var flows = incident.path("flows");
    if (flows.isEmpty()) {
      return lines;
    }
    lines.addAll(
        new Table(
                Column.id("flow").at("/flow_id"),
                Column.number("first seq").at("/first_seq"),
                Column.number("last seq").at("/last_seq"))
            .add(flows.valueStream().limit(FLOWS_SHOWN).toList())
            .lines(terminal));
    if (flows.size() > FLOWS_SHOWN) {
      lines.add("--json lists more.");
    }
    return lines;
  }

  private static String explanation(String cause) {
    return switch (cause) {
      case "kind_absent" ->
          "They were applied while the subscription or its workers lacked their kind.";
      case "deleted_at_producer" -> "The producer deleted them before this consumer had them.";
      case "deleted_at_consumer" ->
          "This consumer deleted them before the subscription asked for them.";
      case "erased" -> "The producer erased them before this consumer had them.";
      case "stray_response" ->
          "The receiver sent more responses than it got requests, so it may not have handled them.";
      case "source_lost" ->
          "The database of this source has vanished. How many events it still had is unknown, and handled ones may arrive again.";
      default -> "";
    };
  }

  static List<String> remedies(String name, JsonNode incidents, String options) {
    var causes = incidents.findValuesAsText("cause");
    List<String> lines = new ArrayList<>();
    if (causes.contains("source_lost")) {
      lines.add(
          "If the source is an upstream, first delete this reader there. Then let the source catch up:");
      lines.add("see docs/operate/missed-events.md#a-lost-source.");
    }
    if (causes.contains("kind_absent") || causes.contains("stray_response")) {
      lines.add("Preview and replay those that are still stored, and then acknowledge the rest:");
      lines.add(Hint.command("subscriptions replay", name, options + " --missed --dry-run"));
      lines.add(Hint.command("subscriptions replay", name, options + " --missed --reason TEXT"));
    } else {
      lines.add("The events cannot be replayed. Check your data, and then acknowledge them:");
    }
    lines.add(Hint.command("subscriptions acknowledge", name, options + " --reason TEXT"));
    return lines;
  }

  /** What an operator should know about a replay, besides its size. */
  static List<String> caveats(JsonNode plan) {
    List<String> lines = new ArrayList<>();
    if (plan.path("repeated").asLong() > 0) {
      lines.add(
          "Events that were already handled are handed out again: up to %,d."
              .formatted(plan.path("repeated").asLong()));
    }
    if (plan.path("after_later_events").asLong() > 0) {
      lines.add(
          "The handler gets %s after it has handled a later event of the same flow."
              .formatted(events(plan.path("after_later_events"))));
    }
    lines.addAll(limits(plan));
    return lines;
  }

  /** What a replay leaves out, and what its preview does. */
  static List<String> limits(JsonNode plan) {
    List<String> lines = new ArrayList<>();
    if (plan.path("not_stored").asLong() > 0) {
      lines.add(
          "No longer stored, and so not replayed: up to %s."
              .formatted(events(plan.path("not_stored"))));
    }
    if (!plan.path("counted_all").asBoolean()) {
      lines.add("Counting stopped at its limit, so the real numbers may be higher.");
    }
    plan.path("warnings").forEach(warning -> lines.add("Warning: " + warning.asText()));
    return lines;
  }

  /** Describes the response to {@code cancel}, after its result. */
  static List<String> cancelled(String result, String name, JsonNode response) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "%s%s taken out of the queue of subscription %s"
            .formatted(result, events(response.path("events")), name));
    for (var state : List.of("missed", "skipped")) {
      if (response.path(state).asLong() > 0) {
        lines.add("Listed as %s again: %s.".formatted(state, events(response.path(state))));
      }
    }
    return lines;
  }

  static String events(JsonNode count) {
    return events(count.asLong());
  }

  static String events(long count) {
    return "%,d %s".formatted(count, count == 1 ? "event" : "events");
  }
}
