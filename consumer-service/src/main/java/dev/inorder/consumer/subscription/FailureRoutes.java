package dev.inorder.consumer.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.model.OperatorAction.What;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.consumer.subscription.failure.BulkAction;
import dev.inorder.consumer.subscription.failure.BulkAction.Progress;
import dev.inorder.consumer.subscription.failure.ErrorGroup;
import dev.inorder.consumer.subscription.failure.ErrorGroups;
import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Groups a subscription's failing flows by their error, and retries or skips many of them. Without
 * {@code source}, a request covers all sources.
 */
public record FailureRoutes(Subscriptions subscriptions) {
  /** After this time, a response shows the progress. */
  private static final Duration LONGEST_STEP = Duration.ofSeconds(1);

  private static final String CURSOR_RULE =
      "must be the next_cursor of a response to the same request";

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/subscriptions/{name}/errors", this::errors)
            .with(SourceRoutes.SOURCE, this::errors),
        SubscriptionRoutes.action("retry", request -> act(request, What.RETRY)),
        SubscriptionRoutes.action("skip", request -> act(request, What.SKIP)));
  }

  private Response errors(Request request) {
    var subscription = SubscriptionRoutes.named(subscriptions, request);
    var sources = subscriptions.sources();
    var groups = new ErrorGroups();
    sources.each(
        request.query().containsKey(SourceRoutes.SOURCE)
            ? SubscriptionRoutes.sources(subscriptions, request)
            : BulkAction.inOrder(sources.discoverQueues()),
        queue -> groups.add(queue.failures(subscription)));
    var body =
        ConsumerJson.object()
            .put("failing_flows", groups.flows())
            .put("counted_all", groups.isComplete());
    var items = body.putArray("items");
    groups.largest().forEach(group -> items.add(SubscriptionJson.errorGroup(group)));
    SubscriptionRoutes.addUnusableSources(body, subscriptions);
    return Response.json(200, body);
  }

  private Response act(Request request, What what) {
    long deadline = System.nanoTime() + LONGEST_STEP.toNanos();
    boolean isSkip = what == What.SKIP;
    var fields =
        JsonRequests.fields(
            request,
            isSkip
                ? HttpInterventions.members("group", "cursor", "plan")
                : HttpInterventions.members("group", "cursor"));
    Optional<String> group = isSkip || fields.has("group") ? group(fields) : Optional.empty();
    Optional<Progress> resumed =
        fields.has("cursor")
            ? fields.spelled("cursor", CURSOR_RULE, Progress::parse)
            : Optional.empty();
    boolean isDryRun = JsonRequests.isSet(fields, "dry_run");
    Optional<String> expected =
        fields.has("plan") || (isSkip && !isDryRun)
            ? fields.spelled(
                "plan",
                "must be the plan that a dry run has shown",
                text -> Optional.of(text).filter(id -> id.matches("[0-9]{1,9}-[0-9a-f]{8}")))
            : Optional.empty();
    var by = HttpInterventions.read(fields).by();
    var action =
        new BulkAction(
            what,
            group,
            by,
            SubscriptionRoutes.named(subscriptions, request),
            SubscriptionRoutes.sources(subscriptions, request),
            subscriptions.store());
    if (resumed.isPresent()) {
      if (isDryRun || !action.canContinue(resumed.get())) {
        throw new RequestRejected(JsonRequests.invalid(List.of(new Fault("/cursor", CURSOR_RULE))));
      }
      return Response.json(200, json(action, run(action, resumed.get(), deadline)));
    }
    var plan = action.plan();
    if (plan.flows() > 0 && !expected.orElse(plan.id()).equals(plan.id())) {
      return changed(action, plan.flows());
    }
    var body =
        isDryRun || plan.flows() == 0
            ? result(action, plan.flows() == 0 ? "unchanged" : ended(what), plan.flows())
                .put("dry_run", isDryRun)
            : json(action, run(action, action.begin(plan), deadline));
    if (isSkip && isDryRun) {
      body.put("plan", plan.id());
    }
    return Response.json(200, body.put("counted_all", plan.isComplete()));
  }

  private Progress run(BulkAction action, Progress from, long deadline) {
    try {
      var progress = from;
      do {
        progress = action.advance(progress);
      } while (!progress.hasEnded() && System.nanoTime() - deadline < 0);
      return progress;
    } finally {
      subscriptions.changed().run();
    }
  }

  private static Optional<String> group(Fields fields) {
    return fields.spelled(
        "group",
        "must be a group that GET /subscriptions/{name}/errors lists",
        text -> Optional.of(text).filter(ErrorGroup::isId));
  }

  private static ObjectNode json(BulkAction action, Progress progress) {
    var running = action.what() == What.SKIP ? "skipping" : "retrying";
    var body =
        result(action, progress.hasEnded() ? ended(action.what()) : running, progress.flows())
            .put("dry_run", false)
            .put("done", progress.done())
            .put("held", progress.held());
    return progress.hasEnded() ? body : body.put("next_cursor", progress.cursor());
  }

  private static ObjectNode result(BulkAction action, String result, long flows) {
    return SubscriptionRoutes.result(result, action.subscription().name()).put("flows", flows);
  }

  private static String ended(What what) {
    return what == What.SKIP ? "skipped" : "retried";
  }

  private static Response changed(BulkAction action, long flows) {
    return SubscriptionRoutes.conflict(
        "failing_changed",
        "The failing flows have changed",
        "the group's failed events, now %d, are not those of the plan; repeat the dry run, and pause subscription %s if they keep changing"
            .formatted(flows, action.subscription().name()));
  }
}
