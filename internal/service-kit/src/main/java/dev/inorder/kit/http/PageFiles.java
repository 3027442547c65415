package dev.inorder.kit.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The files of a page, which is served under the name of their folder. Each is read when it is
 * asked for, which is seldom: browsers keep it and ask only whether it is still the same.
 *
 * @param role what somebody must be allowed to do to open it
 * @param resources the absolute name of that folder on the class path
 * @param policy what the page may load and ask (Content-Security-Policy)
 */
public record PageFiles(Role role, String resources, String policy) {
  private static final Pattern NAME = Pattern.compile("[a-z-]+\\.(css|js|svg)");

  public List<Route> routes() {
    var folder = resources.substring(resources.lastIndexOf('/') + 1);
    var path = "/" + folder;
    return List.of(
        // Relative, so that it also holds behind something that serves the program under another
        // path.
        Route.get(
            role,
            path,
            Route.IGNORED_QUERY,
            ignored -> Response.text(308, "text/plain", "").with("Location", folder + "/")),
        Route.get(
            role,
            path + "/",
            Route.IGNORED_QUERY,
            request -> answer("index.html", "text/html", request)),
        Route.get(role, path + "/{file}", this::answer));
  }

  private Response answer(Request request) {
    var name = NAME.matcher(request.path("file"));
    if (!name.matches()) {
      throw notFound();
    }
    var type =
        switch (name.group(1)) {
          case "css" -> "text/css";
          case "js" -> "text/javascript";
          default -> "image/svg+xml";
        };
    return answer(name.group(), type, request);
  }

  private Response answer(String name, String type, Request request) {
    byte[] file = read(name);
    var tag = "\"" + UUID.nameUUIDFromBytes(file) + '"';
    // It may stand in a list, and a proxy may have made it weak.
    boolean isKept = request.header("If-None-Match").filter(kept -> kept.contains(tag)).isPresent();
    return Response.text(
            isKept ? 304 : 200, type + "; charset=utf-8", isKept ? "" : new String(file, UTF_8))
        .with("ETag", tag)
        .with("Cache-Control", "no-cache")
        .with("Content-Security-Policy", policy)
        .with("X-Content-Type-Options", "nosniff")
        .with("Referrer-Policy", "no-referrer");
  }

  private byte[] read(String name) {
    try (var in = PageFiles.class.getResourceAsStream(resources + "/" + name)) {
      if (in == null) {
        throw notFound();
      }
      return in.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static RequestRejected notFound() {
    var detail = "no such static file; " + PathSuggestions.SEE_INDEX;
    return new RequestRejected(ProblemCode.NOT_FOUND.problem(detail));
  }
}
