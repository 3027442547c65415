package dev.inorder.launcher.flow;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.BlockReason;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.network.NetworkText;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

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
      case "blocked" -> blocked(json.path("blocked"));
      case "gap" -> headline("Waiting for seq " + json.path("waiting_for").asLong(), json);
      case "ready" -> ready(json);
      case "idle" -> idle(json);
      default -> {}
    }
    if (received.isParked()) {
      parked(json.path("parked"));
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
    advise(
        "It is applied automatically, unless CONSUMER_APPLY is manual. To apply it now:",
        "retry",
        received.flow());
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

  private void historyGone(String base) {
    say(
        ("Why: history_gone. This service has applied the flow up to seq %d, but the producer has deleted"
                + " the next events, and sent their base %s instead.")
            .formatted(received.applied(), base));
    say(
        "Next action: Restore a backup of this consumer that has those events. Or skip them permanently, so that no subscription gets them:");
    command("void", base);
    say("Then: The flow continues from the state of the base.");
  }

  private void blocked(JsonNode blocked) {
    var reason = blocked.path("reason").asText();
    var event = blocked.path("event_id").asText();
    headline("Blocked at seq " + blocked.path("seq").asLong(), received.json());
    if (reason.equals(DeletionText.HISTORY_GONE)) {
      historyGone(event);
      return;
    }
    say(
        "Why: Event %s cannot be applied: %s. %s"
            .formatted(event, reason, blocked.path("detail").asText())
            .strip());
    if (Stream.of(BlockReason.values()).anyMatch(each -> each.word().equals(reason))) {
      advise(
          "If the definition is wrong, correct it at the producer, and retry:",
          "retry",
          received.flow());
      say("Or skip the event permanently:");
      command("void", event);
    } else {
      advise("Evict the damaged copy, so that it is fetched again:", "evict", event);
    }
  }

  private void parked(JsonNode parked) {
    var reason = parked.path("reason").asText();
    long seq = parked.path("seq").asLong();
    headline("Parked at seq " + seq, parked);
    say("Why: %s. %s".formatted(reason, Hint.of(parked.path("detail").asText())));
    switch (reason) {
      case "sequence_conflict" -> conflict(ownAt(seq), seq);
      case "id_conflict" ->
          conflict(
              received
                  .servers()
                  .consumer()
                  .find(
                      Query.of("/inbox/", parked.path("event_id").asText())
                          .with("source", received.source())),
              seq);
      case "damaged", "diverged" -> damaged(parked);
      default -> {}
    }
    say("Then: The flow is fetched again automatically, at least every 10 seconds.");
  }

  private void conflict(Optional<JsonNode> rival, long seq) {
    var evictable = rival.filter(entry -> !entry.path("state").asText().equals("applied"));
    if (evictable.isPresent()) {
      advise(
          "Evict this inbox's event, so that the producer's takes its place:",
          "evict",
          evictable.get().at("/event/event_id").asText());
    } else if (seq <= received.applied() || ownAt(seq).isPresent()) {
      advise(
          "This inbox's event is applied. Keep it, and continue after it:",
          "acknowledge",
          received.flow());
    } else {
      advise(
          "Post a placeholder with a new event_id for seq %d to /inbox?source=%s, then keep it:"
              .formatted(seq, received.source()),
          "acknowledge",
          received.flow());
    }
  }

  private void damaged(JsonNode parked) {
    say("Next action: At %s, find the damaged event and repair it:".formatted(received.source()));
    lines.add("    " + Hint.of("./inorder check"));
    if (parked.has("event_id")) {
      lines.add(Hint.command("repair", parked.path("event_id").asText(), " --reason TEXT"));
      say("If the producer is sound, keep this inbox's earlier events:");
      command("acknowledge", received.flow());
    }
  }

  private Optional<JsonNode> ownAt(long seq) {
    return received.events(seq - 1, 1).stream()
        .filter(entry -> entry.at("/event/seq").asLong() == seq)
        .findFirst();
  }

  private void headline(String text, JsonNode state) {
    var elapsed = Text.ago(state.path("since").asText(), Instant.now());
    lines.add(
        "%s from %s%s."
            .formatted(text, received.source(), elapsed.isEmpty() ? "" : " for " + elapsed));
  }

  private void advise(String advice, String command, String argument) {
    say("Next action: " + advice);
    command(command, argument);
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
