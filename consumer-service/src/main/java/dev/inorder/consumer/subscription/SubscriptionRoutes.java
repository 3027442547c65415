package dev.inorder.consumer.subscription;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.source.SourceRoutes;
import dev.inorder.consumer.subscription.activity.Activity;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.DefinitionReader;
import dev.inorder.consumer.subscription.definition.InvalidSubscription;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.SubscriptionStore;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.event.Fields;
import dev.inorder.event.Limits;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.ProblemCode;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.RequestRejected;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/** Defines, shows, pauses and resumes subscriptions. They span all sources. */
public record SubscriptionRoutes(Subscriptions subscriptions) {
  private static final String GROUP = "consumer_group";
  private static final int GROUP_CHARACTERS = 1_000;
  private static final Duration AWAIT_SENDER = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(20);

  public List<Route> routes() {
    return List.of(
        Route.get(Role.READ, "/subscriptions", ignored -> list()),
        Route.get(Role.READ, "/subscriptions/{name}", this::show).with(GROUP, this::show),
        Route.put(Role.OPERATE, "/subscriptions/{name}", this::put),
        Route.delete(Role.OPERATE, "/subscriptions/{name}", this::delete),
        Route.post(Role.OPERATE, "/subscriptions/{name}/pause", this::pause),
        Route.post(Role.OPERATE, "/subscriptions/{name}/resume", this::resume));
  }

  /** The subscription that the path names. */
  static Subscription named(Subscriptions subscriptions, Request request) {
    var name = name(request);
    return subscriptions
        .find(name)
        .orElseThrow(() ->
            new RequestRejected(
                ProblemCode.NOT_FOUND.problem("subscription " + name + " does not exist")));
  }

  /** The route of an action on all sources, or on the one in {@code source}. */
  static Route action(String name, Route.Endpoint endpoint) {
    return Route.post(Role.OPERATE, "/subscriptions/{name}/" + name, endpoint)
        .with(SourceRoutes.SOURCE, endpoint);
  }

  /** The source that the query names, or all of them. None may be unusable. */
  static List<QueueStore> sources(Subscriptions subscriptions, Request request) {
    var sources = subscriptions.sources();
    var queues = sources.discoverQueues();
    var key = Optional.ofNullable(request.query().get(SourceRoutes.SOURCE));
    sources
        .unusable()
        .forEach((source, cause) -> {
          if (key.orElse(source).equals(source)) {
            throw SourceRoutes.unusable(source, cause);
          }
        });
    Function<QueueStore, Boolean> isNamed =
        queue -> queue.label().equals(key) || queue.source().map(SourceId::value).equals(key);
    var chosen =
        queues.stream()
            .filter(queue -> key.isEmpty() || sources.attempt(queue, isNamed).orElse(false))
            .toList();
    if (chosen.isEmpty()) {
      throw Request.invalid(
          SourceRoutes.SOURCE, "must be the name or ID of a source that GET /sources lists");
    }
    return chosen;
  }

  private Response list() {
    return Response.jsonArray("items", subscriptions.list().stream().map(this::json).iterator());
  }

  private Response show(Request request) {
    var subscription = named(subscriptions, request);
    var group = request.query().get(GROUP);
    return group == null
        ? Response.json(
            200,
            SubscriptionJson.withRunning(json(subscription), subscriptions.running(subscription)))
        : TopicRoutes.withBrokers(() -> show(subscription, group));
  }

  /** The offsets are read last, because the topics grow until the sender is idle. */
  private Response show(Subscription subscription, String group) {
    if (group.isBlank() || group.length() > GROUP_CHARACTERS) {
      throw Request.invalid(GROUP, "must have 1 to %d characters".formatted(GROUP_CHARACTERS));
    }
    if (subscription.definition().kafka().isEmpty()) {
      throw Request.invalid(GROUP, "applies only to a subscription that publishes to Kafka");
    }
    var json = json(subscription);
    List<Activity> unread = new ArrayList<>();
    var lags = subscriptions.topics().lags(subscription, group);
    if (lags.isEmpty()) {
      throw Request.invalid(
          GROUP, "has no committed offset in the subscription's topics; check its name");
    }
    lags.forEach((topic, lag) -> {
      if (lag > 0) {
        unread.add(new Activity.UnreadRecords(group, topic, lag));
      }
    });
    if (subscription.pause().isPresent() && !unread.isEmpty()) {
      addActivity(json, unread);
    }
    return Response.json(200, json);
  }

  private Response put(Request request) {
    var name = name(request);
    var body = JsonRequests.parse(request.json(Limits.BODY_BYTES));
    try {
      var result = subscriptions.put(DefinitionReader.read(name, body));
      return Response.json(
          result == SubscriptionStore.Result.CREATED ? 201 : 200, result(result.word(), name));
    } catch (InvalidSubscription e) {
      throw new RequestRejected(JsonRequests.invalid(e.faults()));
    }
  }

  private Response delete(Request request) {
    var fields =
        Fields.of(
            JsonRequests.parse(
                request.optionalJson(Limits.BODY_BYTES).orElse("{}".getBytes(UTF_8))),
            Set.of("force"));
    boolean isForced = JsonRequests.isSet(fields, "force");
    JsonRequests.requireNone(fields.faults());
    var subscription = named(subscriptions, request);
    var loss =
        isForced
            ? Optional.<String>empty()
            : new Consequences(subscriptions).ofDeleting(subscription);
    if (loss.isPresent()) {
      return HttpInterventions.unconfirmed(loss.get());
    }
    subscriptions.delete(subscription);
    return Response.json(200, result("deleted", subscription.name()));
  }

  private Response pause(Request request) {
    var by = HttpInterventions.signature(request);
    var subscription = named(subscriptions, request);
    return respond(subscription, subscriptions.pause(subscription, by) ? "paused" : "unchanged");
  }

  private Response resume(Request request) {
    var fields = JsonRequests.fields(request, Set.of("actor", "reason", "force"));
    var by = Signature.read(fields);
    boolean isForced = JsonRequests.isSet(fields, "force");
    JsonRequests.requireNone(fields.faults());
    var subscription = named(subscriptions, request);
    var repeats =
        isForced
            ? Optional.<String>empty()
            : new Consequences(subscriptions).ofResuming(subscription);
    if (repeats.isPresent()) {
      return HttpInterventions.unconfirmed(repeats.get());
    }
    if (!isForced && subscription.isRebuilding()) {
      return conflict(
          "rebuild_unfinished",
          "A rebuild is unfinished",
          "subscription %s is in an unfinished rebuild, so its tables may be empty; run the rebuild again, or inorder subscriptions resume with --yes"
              .formatted(subscription.name()));
    }
    return respond(
        subscription,
        subscriptions.resume(subscription, by.orElseThrow()) ? "resumed" : "unchanged");
  }

  private Response respond(Subscription subscription, String result) {
    var json = result(result, subscription.name());
    subscriptions
        .find(subscription.name())
        .filter(changed -> changed.pause().isPresent())
        .ifPresent(paused -> addActivity(json, activityOnceSeen(paused)));
    return Response.json(200, json);
  }

  /** Gives the sender a moment to see the pause, so that the response can say what it has left. */
  private List<Activity> activityOnceSeen(Subscription paused) {
    long deadline = System.nanoTime() + AWAIT_SENDER.toNanos();
    var activity = subscriptions.activity().apply(paused);
    while (activity.stream().anyMatch(SubscriptionRoutes::lacksReport)
        && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(POLL.toNanos());
      activity = subscriptions.activity().apply(paused);
    }
    return activity;
  }

  /** An idle sender has let its lease expire, and reports again once the pause has woken it. */
  private static boolean lacksReport(Activity activity) {
    return activity instanceof Activity.UninformedSender
        || activity instanceof Activity.SilentSender;
  }

  private static void addActivity(ObjectNode json, List<Activity> activity) {
    json.put("idle", activity.isEmpty());
    activity.forEach(each -> json.withArray("waiting_for").add(SubscriptionJson.activity(each)));
  }

  private ObjectNode json(Subscription subscription) {
    // This is read first, so that the backlog of an idle subscription has its last failures.
    var activity =
        subscription.pause().map(ignored -> subscriptions.activity().apply(subscription));
    var json = SubscriptionJson.subscription(subscription, subscriptions.backlog(subscription));
    activity.ifPresent(found -> addActivity(json, found));
    long skipped = subscriptions.skipped(subscription);
    if (skipped > 0) {
      json.put("skipped", skipped);
    }
    addUnusableSources(json, subscriptions);
    for (var held : subscriptions.topics().held(subscription)) {
      json.withArray("changed_topics").add(held.known().name());
    }
    return json;
  }

  static void addUnusableSources(ObjectNode json, Subscriptions subscriptions) {
    for (var source : subscriptions.unusableSources()) {
      json.withArray("unusable_sources").add(source);
    }
  }

  static Response conflict(String code, String title, String detail) {
    return new Problem(409, code, title, detail).answer();
  }

  static ObjectNode result(String result, String name) {
    return ConsumerJson.object().put("result", result).put("name", name);
  }

  private static String name(Request request) {
    return Optional.of(request.path("name"))
        .filter(Definition::isName)
        .orElseThrow(() -> Request.invalid("name", Definition.NAME_RULE));
  }
}
