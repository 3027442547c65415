package dev.inorder.consumer.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.consumer.subscription.definition.EventStates.State;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.QueueStore;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists, retries and skips a subscription's failing flows in one source, and lists the skips. */
public record SubscriptionFlowRoutes(Subscriptions subscriptions, QueueStore queue) {
  private static final int SKIPS_OF_A_FLOW = 100;
  private static final Set<String> PARAMETERS = Set.of(Paging.LIMIT, Paging.CURSOR);

  public List<Route> routes() {
    var flow = "/subscriptions/{name}/flows/{flow_id}";
    return List.of(
        Route.get(Role.READ, "/subscriptions/{name}/flows", PARAMETERS, this::failing),
        Route.get(Role.READ, "/subscriptions/{name}/skipped", PARAMETERS, this::skipped),
        Route.post(Role.OPERATE, flow + "/retry", request -> act(request, What.RETRY, "retried")),
        Route.post(Role.OPERATE, flow + "/skip", request -> act(request, What.SKIP, "skipped")));
  }

  /** How far each subscription is with a flow. Those that never had an event of it are left out. */
  public List<ObjectNode> progressOf(FlowId flow) {
    List<ObjectNode> items = new ArrayList<>();
    for (var subscription : subscriptions.list()) {
      var progress = queue.backlog(subscription, flow);
      var accounting = queue.accounting(subscription);
      long skipped = accounting.skipped(Optional.of(flow));
      var json = SubscriptionJson.ofFlow(subscription, progress);
      if (progress.backlog().lag() > 0) {
        SubscriptionJson.withRunning(json, queue.running(subscription, Optional.of(flow)));
      }
      if (skipped > 0) {
        var skips = json.put("skipped", skipped).putArray("skips");
        accounting
            .skips(flow, SKIPS_OF_A_FLOW)
            .forEach(each -> skips.add(SubscriptionJson.skip(each)));
        items.add(json);
      } else if (progress.handledSeq() > 0
          || progress.backlog().lag() > 0
          || progress.backlog().missed() > 0
          || progress.states().stream().anyMatch(each -> each.state() == State.ACKNOWLEDGED)) {
        items.add(json);
      }
    }
    return items;
  }

  private Response failing(Request request) {
    var paging = Paging.of("failing", request.query());
    var found = queue.failures(named(request)).list(paging.after(FlowId::parse), paging.toRead());
    return paging.answer(found, SubscriptionJson::failure, failure -> failure.flow().value());
  }

  private Response skipped(Request request) {
    var paging = Paging.of("skipped", request.query());
    var found = queue.accounting(named(request)).skips(paging.beforePosition(), paging.toRead());
    return paging.answer(found, SubscriptionJson::skip, skip -> Long.toString(skip.position()));
  }

  private Response act(Request request, What what, String done) {
    var flow = HttpQueries.flowInPath(request);
    var fields = JsonRequests.fields(request, HttpInterventions.members("seq"));
    var given = Intervention.read(fields);
    Optional<Long> seq = fields.has("seq") ? fields.seq("seq") : Optional.empty();
    var intervention = JsonRequests.require(fields, given);
    var subscription = named(request);
    var failure =
        subscriptions.announce(
            queue.failures(subscription).actOnFlow(what, flow, seq, intervention));
    if (failure.isEmpty()) {
      return SubscriptionRoutes.conflict(
          "not_failing",
          "The action does not apply to this flow",
          "flow %s is not failing%s in subscription %s; only a flow's failed next event can be retried or skipped"
              .formatted(
                  flow, seq.map(number -> " at seq " + number).orElse(""), subscription.name()));
    }
    return Response.json(
        200,
        SubscriptionJson.failure(failure.get())
            .put("result", done)
            .put("name", subscription.name())
            .put("dry_run", intervention.isDryRun()));
  }

  private Subscription named(Request request) {
    return SubscriptionRoutes.named(subscriptions, request);
  }
}
