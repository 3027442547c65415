package dev.inorder.consumer.retention;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.retention.OwnErasureStore.Begun;
import dev.inorder.consumer.retention.OwnErasureStore.BuiltIn;
import dev.inorder.consumer.retention.OwnErasureStore.NotFound;
import dev.inorder.consumer.retention.OwnErasureStore.Stored;
import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.util.List;

/** The route that erases a flow at this consumer alone. */
public record OwnErasureRoutes(OwnErasureStore erasures) {
  public List<Route> routes() {
    return List.of(Route.post(Role.OPERATE, "/projection/{flow_id}/erase", this::erase));
  }

  private Response erase(Request request) {
    var flow = HttpQueries.flowInPath(request);
    var fields = JsonRequests.fields(request, HttpInterventions.members("force"));
    boolean isForced = JsonRequests.isSet(fields, "force");
    var intervention = HttpInterventions.read(fields);
    var found = erasures.find(flow);
    var status =
        found instanceof Stored && isForced && !intervention.isDryRun()
            ? erasures.erase(flow, intervention.by())
            : found;
    return switch (status) {
      case Begun begun -> respond(flow, begun, intervention);
      case NotFound _ ->
          ProblemCode.NOT_FOUND.problem("this source has nothing of flow " + flow).answer();
      case BuiltIn _ ->
          new Problem(
                  409,
                  "built_in_flow",
                  "The flow cannot be erased",
                  "flow %s has the built-in type, whose payloads are only amounts; it cannot be erased"
                      .formatted(flow))
              .answer();
      case Stored stored when intervention.isDryRun() ->
          respond(flow, new Begun(stored.flow().nextSeq(), /* isDone= */ false), intervention);
      case Stored stored ->
          HttpInterventions.unconfirmed(
              "flow %s would end at this consumer alone, without its unapplied events (%d) or any later ones. If its producer has the flow, erase it there instead"
                  .formatted(flow, stored.waiting()));
    };
  }

  private static Response respond(FlowId flow, Begun erasure, Intervention request) {
    return Response.json(
        200,
        ConsumerJson.object()
            .put("flow_id", flow.value())
            .put("result", erasure.isDone() ? "erased" : "erasing")
            .put("dry_run", request.isDryRun())
            .put("seq", erasure.seq())
            .put(
                "detail",
                erasure.isDone()
                    ? "The flow is erased at this consumer. Other consumers are not affected."
                    : "This consumer removes the flow's payloads once its subscriptions have handled them. Other consumers are not affected. This cannot be undone."));
  }
}
