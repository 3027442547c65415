package dev.inorder.consumer.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.model.FlowProgress;
import dev.inorder.event.FlowId;
import dev.inorder.event.Progress;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.kit.http.Paging;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.types.FlowTypes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** What is applied, to look at: flows and effects. */
public record ProjectionRoutes(
    ProjectionStore projections,
    FlowTypes types,
    Function<FlowId, List<ObjectNode>> subscriptions) {
  private static final Set<String> LIST_PARAMETERS =
      Set.of(
          "flow_id",
          "progress",
          "state",
          "type",
          "starts_with",
          "with",
          Paging.LIMIT,
          Paging.CURSOR);
  private static final Set<String> EFFECT_PARAMETERS =
      Set.of("flow_id", Paging.AFTER_SEQ, Paging.LIMIT, Paging.CURSOR);

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/projection/{flow_id}", this::show),
        Route.get(Role.READ, "/projection", LIST_PARAMETERS, this::list),
        Route.get(Role.READ, "/effects", EFFECT_PARAMETERS, this::effects));
  }

  private Response show(Request request) {
    var id = HttpQueries.flowInPath(request);
    var flow =
        projections
            .find(id)
            .orElseThrow(() ->
                new RequestRejected(
                    ProblemCode.NOT_FOUND.problem("flow " + id + " has no accepted events")));
    return Response.json(200, withSubscriptions(flow));
  }

  private ObjectNode withSubscriptions(FlowProgress flow) {
    var body = ConsumerJson.progress(flow);
    subscriptions
        .apply(flow.projection().flowId())
        .forEach(each -> body.withArrayProperty("subscriptions").add(each));
    return body;
  }

  private Response list(Request request) {
    var query = request.query();
    var filter =
        new ProjectionStore.Filter(
            HttpQueries.flow(query),
            HttpQueries.word(query, "progress", Progress.class),
            HttpQueries.state(request, types),
            HttpQueries.type(request),
            Optional.ofNullable(query.get("starts_with")).map(ProjectionRoutes::prefix));
    var json = json(request);
    var paging = Paging.of("projection", query);
    var found = projections.list(filter, paging.after(FlowId::parse), paging.toRead());
    return paging.answer(found, json, ProjectionRoutes::key, FlowProgress::dataText);
  }

  private static FlowId prefix(String text) {
    return FlowId.parse(text).orElseThrow(() -> Request.invalid("starts_with", FlowId.RULE));
  }

  private Function<FlowProgress, JsonNode> json(Request request) {
    if (!request.query().containsKey("with")) {
      return ConsumerJson::progress;
    }
    if (!"subscriptions".equals(request.query().get("with"))) {
      throw Request.invalid("with", "must be subscriptions");
    }
    return this::withSubscriptions;
  }

  private Response effects(Request request) {
    var query = request.query();
    var paging = Paging.of("effects", query);
    var flow = HttpQueries.flow(query);
    var found =
        paging.isBySeq()
            ? projections.effectsBySeq(flow.orElseThrow(), paging.afterPosition(), paging.toRead())
            : projections.effects(flow, paging.afterPosition(), paging.toRead());
    return paging.answer(
        found, ConsumerJson::effect, effect -> paging.keyOf(effect.position(), effect.seq()));
  }

  private static String key(FlowProgress flow) {
    return flow.projection().flowId().value();
  }
}
