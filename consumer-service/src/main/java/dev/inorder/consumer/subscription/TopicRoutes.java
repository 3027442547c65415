package dev.inorder.consumer.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.topic.KafkaCluster.LookupFailed;
import dev.inorder.consumer.subscription.topic.TopicIdentity;
import dev.inorder.consumer.subscription.topic.TopicStatus;
import dev.inorder.consumer.subscription.topic.TopicStatus.Change;
import dev.inorder.consumer.subscription.topic.Topics.Decision;
import dev.inorder.consumer.subscription.topic.Topics.Outcome;
import dev.inorder.flowtypes.HttpInterventions;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Request;
import dev.inorder.kit.http.Response;
import dev.inorder.kit.http.Role;
import dev.inorder.kit.http.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Compares a subscription's Kafka topics with the remembered ones, and accepts a change. */
public record TopicRoutes(Subscriptions subscriptions) {
  public List<Route> routes() {
    var path = "/subscriptions/{name}/topics";
    return List.of(
        Route.get(Role.READ, path, request -> withBrokers(() -> list(request))),
        Route.post(Role.OPERATE, path + "/accept", request -> withBrokers(() -> accept(request))));
  }

  static Response withBrokers(Supplier<Response> work) {
    try {
      return work.get();
    } catch (LookupFailed e) {
      return new Problem(502, "kafka_unavailable", "Kafka cannot be asked", "" + e.getMessage())
          .answer();
    }
  }

  private Response list(Request request) {
    var topics = subscriptions.topics().check(SubscriptionRoutes.named(subscriptions, request));
    return Response.jsonArray("items", topics.stream().map(TopicRoutes::json).iterator());
  }

  private Response accept(Request request) {
    var decision = decision(request);
    var subscription = SubscriptionRoutes.named(subscriptions, request);
    return switch (subscriptions.topics().accept(subscription, decision)) {
      case Outcome.OtherChange(var status) ->
          SubscriptionRoutes.conflict(
              "other_change",
              "The topic has changed in another way",
              "no topic is held for the change %s, but one is for %s: %s"
                  .formatted(
                      decision.change().word(),
                      status.change().orElseThrow().word(),
                      status.describe()));
      case Outcome.NotPaused(var status) ->
          SubscriptionRoutes.conflict(
              "not_paused",
              "The subscription is not paused",
              "%s; before they move, pause subscription %s and let the readers catch up"
                  .formatted(status.describe(), subscription.name()));
      case Outcome.Compacted(var status) ->
          SubscriptionRoutes.conflict(
              "topic_compacted",
              "The topic relies on compaction",
              "%s; a flow that moves leaves its records behind, where no later record or tombstone removes them. Keep the partitions (--keep-partitions), publish to a new topic, or force it (--force)"
                  .formatted(status.describe()));
      case Outcome.Accepted(var changes) -> accepted(subscription, decision, changes);
    };
  }

  private Response accepted(
      Subscription subscription, Decision decision, List<TopicStatus> changes) {
    boolean isDryRun = decision.request().isDryRun();
    if (!changes.isEmpty() && !isDryRun) {
      try {
        subscriptions.forgetFailures(subscription);
      } finally {
        subscriptions.changed().run();
      }
    }
    var body =
        SubscriptionRoutes.result(changes.isEmpty() ? "unchanged" : "accepted", subscription.name())
            .put("dry_run", isDryRun);
    var items = body.putArray("items");
    changes.forEach(each -> items.add(json(each)));
    return Response.json(200, body);
  }

  private static Decision decision(Request request) {
    var fields =
        JsonRequests.fields(
            request, HttpInterventions.members("change", "topic", "keep_partitions", "force"));
    var change = fields.word("change", Change.class);
    var topic =
        JsonRequests.optionalText(
            fields, "topic", "must be the name of a topic", name -> name.matches("[\\w.-]{1,249}"));
    boolean keeps = JsonRequests.isSet(fields, "keep_partitions");
    if (keeps && change.filter(each -> each != Change.PARTITIONS).isPresent()) {
      fields.fault("keep_partitions", "applies only to the change partitions");
    }
    if (topic.isPresent() && change.equals(Optional.of(Change.CLUSTER))) {
      fields.fault("topic", "cannot be given for the change cluster, which affects all topics");
    }
    boolean isForced = JsonRequests.isSet(fields, "force");
    var intervention = HttpInterventions.read(fields);
    return new Decision(change.orElseThrow(), topic, keeps, isForced, intervention);
  }

  private static ObjectNode json(TopicStatus status) {
    var known = status.known();
    var body =
        ConsumerJson.object()
            .put("topic", known.name())
            .put("held", status.isHeld())
            .put("used_partitions", known.usedPartitions());
    status.change().ifPresent(it -> body.put("change", it.word()).put("detail", status.describe()));
    put(body.putObject("remembered"), known.identity());
    put(body.putObject("found"), status.found());
    return body;
  }

  private static void put(ObjectNode body, TopicIdentity identity) {
    body.put("cluster_id", identity.cluster());
    if (identity.exists()) {
      body.put("topic_id", identity.id()).put("partitions", identity.partitions());
    }
  }
}
