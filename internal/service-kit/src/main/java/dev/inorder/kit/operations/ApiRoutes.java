package dev.inorder.kit.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.inorder.kit.http.PageFiles;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a program can be asked: as a file for programs (OpenAPI 3.1), and as a page to read it and
 * to try it out. Everything is read when it is asked for, which is seldom.
 */
public final class ApiRoutes {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Only these files may run, and only this server may be asked. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private final List<Class<?>> parts;
  private byte[] description = {};
  private JsonNode outline = MissingNode.getInstance();

  /**
   * Prepares the routes.
   *
   * @param parts the classes beside which the parts of the description lie, each an {@code
   *     openapi.json}; what all programs answer is added to them
   */
  public ApiRoutes(Class<?>... parts) {
    this.parts = List.of(parts);
  }

  public List<Route> routes() {
    return Stream.concat(
            Stream.of(
                Route.get(
                    Role.ANYBODY,
                    "/",
                    request ->
                        Response.text(
                            200, "application/json", RouteIndex.of(outline(), request.prefix()))),
                Route.get(
                    Role.ANYBODY, "/openapi.json", ignored -> Response.shared(description()))),
            new PageFiles(Role.ANYBODY, "/dev/inorder/kit/operations/docs", POLICY)
                .routes().stream())
        .toList();
  }

  /** The parts, one laid over the other; made once, when it is asked for first. */
  private synchronized byte[] description() {
    if (description.length == 0) {
      description = merged().toString().getBytes(UTF_8);
    }
    return description;
  }

  private synchronized JsonNode outline() {
    if (outline.isMissingNode()) {
      outline = RouteIndex.outline(merged());
    }
    return outline;
  }

  private JsonNode merged() {
    JsonNode whole = MAPPER.createObjectNode();
    for (var part : Stream.concat(parts.stream(), Stream.of(ApiRoutes.class)).toList()) {
      try (var in = part.getResourceAsStream("openapi.json")) {
        whole = MAPPER.readerForUpdating(whole).readValue(in);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return whole;
  }

  /**
   * The body of {@code GET /}. It is derived from the OpenAPI document, so it is as public as that
   * document and holds no data.
   */
  static final class RouteIndex {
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
}
