package dev.inorder.launcher.command;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;

/** Events of the outbox or the inbox, a line for each. */
final class EventTable {
  private EventTable() {}

  /**
   * Lists the events of an answer.
   *
   * @param heading what stands over how each of them stands
   * @param place where an entry says that, as a JSON pointer
   */
  static Table of(Stream<JsonNode> entries, String heading, String place) {
    var table =
        new Table(
            Column.id("flow"),
            Column.number("step"),
            Column.text("kind"),
            Column.id("event"),
            Column.word(heading),
            Column.text("reason"));
    var event = Stream.of("/event/flow_id", "/event/seq", "/event/kind", "/event/event_id");
    var cells = Stream.concat(event, Stream.of(place + "/state", place + "/reason")).toList();
    entries.forEach(entry ->
        table.row(cells.stream().map(cell -> entry.at(cell).asText()).toArray(String[]::new)));
    return table;
  }
}
