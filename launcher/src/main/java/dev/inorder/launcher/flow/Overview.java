package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;
import dev.inorder.launcher.terminal.Terminal;
import dev.inorder.launcher.terminal.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The producer at a glance, as people read it: what there is, and the flows that need a look. */
record Overview(JsonNode answer) {
  private static final Set<String> STANDING_STILL = Set.of("gap", "blocked");
  private static final int UNHANDLED_COUNTED_UP_TO = 500;

  List<String> lines(Terminal terminal) {
    List<String> lines = new ArrayList<>();
    lines.add(events());
    if (!answer.at("/relay/off").asBoolean()) {
      lines.add(flows());
    }
    long unhandled = answer.at("/flows/unhandled").asLong();
    if (unhandled > 0) {
      lines.add(
          "flows that a subscription is not handling: %d%s"
              .formatted(unhandled, unhandled >= UNHANDLED_COUNTED_UP_TO ? "+" : ""));
    }
    var relay = answer.path("relay");
    if (relay.has("silent_since")) {
      lines.add(
          "No relay has polled for events for " + ago(relay.path("silent_since").asText()) + ".");
    }
    if (relay.has("failure")) {
      lines.add("Delivery to the consumer is failing: " + relay.path("failure").asText() + ".");
    }
    if (answer.has("restored")) {
      lines.add(
          Hint.of(
              "The producer was restored and rejects new events until you run ./inorder resume."));
    }
    lines.addAll(table().add(answer.path("items")).linesOr("No matching flows.", terminal));
    if (answer.path("more").asBoolean()) {
      lines.add("More flows match; see --limit, --show, --type and --starts-with.");
    }
    return lines;
  }

  private String events() {
    var events = answer.path("events");
    var oldest = events.path("oldest_to_send").asText();
    return "events: %,d committed, %s %s%s"
        .formatted(
            events.path("committed").asLong(),
            counted(events.path("to_send")),
            answer.at("/relay/off").asBoolean() ? "unread by the slowest reader" : "to send",
            oldest.isEmpty() ? "" : ", the oldest waiting for " + ago(oldest));
  }

  private String flows() {
    var flows = answer.path("flows");
    return "flows: %s quarantined, %s blocked, %s with a gap"
        .formatted(
            counted(flows.path("quarantined")),
            counted(flows.path("blocked")),
            counted(flows.path("gap")));
  }

  private String counted(JsonNode number) {
    boolean isAtLeast = number.asLong() >= answer.path("counted_up_to").asLong();
    return "%,d%s".formatted(number.asLong(), isAtLeast ? "+" : "");
  }

  private Table table() {
    return new Table(
            Column.id("flow").at("/flow_id"),
            Column.optional("type"),
            Column.text("state").of(DeletionText::state),
            Column.number("committed").at("/ledgers/committed"),
            Column.number("accepted").at("/ledgers/accepted"),
            Column.number("applied").at("/ledgers/applied"),
            Column.word("waiting on").at("/explain/holder"),
            Column.text("for").of(flow -> ago(flow.at("/explain/since").asText())))
        .withNote(flow -> needsALook(flow) ? flow.at("/explain/why").asText() : "");
  }

  private static boolean needsALook(JsonNode flow) {
    return flow.path("delivery").path("state").asText().equals("quarantined")
        || flow.path("explain").has("unhandled")
        || DeletionText.isErasing(flow)
        || flow.path("readers").valueStream().anyMatch(reader -> reader.has("stalled"))
        || STANDING_STILL.contains(flow.path("processing").path("progress").asText());
  }

  private String ago(String time) {
    return Text.ago(time, Instant.parse(answer.path("as_of").asText()));
  }
}
