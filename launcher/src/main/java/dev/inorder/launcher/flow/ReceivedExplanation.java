package dev.inorder.launcher.flow;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.network.NetworkText;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.util.ArrayList;
import java.util.List;

/** Says what a received flow waits for, with commands that can be pasted. */
final class ReceivedExplanation {
  private final ReceivedFlow received;
  private final Terminal terminal;
  private final List<String> lines = new ArrayList<>();

  ReceivedExplanation(ReceivedFlow received, Terminal terminal) {
    this.received = received;
    this.terminal = terminal;
  }

  List<String> lines() {
    var json = received.json();
    switch (json.path("progress").asText()) {
      case "blocked" -> stalled("Blocked", json.path("blocked"), json);
      case "gap" -> headline("Waiting for seq " + json.path("waiting_for").asLong(), json);
      case "ready" -> ready(json);
      case "idle" -> idle(json);
      default -> {}
    }
    if (received.isParked()) {
      stalled("Parked", json.path("parked"), json.path("parked"));
      say("Then: The flow is fetched again automatically, at least every 10 seconds.");
    }
    lines.addAll(Text.wrapped(NetworkText.failure(json.path("upstream")), terminal.columns(), ""));
    return lines;
  }

  private void ready(JsonNode json) {
    if (DeletionText.isErasing(json)) {
      erasing(json);
      return;
    }
    headline("Waiting to apply seq " + (received.applied() + 1), json);
    say(
        "Next action: It is applied automatically, unless CONSUMER_APPLY is manual. To apply it now:");
    command("retry", received.flow());
  }

  private void erasing(JsonNode json) {
    headline("Waiting to apply the erasure", json);
    var names =
        json.path("subscriptions")
            .valueStream()
            .filter(each -> each.path("lag").asLong() > 0)
            .map(each -> each.path("name").asText())
            .collect(joining(", "));
    if (names.isEmpty()) {
      say(
          "Why: The consumer has yet to delete the flow's events. It does so automatically; if this lasts, see its log.");
    } else {
      say(
          "Why: The flow's events are deleted only once they are handled, and these subscriptions have not handled them: %s."
              .formatted(names));
      say("Next action: Resume the subscription, fix its handler, or skip the events.");
    }
  }

  private void idle(JsonNode json) {
    lines.add(
        json.has("erasure")
            ? "Erased at seq %d: this service has deleted the payloads that it received from %s."
                .formatted(received.applied(), received.source())
            : "Applied every event received from %s, up to seq %d."
                .formatted(received.source(), received.applied()));
  }

  /** Prints the consumer's explanation. */
  private void stalled(String word, JsonNode stall, JsonNode state) {
    headline(word + " at seq " + stall.path("seq").asLong(), state);
    say("Why: " + Hint.of(stall.at("/explanation/why").asText()));
    var prefix = "Next action: ";
    for (var remedy : stall.at("/explanation/remedies")) {
      say(prefix + remedy.path("advice").asText());
      prefix = "";
      var action = remedy.path("action").asText();
      var target = remedy.path("event_id").asText(received.flow());
      switch (action) {
        case "check" -> lines.add("    " + Hint.of("./inorder check"));
        case "repair" -> lines.add(Hint.command(action, target, " --reason TEXT"));
        case "retry", "void", "evict", "acknowledge" -> command(action, target);
        default -> {}
      }
    }
  }

  private void headline(String text, JsonNode state) {
    var elapsed = Text.age(state.path("since"));
    lines.add(
        "%s from %s%s."
            .formatted(text, received.source(), elapsed.isEmpty() ? "" : " for " + elapsed));
  }

  private void command(String command, String argument) {
    lines.add(
        Hint.command(
            command,
            argument,
            received.servers().optionsFor(received.source()) + " --reason TEXT"));
  }

  private void say(String sentence) {
    lines.addAll(Text.wrapped(sentence, terminal.columns(), "  "));
  }
}
