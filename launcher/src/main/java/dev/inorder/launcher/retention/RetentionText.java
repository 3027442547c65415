package dev.inorder.launcher.retention;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Servers;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import dev.inorder.types.internal.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
      var age = Text.ago(hold.path("oldest").asText(), Instant.now());
      lines.addAll(
          say(
              "Held back by %s: %s%s"
                  .formatted(
                      holder(hold),
                      amount(hold),
                      age.isEmpty() ? "" : ", the oldest " + age + " old")));
      lines.addAll(remedy(hold, Optional.ofNullable(found.path("source").textValue())));
    }
    return lines;
  }

  private static String holder(JsonNode hold) {
    var by = hold.path("by").asText();
    var name = hold.path("name").asText();
    return switch (by) {
      case "relay" -> "the relay's consumer";
      case "no_reader" -> "the lack of a reader";
      case "restored" -> "a restore";
      case "diverged" -> "diverged flows";
      case "unknown_type" -> "an unknown flow type";
      default -> name.isEmpty() ? "a " + by : by + " " + name;
    };
  }

  private List<String> remedy(JsonNode hold, Optional<String> source) {
    var name = hold.path("name").asText();
    var flow = hold.path("flow_id").asText();
    var options = servers.options();
    return switch (hold.path("by").asText()) {
      case "relay" ->
          advise(
              "Its consumer has not applied them, or has taken over from another one within 30 minutes. Start the relay, or resolve what stalls their flows:",
              Hint.command("explain", flow, options));
      case "reader" ->
          Stream.of(
                  advise(
                      "It has not applied them. Start it, or resolve its stalled flows:",
                      Hint.command("readers show", name, options)),
                  advise(
                      "If it is gone permanently, delete it:",
                      Hint.command("readers delete", name, options + " --reason TEXT")))
              .flatMap(List::stream)
              .toList();
      case "subscription" ->
          name.isEmpty()
              ? advise("It is being created or deleted. The hold ends when that is done.")
              : advise(
                  "It has not handled them. Resume it, fix its handler, skip the events, or delete it:",
                  Hint.command(
                      "subscriptions show",
                      name,
                      source.map(servers::optionsFor).orElseGet(servers::consumerOptions)));
      case "no_reader" ->
          advise("Nobody has received them. They stay until the first reader has fetched.");
      case "restored" ->
          advise(
              "A restored producer deletes nothing until you resume it:",
              "    " + Hint.of("./inorder resume") + options);
      case "diverged" ->
          advise(
              "The consumer applied other events than these, for example in flow %s. Compare them:"
                  .formatted(flow),
              "    " + Hint.of("./inorder check"));
      case "unknown_type" ->
          advise(
              "The definition of their type is missing, for example for flow %s. Register it:"
                  .formatted(flow),
              "    " + Hint.of("./inorder types register") + options);
      default ->
          advise("This version of the command does not know that hold; upgrade it for advice.");
    };
  }

  private List<String> advise(String advice, String... commands) {
    var lines = new ArrayList<>(Text.wrapped(advice, terminal.columns(), "    "));
    Stream.of(commands).map("  "::concat).forEach(lines::add);
    return lines;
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
