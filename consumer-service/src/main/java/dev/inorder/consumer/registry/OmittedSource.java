package dev.inorder.consumer.registry;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.kit.http.Problem.Refused;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Route.Role;
import java.util.List;
import java.util.Set;

/**
 * Responds to a request without {@code source} at a consumer that has additional sources
 * (protocol.md, Sources).
 *
 * @param others the keys of the additional sources, at least one
 */
record OmittedSource(List<String> others, First first, Other other) {
  private static final String LIST = "{\"items\":[";
  private static final String EMPTY_LIST = LIST + "]";

  /** The statuses that say that a flow or event is not there, or not as the request expects. */
  private static final Set<Integer> MISSES = Set.of(404, 409);

  /** Sends the request to the first pipeline. */
  @FunctionalInterface
  interface First {
    Response respond() throws InterruptedException;
  }

  /** Sends the request to an additional source. */
  @FunctionalInterface
  interface Other {
    Response respond(String key) throws InterruptedException;
  }

  /** A relay always means the first pipeline, which it may be about to use for the first time. */
  static boolean isRelays(Route route, Request request) {
    var query = request.query();
    return route.role() == Role.RELAY
        || route.path().equals("/progress/consumer")
        || (route.path().equals("/progress")
            && (query.containsKey("wait_ms") || query.containsKey("consumer")));
  }

  /** The response while the first pipeline has a source or events. */
  Response fromFirst() throws InterruptedException {
    return withOthers(EMPTY_LIST);
  }

  /** The response while nothing has been delivered to the first pipeline. */
  Response fromOthers(Route route, Request request) throws InterruptedException {
    if (isShared(route, request)) {
      var shared = withOthers(LIST);
      if (others.size() > 1 || (shared.status() != 404 && !startsWith(shared, EMPTY_LIST))) {
        return shared;
      }
    }
    if (others.size() > 1) {
      throw ambiguous();
    }
    return other.respond(others.getFirst());
  }

  /** Even an unused first pipeline stores registered flow types, and pauses and resumes. */
  private static boolean isShared(Route route, Request request) {
    return route.path().startsWith("/flow-types")
        || (route.path().equals("/acts") && !request.query().containsKey("flow_id"));
  }

  /** Names the other sources in a miss, and in a list that begins with this text. */
  private Response withOthers(String list) throws InterruptedException {
    Response response;
    try {
      response = first.respond();
    } catch (Refused e) {
      if (!MISSES.contains(e.problem().status())) {
        throw e;
      }
      response = e.problem().answer();
    }
    if (!MISSES.contains(response.status()) && !startsWith(response, list)) {
      return response;
    }
    var body = new String(response.body(), UTF_8);
    var keys = ConsumerJson.object().arrayNode();
    others.forEach(keys::add);
    return Response.text(
        response.status(),
        response.type(),
        body.substring(0, body.length() - 1) + ",\"other_sources\":" + keys + "}");
  }

  private static boolean startsWith(Response response, String text) {
    var body = response.body();
    return new String(body, 0, Math.min(body.length, text.length()), UTF_8).equals(text);
  }

  private Refused ambiguous() {
    var choices = "?source=" + String.join(" or ?source=", others);
    var problem =
        Request.invalid(
                SourceRoutes.SOURCE,
                "is required, because this consumer has several sources; add " + choices)
            .problem();
    // Released commands recognize a consumer by the member items in the response to GET /inbox.
    others.forEach(problem.members().putArray("items")::add);
    return new Refused(problem);
  }
}
