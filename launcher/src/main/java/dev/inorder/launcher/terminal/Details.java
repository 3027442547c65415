package dev.inorder.launcher.terminal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.terminal.Table.Column;
import java.util.ArrayList;
import java.util.List;

/** One thing with all that is known of it, a line for each member. */
public final class Details {
  private Details() {}

  /** A typed payload or a projection's data follows the other members, as indented JSON. */
  public static List<String> lines(JsonNode thing, Terminal terminal) {
    JsonNode members = thing.deepCopy();
    boolean isTypedEvent = thing.at("/event/kind").asText().contains(".");
    var name = isTypedEvent ? "payload" : "data";
    List<String> lines = new ArrayList<>();
    if (members.at(isTypedEvent ? "/event" : "") instanceof ObjectNode parent && parent.has(name)) {
      lines.add(name + ":");
      lines.addAll(ExactJson.indented(parent.remove(name)));
    }
    var table = new Table(Column.text("").at("/0"), Column.word("").at("/1"));
    members.properties().forEach(member -> add(table, member.getKey(), member.getValue()));
    lines.addAll(0, table.lines(terminal));
    return lines;
  }

  private static void add(Table table, String name, JsonNode value) {
    if (value.isObject()) {
      value.properties().forEach(each -> add(table, name + "." + each.getKey(), each.getValue()));
    } else if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        add(table, name + "[" + i + "]", value.get(i));
      }
    } else {
      table.add(List.of(ExactJson.MAPPER.createArrayNode().add(name).add(value)));
    }
  }
}
