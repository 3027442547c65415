package dev.inorder.consumer.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.subscription.definition.DefinitionReader;
import dev.inorder.consumer.subscription.definition.KindPatterns;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.AccountingStore;
import dev.inorder.consumer.subscription.queue.Replay;
import dev.inorder.event.Fault;
import dev.inorder.event.Fields;
import dev.inorder.event.FlowId;
import dev.inorder.event.Intervention;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import dev.inorder.kit.http.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Lists the missed events, acknowledges them, and starts or cancels a replay. Without {@code
 * source}, an action covers all sources.
 */
public record AccountingRoutes(Subscriptions subscriptions) {
  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/missed", ignored -> list()),
        SubscriptionRoutes.action("replay", this::replay),
        SubscriptionRoutes.action("cancel", this::cancel),
        SubscriptionRoutes.action("acknowledge", this::acknowledge));
  }

  private Response list() {
    var body = ConsumerJson.object();
    var items = body.putArray("items");
    var sources = subscriptions.sources();
    var queues = sources.discoverQueues();
    for (var subscription : subscriptions.list()) {
      sources.each(queues, queue -> queue.accounting(subscription).incidents()).stream()
          .flatMap(List::stream)
          .forEach(incident -> items.add(SubscriptionJson.incident(subscription, incident)));
    }
    SubscriptionRoutes.addUnusableSources(body, subscriptions);
    return Response.json(200, body);
  }

  private Response replay(Request request) {
    var fields =
        JsonRequests.fields(
            request,
            HttpInterventions.members(
                "flow_id",
                "kinds",
                "missed",
                "skipped",
                "first_seq",
                "last_seq",
                "since",
                "until",
                "resend",
                "force"));
    Optional<FlowId> flow = fields.has("flow_id") ? fields.flowId("flow_id") : Optional.empty();
    List<String> kinds = fields.has("kinds") ? DefinitionReader.kinds(fields) : List.of();
    var only = only(fields);
    var seqs = seqs(fields);
    var times = times(fields);
    boolean isResend = JsonRequests.isSet(fields, "resend");
    boolean isForced = JsonRequests.isSet(fields, "force");
    var intervention = HttpInterventions.read(fields);
    var accounting = accounting(request);
    var subscription = accounting.subscription();
    var replay = new Replay(flow, ownKinds(subscription, kinds), only, seqs, times, isResend);
    var plans = accounting.plan(replay);
    if (plans.isEmpty()) {
      return running(subscription);
    }
    var plan = Replay.Plan.sum(plans.get());
    var warnings = warnings(accounting, replay);
    if (!intervention.isDryRun() && !plan.isEmpty()) {
      // Nothing is repeated until the pause of a rebuild ends, which needs its own confirmation.
      boolean mayRepeat = isForced || subscription.isRebuilding();
      if (!mayRepeat && only == Replay.Only.ANY && (plan.repeated() > 0 || !plan.isComplete())) {
        return repeats(subscription, plan);
      }
      if (!accounting.start(
          mayRepeat ? replay : replay.withoutRepeats(), plans.get(), intervention)) {
        return running(subscription);
      }
    }
    return planned(subscription, plan, warnings, intervention);
  }

  private static Response running(Subscription subscription) {
    return SubscriptionRoutes.conflict(
        "replay_running",
        "A replay is running",
        "another replay is still queueing events for subscription %s; retry when the subscription no longer shows to_replay"
            .formatted(subscription.name()));
  }

  private static Response repeats(Subscription subscription, Replay.Plan plan) {
    return HttpInterventions.unconfirmed(
        "the replay would repeat events that subscription %s has handled: up to %d%s. A replay of only the missed or skipped ones repeats none"
            .formatted(
                subscription.name(),
                plan.repeated(),
                plan.isComplete()
                    ? ""
                    : " of the first " + plan.events() + ", where counting stopped"));
  }

  private static Response planned(
      Subscription subscription,
      Replay.Plan plan,
      List<String> warnings,
      Intervention intervention) {
    var body =
        result(plan.isEmpty() ? "unchanged" : "replaying", subscription, intervention)
            .put("events", plan.events())
            .put("waiting", plan.waiting())
            .put("repeated", plan.repeated())
            .put("after_later_events", plan.late())
            .put("not_stored", plan.notStored())
            .put("erased", plan.erased())
            .put("counted_all", plan.isComplete());
    warnings.forEach(warning -> body.withArray("warnings").add(warning));
    return Response.json(200, body);
  }

  private List<String> warnings(Accounting accounting, Replay replay) {
    var subscription = accounting.subscription();
    List<String> warnings = new ArrayList<>();
    if (replay.mayOmitLatest(subscription)) {
      warnings.addAll(subscriptions.topics().partialReplayWarnings(subscription, replay.kinds()));
    }
    if (!replay.isResend()
        && replay.only() == Replay.Only.ANY
        && accounting.sources().stream().anyMatch(AccountingStore::hasResent)) {
      warnings.add(
          "Resent events are still waiting, and do not become history, so a handler without the rule for dropping repeats would send their mails again. Let them be handled, or cancel them.");
    }
    return warnings;
  }

  private static Replay.Only only(Fields fields) {
    boolean isMissed = JsonRequests.isSet(fields, "missed");
    if (!JsonRequests.isSet(fields, "skipped")) {
      return isMissed ? Replay.Only.MISSED : Replay.Only.ANY;
    }
    if (isMissed) {
      fields.fault("skipped", "cannot be combined with missed; replay one after the other");
    }
    return Replay.Only.SKIPPED;
  }

  private static Replay.Range seqs(Fields fields) {
    long first = fields.has("first_seq") ? fields.seq("first_seq").orElse(0L) : 0;
    long last =
        fields.has("last_seq") ? fields.seq("last_seq").orElse(Long.MAX_VALUE) : Long.MAX_VALUE;
    if (last < first) {
      fields.fault("last_seq", "is %d, but first_seq is %d".formatted(last, first));
    }
    return new Replay.Range(first, last);
  }

  private static Replay.Range times(Fields fields) {
    long first = time(fields, "since").orElse(0L);
    long last = time(fields, "until").map(until -> until - 1).orElse(Long.MAX_VALUE);
    if (last < first) {
      fields.fault("until", "must be later than since");
    }
    return new Replay.Range(first, last);
  }

  private static Optional<Long> time(Fields fields, String name) {
    return fields.has(name)
        ? fields
            .spelled(name, "must be a time such as 2026-03-01T09:30:00Z", Timestamp::parse)
            .map(Instant::toEpochMilli)
        : Optional.empty();
  }

  private Response cancel(Request request) {
    var intervention =
        HttpInterventions.read(JsonRequests.fields(request, HttpInterventions.members()));
    var accounting = accounting(request);
    var done = accounting.cancelReplay(intervention);
    var word = done.isComplete() ? "cancelled" : "cancelling";
    return Response.json(
        200,
        result(done.isEmpty() ? "unchanged" : word, accounting.subscription(), intervention)
            .put("events", done.events())
            .put("missed", done.missed())
            .put("skipped", done.skipped()));
  }

  /** The subscription's kinds among the requested ones. Its handlers know no others. */
  private static List<String> ownKinds(Subscription subscription, List<String> requested) {
    var own = subscription.definition().kinds();
    for (var kind : requested) {
      if (KindPatterns.intersection(own, List.of(kind)).isEmpty()) {
        throw new RequestRejected(
            JsonRequests.invalid(
                List.of(
                    new Fault(
                        "/kinds/" + requested.indexOf(kind),
                        "is %s, but subscription %s has only %s; add the kind to it first"
                            .formatted(kind, subscription.name(), String.join(", ", own))))));
      }
    }
    return requested.isEmpty() ? own : KindPatterns.intersection(own, requested);
  }

  private Response acknowledge(Request request) {
    var fields = JsonRequests.fields(request, HttpInterventions.members("events"));
    Optional<Long> expected =
        fields.has("events")
            ? fields.whole("events", "must be the number of missed events", number -> number >= 0)
            : Optional.empty();
    var intervention = HttpInterventions.read(fields);
    var accounting = accounting(request);
    var subscription = accounting.subscription();
    long events = accounting.acknowledge(expected, intervention);
    if (events > 0 && expected.orElse(events) != events) {
      return SubscriptionRoutes.conflict(
          "missed_changed",
          "The missed events have changed",
          "subscription %s has missed %d events, not %d; look at them again"
              .formatted(subscription.name(), events, expected.orElseThrow()));
    }
    return Response.json(
        200,
        result(events == 0 ? "unchanged" : "acknowledged", subscription, intervention)
            .put("events", events));
  }

  private Accounting accounting(Request request) {
    var subscription = SubscriptionRoutes.named(subscriptions, request);
    var queues = SubscriptionRoutes.sources(subscriptions, request);
    return new Accounting(
        subscriptions,
        subscription,
        queues.stream().map(queue -> queue.accounting(subscription)).toList());
  }

  private static ObjectNode result(String result, Subscription subscription, Intervention request) {
    return SubscriptionRoutes.result(result, subscription.name())
        .put("dry_run", request.isDryRun());
  }
}
