package dev.inorder.launcher.flow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.terminal.Column;
import dev.inorder.launcher.terminal.Hint;
import dev.inorder.launcher.terminal.Table;
import dev.inorder.launcher.terminal.Terminal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The flow types of both services, one row each. */
final class TypeTable {
  private static final Column STATES =
      Column.text("states")
          .of(type -> type.has("states") ? "" + type.path("states").size() : "stream");
  private static final String NONE = "No flow type is registered; see ./inorder types --help.";

  private TypeTable() {}

  /** The types of one producer or one source. */
  static List<String> lines(JsonNode response, Terminal terminal) {
    return new Table(Column.id("type"), STATES, Column.text("projection"))
        .add(byName(response).values())
        .linesOr(Hint.of(NONE), terminal);
  }

  /** Takes both responses to {@code GET /flow-types}; the consumer may have given none. */
  static List<String> lines(JsonNode producer, Optional<JsonNode> consumer, Terminal terminal) {
    var atProducer = byName(producer);
    var atConsumer = consumer.map(TypeTable::byName);
    var all = new TreeMap<>(atConsumer.orElse(Map.of()));
    all.putAll(atProducer);
    return new Table(
            Column.id("type"),
            STATES,
            Column.text("projection"),
            Column.word("producer").of(type -> status(type, atProducer)),
            Column.word("consumer")
                .of(type -> atConsumer.map(types -> status(type, types)).orElse("unknown")))
        .add(all.values())
        .linesOr(Hint.of(NONE), terminal);
  }

  private static String status(JsonNode definition, Map<String, JsonNode> registered) {
    return Optional.ofNullable(registered.get(definition.path("type").asText()))
        .map(found -> found.equals(definition) ? "yes" : "differs")
        .orElse("missing");
  }

  private static Map<String, JsonNode> byName(JsonNode response) {
    Map<String, JsonNode> types = new TreeMap<>();
    response.path("items").forEach(item -> types.put(item.path("type").asText(), item));
    return types;
  }
}
