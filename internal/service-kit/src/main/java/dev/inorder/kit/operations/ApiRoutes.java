package dev.inorder.kit.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.inorder.kit.http.PageFiles;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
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
}
