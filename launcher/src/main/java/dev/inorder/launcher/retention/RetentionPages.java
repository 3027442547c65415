package dev.inorder.launcher.retention;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Adds up the responses of {@code GET /retention}, each of which covers some of the old events. */
final class RetentionPages {
  private RetentionPages() {}

  /**
   * One response for all of them, without {@code next}.
   *
   * @param pageAt fetches the response for a cursor
   */
  static ObjectNode sum(JsonNode first, Function<String, JsonNode> pageAt) {
    ObjectNode total = first.deepCopy();
    total.remove("next");
    for (var page = first; page.hasNonNull("next"); ) {
      page = pageAt.apply(page.path("next").asText());
      add(total.withObjectProperty("due"), page.path("due"));
      page.path("held").forEach(hold -> addHold(total.withArrayProperty("held"), hold));
    }
    return total;
  }

  private static void addHold(ArrayNode holds, JsonNode hold) {
    holds
        .valueStream()
        .filter(known ->
            known.path("by").equals(hold.path("by"))
                && known.path("name").equals(hold.path("name")))
        .findFirst()
        .ifPresentOrElse(known -> merge((ObjectNode) known, hold), () -> holds.add(hold));
  }

  private static void merge(ObjectNode known, JsonNode hold) {
    add(known, hold);
    if (oldest(hold).isBefore(oldest(known))) {
      known.set("oldest", hold.path("oldest"));
      known.set("flow_id", hold.path("flow_id"));
    }
  }

  private static Instant oldest(JsonNode hold) {
    return Instant.parse(hold.path("oldest").asText());
  }

  private static void add(ObjectNode total, JsonNode part) {
    for (var name : List.of("events", "bytes")) {
      total.put(name, total.path(name).asLong() + part.path(name).asLong());
    }
  }
}
