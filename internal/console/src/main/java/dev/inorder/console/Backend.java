package dev.inorder.console;

import dev.inorder.event.Json;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import java.util.Map;
import java.util.Optional;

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
}
