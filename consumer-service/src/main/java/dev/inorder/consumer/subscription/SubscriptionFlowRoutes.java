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
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Route.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists, retries and skips a subscription's failing flows in one source, and lists the skips. */
public record SubscriptionFlowRoutes(Subscriptions subscriptions, QueueStore queue) {
  private static final int SKIPS_OF_A_FLOW = 100;

  private record Action(FlowId flow, Optional<Long> seq, Intervention request) {}

  public List<Route> routes() {
    var flow = "/subscriptions/{name}/flows/{flow_id}";
    return List.of(
        Route.get(
            Role.READ,
            "/subscriptions/{name}/flows",
            Set.of(Paging.LIMIT, Paging.CURSOR),
            this::failing),
        Route.get(
            Role.READ,
            "/subscriptions/{name}/skipped",
            Set.of(Paging.LIMIT, Paging.CURSOR),
            this::skipped),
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
      if (skipped > 0) {
        var json = SubscriptionJson.ofFlow(subscription, progress).put("skipped", skipped);
        var skips = json.putArray("skips");
        accounting
            .skips(flow, SKIPS_OF_A_FLOW)
            .forEach(each -> skips.add(SubscriptionJson.skip(each)));
        items.add(json);
      } else if (progress.handledSeq() > 0
          || progress.backlog().lag() > 0
          || progress.backlog().missed() > 0
          || progress.states().stream().anyMatch(each -> each.state() == State.ACKNOWLEDGED)) {
        items.add(SubscriptionJson.ofFlow(subscription, progress));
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
    var action = action(request);
    var subscription = named(request);
    return subscriptions
        .announce(
            queue.failures(subscription).actOnFlow(what, action.flow, action.seq, action.request))
        .map(failure ->
            Response.json(
                200,
                SubscriptionJson.failure(failure)
                    .put("result", done)
                    .put("name", subscription.name())
                    .put("dry_run", action.request().isDryRun())))
        .orElseGet(() -> notFailing(subscription, action).answer());
  }

  private Subscription named(Request request) {
    return new SubscriptionRoutes(subscriptions).named(request);
  }

  private static Action action(Request request) {
    var flow = HttpQueries.flow(request.path("flow_id"));
    var fields = JsonRequests.fields(request, HttpInterventions.members("seq"));
    var intervention = Intervention.read(fields);
    Optional<Long> seq = fields.has("seq") ? fields.seq("seq") : Optional.empty();
    JsonRequests.requireNone(fields.faults());
    return new Action(flow, seq, intervention.orElseThrow());
  }

  private static Problem notFailing(Subscription subscription, Action action) {
    return new Problem(
        409,
        "not_failing",
        "The action does not apply to this flow",
        "flow %s is not failing%s in subscription %s; only a flow's failed next event can be retried or skipped"
            .formatted(
                action.flow(),
                action.seq().map(seq -> " at seq " + seq).orElse(""),
                subscription.name()));
  }
}
