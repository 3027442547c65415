package dev.inorder.consumer.recovery;

import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.store.OperatorActionStore;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.HttpQueries;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Paging;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Void and evict, and the lists of evicted events and of all operator actions.
 *
 * @param changed told of the event's flow after the commit
 */
public record InterventionRoutes(
    InboxInterventionStore inbox, OperatorActionStore actions, Consumer<FlowId> changed) {
  private static final Set<String> PARAMETERS = Set.of("flow_id", Paging.LIMIT, Paging.CURSOR);

  public List<Route> routes() {
    return List.of(
        Route.post(
            Role.OPERATE,
            "/inbox/{event_id}/void",
            request -> intervene(request, inbox::voidEvent)),
        Route.post(
            Role.OPERATE, "/inbox/{event_id}/evict", request -> intervene(request, inbox::evict)),
        Route.get(Role.READ, "/evicted", PARAMETERS, this::listEvicted),
        Route.get(Role.READ, "/acts", PARAMETERS, this::listActions));
  }

  private Response intervene(
      Request request, BiFunction<EventId, Intervention, Intervention.Outcome> action) {
    var event = HttpInterventions.eventId(request);
    var intervention =
        HttpInterventions.read(JsonRequests.fields(request, HttpInterventions.members()));
    var outcome = action.apply(event, intervention);
    if (outcome instanceof Intervention.Done done && !intervention.isDryRun()) {
      changed.accept(done.event().flowId());
    }
    return HttpInterventions.answer(event, intervention, outcome);
  }

  private Response listEvicted(Request request) {
    var paging = Paging.of("evicted", request.query());
    return paging.answer(
        inbox.evicted(HttpQueries.flow(request.query()), paging.afterPosition(), paging.toRead()),
        evicted ->
            ConsumerJson.act(evicted.act())
                .put("state", evicted.state())
                .put("body", evicted.body()),
        evicted -> Long.toString(evicted.act().position()),
        OperatorAction.Evicted::body);
  }

  private Response listActions(Request request) {
    var paging = Paging.of("acts", request.query());
    var flow = HttpQueries.flow(request.query());
    var found = actions.list(flow, paging.beforePosition(), paging.toRead());
    return paging.answer(found, ConsumerJson::act, act -> Long.toString(act.position()));
  }
}
