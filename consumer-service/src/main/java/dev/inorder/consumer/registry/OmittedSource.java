package dev.inorder.consumer.registry;

import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;

/**
 * Responds to a request without {@code source} at a consumer that has additional sources
 * (protocol.md, Sources).
 *
 * @param others the keys of the additional sources, at least one
 * @param endpoint sends a request to the source that it names, or else to the first pipeline
 */
record OmittedSource(List<String> others, Request request, Route.Endpoint endpoint) {
  /** A flow type's numbers must keep their spelling. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .build();

  /** An empty list is shorter than this, so a full page need not be parsed. */
  private static final int SHORT_BYTES = 1_000;

  /** The statuses that say that a flow or event is not there, or not as the request expects. */
  private static final Set<Integer> MISSES = Set.of(404, 409);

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
    var response = askFirst();
    return isMiss(response) || isEmptyList(response) ? withOthers(response) : response;
  }

  /** The response while nothing has been delivered to the first pipeline. */
  Response fromOthers(Route route) throws InterruptedException {
    if (isShared(route)) {
      var shared = askFirst();
      if (others.size() > 1 || (shared.status() != 404 && !isEmptyList(shared))) {
        return isMiss(shared) || document(shared).has("items") ? withOthers(shared) : shared;
      }
    }
    if (others.size() > 1) {
      throw ambiguous();
    }
    return endpoint.answer(request.with(SourceRoutes.SOURCE, others.getFirst()));
  }

  /** Even an unused first pipeline stores registered flow types, and pauses and resumes. */
  private boolean isShared(Route route) {
    return route.path().startsWith("/flow-types")
        || (route.path().equals("/acts") && !request.query().containsKey("flow_id"));
  }

  private Response askFirst() throws InterruptedException {
    try {
      return endpoint.answer(request);
    } catch (RequestRejected e) {
      if (!MISSES.contains(e.problem().status())) {
        throw e;
      }
      return e.problem().answer();
    }
  }

  private static boolean isMiss(Response response) {
    return MISSES.contains(response.status());
  }

  private static boolean isEmptyList(Response response) {
    return response.body().length < SHORT_BYTES
        && document(response).path("items") instanceof ArrayNode items
        && items.isEmpty();
  }

  private Response withOthers(Response response) {
    var body = (ObjectNode) document(response);
    others.forEach(body.putArray("other_sources")::add);
    try {
      return Response.text(response.status(), response.type(), JSON.writeValueAsString(body));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static JsonNode document(Response response) {
    try {
      return JSON.readTree(response.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private RequestRejected ambiguous() {
    var choices = "?source=" + String.join(" or ?source=", others);
    var problem =
        Request.invalid(
                SourceRoutes.SOURCE,
                "is required, because this consumer has several sources; add " + choices)
            .problem();
    // The commands of release 0.5 recognise a consumer by the member items in the response to GET
    // /inbox.
    others.forEach(problem.members().putArray("items")::add);
    return new RequestRejected(problem);
  }
}
