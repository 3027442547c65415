package dev.inorder.kit.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Locale;
import java.util.Set;

/**
 * The body of {@code GET /}. It is derived from the OpenAPI document, so it is as public as that
 * document and holds no data.
 */
final class RouteIndex {
  private static final Set<String> METHODS = Set.of("get", "post", "put");

  /** Covered by the members {@code docs} and {@code openapi}, or the index itself. */
  private static final Set<String> UNLISTED =
      Set.of("/", "/openapi.json", "/docs", "/docs/", "/docs/{file}");

  private RouteIndex() {}

  /** The title and the routes, which are all that the index needs of the document. */
  static JsonNode outline(JsonNode openApi) {
    var outline =
        JsonNodeFactory.instance.objectNode().put("title", openApi.at("/info/title").asText());
    var routes = outline.putObject("routes");
    for (var path : openApi.path("paths").properties()) {
      for (var operation : path.getValue().properties()) {
        if (METHODS.contains(operation.getKey()) && !UNLISTED.contains(path.getKey())) {
          routes.put(
              operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(),
              operation.getValue().path("summary").asText());
        }
      }
    }
    return outline;
  }

  /**
   * Indented JSON with one route per line, for reading in a terminal. Its links have the prefix.
   */
  static String of(JsonNode outline, String prefix) {
    var title = outline.path("title").asText();
    boolean isRelay = title.toLowerCase(Locale.ROOT).endsWith("relay");
    var index =
        JsonNodeFactory.instance
            .objectNode()
            .put("service", title)
            .put("docs", prefix + "/docs")
            .put("openapi", prefix + "/openapi.json")
            .put("console", isRelay ? prefix + "/console/" : "served by the relay at /console/");
    return index.set("routes", outline.path("routes")).toPrettyString() + "\n";
  }
}
