package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Table.Column;

/** Events of the outbox or the inbox, a line for each. */
final class EventTable {
  private EventTable() {}

  /**
   * An empty table.
   *
   * @param heading what stands over how each of them stands
   * @param place where an entry says that, as a JSON pointer
   */
  static Table of(String heading, String place) {
    return new Table(
        Column.id("flow").at("/event/flow_id"),
        Column.number("seq").at("/event/seq"),
        Column.text("kind").of(EventTable::kind),
        Column.id("event").at("/event/event_id"),
        Column.word(heading).at(place + "/state"),
        Column.text("reason")
            .of(entry -> entry.at(place + "/reason").asText(entry.has("voided") ? "voided" : "")));
  }

  static Table committed() {
    return new Table(
        Column.id("flow").at("/event/flow_id"),
        Column.number("seq").at("/event/seq"),
        Column.text("kind").of(EventTable::kind),
        Column.id("event").at("/event/event_id"),
        Column.text("committed at").at("/committed_at"));
  }

  static String kind(JsonNode entry) {
    return entry.has("damaged") ? "(damaged)" : entry.at("/event/kind").asText();
  }
}
