package dev.inorder.launcher.retention;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import dev.inorder.types.internal.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The report of {@code ./inorder retention} for people.
 *
 * @param preview the period that was given in place of the services' own
 */
record RetentionText(Servers servers, Terminal terminal, Optional<Duration> preview) {
  private static final String BYTES =
      "Nothing was deleted by this command. Sizes are payload bytes: event bodies, without indexes and row"
          + " overhead. PostgreSQL reuses the space of deleted events after a vacuum, but its files do not shrink.";

  List<String> lines(JsonNode report) {
    List<String> lines = new ArrayList<>();
    if (report.has("producer")) {
      lines.addAll(database("Producer", "PRODUCER_RETENTION", report.path("producer")));
    }
    for (var each : report.path("sources")) {
      var title =
          each.has("source") ? "Consumer, source " + each.path("source").asText() : "Consumer";
      lines.addAll(database(title, "CONSUMER_RETENTION", each));
    }
    if (report.findValue("retention_seconds") != null) {
      lines.addAll(Text.wrapped(BYTES, terminal.columns(), ""));
    } else if (!lines.isEmpty()) {
      lines.add(Hint.of("To see what a period would delete, run ./inorder retention 30d."));
    }
    return lines;
  }

  private List<String> database(String title, String variable, JsonNode found) {
    var lines = new ArrayList<>(List.of(title + ": " + period(found)));
    boolean isOn = found.path("enabled").asBoolean();
    if (found.has("retention_seconds")) {
      var verb = isOn && preview.isEmpty() ? "Due for deletion: " : "Would delete: ";
      lines.addAll(say(verb + amount(found.path("due"))));
      lines.addAll(holds(found));
    }
    lines.addAll(count(found, "deleted_events", "Events deleted so far: %,d"));
    lines.addAll(count(found, "erasing_flows", "Flows whose erasure is unfinished: %,d"));
    lines.addAll(
        count(
            found,
            "started_at_base",
            "Flows that started at a base, without their deleted events: %,d"));
    if (!isOn && preview.isPresent()) {
      var setting =
          servers.nodeFile().isPresent() ? "retention: %s in the node's file" : variable + "=%s";
      lines.addAll(
          say(
              "To switch it on, set "
                  + setting.formatted(Durations.format(preview.get()))
                  + " and restart."));
    }
    lines.add("");
    return lines;
  }

  private String period(JsonNode found) {
    boolean isOn = found.path("enabled").asBoolean();
    if (preview.isPresent()) {
      return "preview of %s; %s"
          .formatted(
              Durations.format(preview.get()),
              isOn ? "its own retention stays in effect" : "retention is off");
    }
    return isOn
        ? "retention "
            + Durations.format(Duration.ofSeconds(found.path("retention_seconds").asLong()))
        : "retention is off";
  }

  private List<String> holds(JsonNode found) {
    if (found.path("held").isEmpty()) {
      return say("Held back: nothing");
    }
    List<String> lines = new ArrayList<>();
    for (var hold : found.path("held")) {
      var age = Text.age(hold.path("oldest"));
      lines.addAll(
          say(
              "Held back by %s: %s, the oldest %sin flow %s"
                  .formatted(
                      hold.path("holder").asText(),
                      amount(hold),
                      age.isEmpty() ? "" : age + " old ",
                      hold.path("flow_id").asText())));
      lines.addAll(Text.wrapped(hold.path("advice").asText(), terminal.columns(), "    "));
      commands(hold, Optional.ofNullable(found.path("source").textValue()))
          .forEach(command -> lines.add("  " + command));
    }
    return lines;
  }

  /** The commands that go with the service's advice. Only this process knows their options. */
  private List<String> commands(JsonNode hold, Optional<String> source) {
    var name = hold.path("name").asText();
    var options = servers.options();
    return switch (hold.path("by").asText()) {
      case "relay" -> List.of(Hint.command("explain", hold.path("flow_id").asText(), options));
      case "reader" ->
          List.of(
              Hint.command("readers show", name, options),
              Hint.command("readers delete", name, options + " --reason TEXT"));
      case "subscription" ->
          name.isEmpty()
              ? List.of()
              : List.of(
                  Hint.command(
                      "subscriptions show",
                      name,
                      source.map(servers::optionsFor).orElseGet(servers::consumerOptions)));
      case "restored" -> List.of("    " + Hint.of("./inorder resume") + options);
      case "diverged" -> List.of("    " + Hint.of("./inorder check"));
      case "unknown_type" -> List.of("    " + Hint.of("./inorder types register") + options);
      default -> List.of();
    };
  }

  private List<String> count(JsonNode found, String member, String format) {
    long count = found.path(member).asLong();
    return count == 0 ? List.of() : say(format.formatted(count));
  }

  private List<String> say(String text) {
    return Text.wrapped(text, terminal.columns(), "  ");
  }

  /** The members {@code events} and {@code bytes}. */
  static String amount(JsonNode counted) {
    long events = counted.path("events").asLong();
    return events == 0
        ? "nothing"
        : "%,d %s, %s"
            .formatted(
                events,
                events == 1 ? "event" : "events",
                Text.bytes(counted.path("bytes").asLong()));
  }
}
