package dev.inorder.consumer.registry;

import static dev.inorder.consumer.source.SourceRoutes.SOURCE;

import dev.inorder.consumer.registry.SourceRegistry.Pipeline;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.consumer.subscription.Subscriptions;
import dev.inorder.flowtypes.FlowTypeRoutes;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.service.Memo;
import dev.inorder.storage.SqlFailure;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Sends each request to the pipeline that its parameter {@code source} names. */
public record SourceRouting<P extends Pipeline>(SourceRegistry<P> pipelines) {
  /** What each pipeline has, which of them answers being said by a parameter. */
  public List<Route> routes(Subscriptions subscriptions) {
    var routes = new Memo<P, List<Route>>(pipeline -> pipeline.routes(subscriptions));
    return IntStream.range(0, routes.apply(pipelines.first()).size())
        .mapToObj(at -> route(routes, at))
        .toList();
  }

  /** The flow types of the source that a request names. Those of a named one can only be read. */
  public List<Route> typeRoutes() {
    var shared = new FlowTypeRoutes(pipelines).routes();
    return IntStream.range(0, shared.size())
        .mapToObj(at ->
            shared.get(at).role() == Role.READ
                ? route(pipeline -> new FlowTypeRoutes(pipeline.types()).routes(), at)
                : shared.get(at))
        .toList();
  }

  private Route route(Function<P, List<Route>> routes, int at) {
    return routes
        .apply(pipelines.first())
        .get(at)
        .with(SOURCE, request -> dispatch(request, pipeline -> routes.apply(pipeline).get(at)));
  }

  private Response dispatch(Request request, Function<P, Route> route) throws InterruptedException {
    var first = route.apply(pipelines.first());
    if (request.query().containsKey(SOURCE) || OmittedSource.isRelays(first, request)) {
      return answer(request, route);
    }
    var others = pipelines.additionalKeys();
    if (others.isEmpty()) {
      return answer(request, route);
    }
    var omitted = new OmittedSource(others, request, sent -> answer(sent, route));
    return pipelines.first().isUnused() ? omitted.fromOthers(first) : omitted.fromFirst();
  }

  /**
   * An unnamed pipeline can become another source's during a request. Its response, even an error,
   * is then discarded, and the request goes to the source's own pipeline or is refused.
   */
  private Response answer(Request request, Function<P, Route> route) throws InterruptedException {
    var pipeline = pipelines.pipeline(request);
    try {
      var own = route.apply(pipeline);
      if (own.role() == Role.RELAY) {
        pipelines.requirePermitted(pipeline);
      }
      if (request.isBoundToSource(own.role()) && pipeline.origin().hasAnonymousEvents()) {
        throw SourceRoutes.unknown(
            "the token is bound to a source, but this inbox has events that were delivered without one; if they are that source's, deliver once with an unbound token");
      }
      var answer = own.endpoint().answer(request);
      if (pipelines.pipeline(request).equals(pipeline)) {
        return answer;
      }
    } catch (RequestRejected e) {
      if (pipelines.pipeline(request).equals(pipeline)) {
        throw e;
      }
    } catch (SqlFailure e) {
      pipelines.failed(pipeline, e);
      throw e;
    }
    return answer(request, route);
  }
}
