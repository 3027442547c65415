package dev.inorder.producer.retention;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.flowtypes.retention.RetentionRoutes;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.producer.api.ProducerJson;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowReport.DeletedHistory;
import java.util.List;
import java.util.function.Consumer;

/**
 * The route that erases a flow.
 *
 * @param appended told of an erasure once it is on disk
 */
public record ErasureRoutes(
    ErasureStore erasures, Flows flows, Consumer<List<AdvanceOutcome>> appended) {
  public List<Route> routes() {
    return List.of(Route.post(Role.OPERATE, "/flows/{flow_id}/erase", this::erase));
  }

  private Response erase(Request request) {
    var flow = HttpQueries.flowInPath(request);
    var intervention =
        HttpInterventions.read(JsonRequests.fields(request, HttpInterventions.members()));
    return switch (erasures.erase(flow, intervention)) {
      case ErasureStore.NotFound ignored ->
          ProblemCode.NOT_FOUND.problem("flow " + flow + " has no committed events").answer();
      case ErasureStore.BuiltIn ignored ->
          new Problem(
                  409,
                  "built_in_flow",
                  "The flow cannot be erased",
                  "flow %s has the built-in type, whose payloads are only amounts; it cannot be erased"
                      .formatted(flow))
              .answer();
      case ErasureStore.Restored ignored -> ProducerJson.restored().answer();
      case ErasureStore.Ordered ordered -> {
        if (!ordered.appended().isEmpty()) {
          appended.accept(ordered.appended());
        }
        yield Response.json(200, json(flow, intervention, ordered));
      }
    };
  }

  private ObjectNode json(FlowId flow, Intervention request, ErasureStore.Ordered ordered) {
    var deleted = flows.find(flow).map(FlowReport::deleted).orElse(DeletedHistory.NOTHING);
    boolean isErased = deleted.erasure().isPresent() && deleted.holds().isEmpty();
    var detail =
        isErased
            ? "The flow is erased here and at every consumer."
            : "The flow ends with its erasure at seq %d. The producer and every consumer remove its payloads once they are handled. This cannot be undone."
                .formatted(ordered.seq());
    var body =
        ProducerJson.object()
            .put("flow_id", flow.value())
            .put("result", isErased ? "erased" : "erasing")
            .put("dry_run", request.isDryRun())
            .put("seq", ordered.seq())
            .put("events", ordered.events())
            .put("bytes", ordered.bytes())
            .put("detail", detail);
    deleted.holds().stream().map(RetentionRoutes::json).forEach(body.putArray("held_by")::add);
    return body;
  }
}
