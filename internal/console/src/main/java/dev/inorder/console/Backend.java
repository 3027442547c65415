package dev.inorder.console;

import dev.inorder.event.Json;
import dev.inorder.event.StrictJson;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The producer or the consumer, called with the credentials of the page's request. */
interface Backend extends AutoCloseable {
  /**
   * Forwards a request of the page.
   *
   * @param path of the service's route, with its {@code {names}}
   */
  Response forward(String method, String path, Request request) throws InterruptedException;

  /** The body of a GET of a path without names, or nothing unless the service answers 200. */
  Optional<Json> read(String path, Map<String, String> query, Request page)
      throws InterruptedException;

  @Override
  void close();

  /**
   * A service in this process. Its endpoints are called directly, so its listening address and its
   * certificate do not matter.
   *
   * @param routes as the service serves them, with its check of tokens
   */
  record LocalBackend(Supplier<List<Route>> routes) implements Backend {
    @Override
    public Response forward(String method, String path, Request request)
        throws InterruptedException {
      return routes.get().stream()
          .filter(route -> route.method().equals(method) && route.path().equals(path))
          .findFirst()
          .orElseThrow(() -> new RequestRejected(ProblemCode.NOT_FOUND.problem("no route " + path)))
          .endpoint()
          .answer(request);
    }

    @Override
    public Optional<Json> read(String path, Map<String, String> query, Request page)
        throws InterruptedException {
      try {
        var response = forward("GET", path, page.withQuery(query));
        return response.status() == 200
                && StrictJson.read(response.body()) instanceof StrictJson.Reading.Read(var json)
            ? Optional.of(json)
            : Optional.empty();
      } catch (RequestRejected e) {
        return Optional.empty();
      }
    }

    @Override
    public void close() {}
  }
}
