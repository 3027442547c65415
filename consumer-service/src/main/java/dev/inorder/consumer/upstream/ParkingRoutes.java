package dev.inorder.consumer.upstream;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.event.FlowId;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Paging;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import java.util.List;
import java.util.Set;

/** Lists, shows and acknowledges the parked flows of one source. */
public record ParkingRoutes(ParkingStore parking) {
  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/parked", Set.of(Paging.LIMIT, Paging.CURSOR), this::list),
        Route.get(Role.READ, "/parked/{flow_id}", this::show),
        Route.post(Role.OPERATE, "/parked/{flow_id}/acknowledge", this::acknowledge));
  }

  private Response list(Request request) {
    var paging = Paging.of("parked", request.query());
    var found = parking.list(paging.after(FlowId::parse), paging.toRead());
    return paging.answer(found, ParkingRoutes::json, each -> each.parked().flow().value());
  }

  private Response show(Request request) {
    var flow = HttpQueries.flowInPath(request);
    return parking
        .find(flow)
        .map(parked -> Response.json(200, json(parked)))
        .orElseGet(() -> notFound(flow));
  }

  private Response acknowledge(Request request) {
    var flow = HttpQueries.flowInPath(request);
    var intervention =
        HttpInterventions.read(JsonRequests.fields(request, HttpInterventions.members()));
    return HttpInterventions.answer(
        intervention, parking.acknowledge(flow, intervention), () -> notFound(flow));
  }

  private static Response notFound(FlowId flow) {
    return ProblemCode.NOT_FOUND.problem("flow " + flow + " is not parked").answer();
  }

  private static ObjectNode json(ParkingStore.ExplainedFlow flow) {
    var parked = flow.parked();
    var body = ConsumerJson.object().put("flow_id", parked.flow().value()).put("seq", parked.seq());
    parked.event().ifPresent(event -> body.put("event_id", event.value()));
    return body.put("reason", parked.reason().word())
        .put("detail", parked.detail())
        .put("since", Timestamp.of(parked.since()))
        .set("explanation", ConsumerJson.explanation(flow.explanation()));
  }
}
