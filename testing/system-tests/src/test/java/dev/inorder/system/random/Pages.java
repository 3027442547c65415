package dev.inorder.system.random;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.inorder.event.FlowId;
import dev.inorder.launcher.client.Client;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Reads whole lists. A request for each flow would make every round slower than the last. */
final class Pages {
  private Pages() {}

  /** The items of all pages, from a function that returns the page for a query. */
  static List<JsonNode> items(Function<String, JsonNode> list) {
    List<JsonNode> items = new ArrayList<>();
    var query = "limit=500";
    while (true) {
      var page = list.apply(query);
      page.required("items").forEach(items::add);
      if (!page.hasNonNull("next_cursor")) {
        return items;
      }
      query = "limit=500&cursor=" + URLEncoder.encode(page.path("next_cursor").asText(), UTF_8);
    }
  }

  /** Finds the item of a flow. A flow that the list lacks has a missing node. */
  static Function<FlowId, JsonNode> byFlow(Function<String, JsonNode> list) {
    var items =
        items(list).stream().collect(toMap(item -> item.path("flow_id").asText(), item -> item));
    return flow -> items.getOrDefault(flow.value(), MissingNode.getInstance());
  }

  static Function<FlowId, JsonNode> flowsAt(Client producer) {
    return byFlow(query -> producer.get("/flows?" + query).body());
  }
}
