package dev.inorder.consumer.subscription;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.subscription.activity.Activity;
import dev.inorder.consumer.subscription.definition.Backlog;
import dev.inorder.consumer.subscription.definition.Backlog.Failure;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Miss;
import dev.inorder.consumer.subscription.definition.Skip;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.failure.ErrorGroup;
import dev.inorder.consumer.subscription.queue.RunningEvent;
import dev.inorder.kit.http.Timestamp;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Subscriptions as JSON. A webhook's secrets, header values and query are never included. */
final class SubscriptionJson {
  private SubscriptionJson() {}

  static ObjectNode subscription(Subscription subscription, Backlog backlog) {
    var definition = subscription.definition();
    var body =
        status(subscription, backlog)
            .put("failing_flows", backlog.failingFlows())
            .put("arrived", backlog.arrived());
    definition.kinds().forEach(body.putArray("kinds")::add);
    definition.fromJson().ifPresent(from -> body.set("from", from));
    definition.webhook().ifPresent(webhook -> body.set("webhook", webhook(webhook)));
    definition.kafka().ifPresent(kafka -> body.set("kafka", kafka.json()));
    definition.roles().forEach(role -> body.withArrayProperty("roles").add(role));
    return body;
  }

  private static ObjectNode webhook(Definition.Webhook webhook) {
    var body =
        ConsumerJson.object()
            .put("url", webhook.publicUrl())
            .put("concurrency", webhook.concurrency())
            .put("timeout_ms", webhook.timeout().toMillis())
            .put("temporary", webhook.isTemporary());
    webhook.headers().keySet().forEach(name -> body.withArrayProperty("header_names").add(name));
    webhook
        .rateLimit()
        .ifPresent(rate ->
            body.put(
                "rate_limit",
                new BigDecimal(BigDecimal.valueOf(rate).stripTrailingZeros().toPlainString())));
    return body;
  }

  static ObjectNode ofFlow(Subscription subscription, Backlog.OfFlow flow) {
    var body = status(subscription, flow.backlog()).put("handled_seq", flow.handledSeq());
    var states = body.putArray("states");
    for (var each : flow.states()) {
      states
          .addObject()
          .put("first_seq", each.firstSeq())
          .put("last_seq", each.lastSeq())
          .put("state", each.state().word());
    }
    return body;
  }

  static ObjectNode failure(Failure failure) {
    return withSource(failure.source())
        .put("flow_id", failure.flow().value())
        .put("seq", failure.seq())
        .put("attempts", failure.attempts())
        .put("error", failure.error())
        .put("summary", failure.summary())
        .put("first_at", Timestamp.of(failure.firstAt()))
        .put("at", Timestamp.of(failure.at()))
        .put("retry_at", Timestamp.of(failure.retryAt()));
  }

  static ObjectNode withRunning(ObjectNode body, List<RunningEvent> events) {
    for (var event : events) {
      body.withArray("running")
          .add(
              withSource(event.source())
                  .put("flow_id", event.flow().value())
                  .put("seq", event.seq())
                  .put("attempt", event.attempt()));
    }
    return body;
  }

  static ObjectNode errorGroup(ErrorGroup group) {
    var body =
        ConsumerJson.object()
            .put("group", group.id())
            .put("pattern", group.pattern())
            .put("flows", group.flows())
            .put("first_at", Timestamp.of(group.firstAt()))
            .put("last_at", Timestamp.of(group.lastAt()));
    group.latest().forEach(each -> body.withArray("latest").add(failure(each)));
    return body;
  }

  static ObjectNode skip(Skip skip) {
    var body = withSource(skip.source()).put("flow_id", skip.flow().value()).put("seq", skip.seq());
    skip.kind().ifPresent(kind -> body.put("kind", kind));
    return body.put("stored", skip.kind().isPresent())
        .put("at", Timestamp.of(skip.at()))
        .put("actor", skip.by().actor())
        .put("reason", skip.by().reason());
  }

  static ObjectNode activity(Activity activity) {
    var body = ConsumerJson.object();
    return switch (activity) {
      case Activity.WorkerTransaction worker -> transaction(worker);
      case Activity.InFlight(var flows) ->
          body.put("type", "in_flight")
              .put("flows", flows)
              .put(
                  "detail",
                  "the requests or records in flight for %d %s"
                      .formatted(flows, flows == 1 ? "flow" : "flows"));
      case Activity.UninformedSender ignored ->
          body.put("type", "sender").put("detail", "the sender, which has not yet seen the pause");
      case Activity.SilentSender(var left) ->
          body.put("type", "timeout")
              .put("left_ms", left.toMillis())
              .put("detail", "the timeout of any requests from a replica that has lost its lease");
      case Activity.UnreadRecords(var group, var topic, var records) ->
          body.put("type", "consumer_group")
              .put("records", records)
              .put(
                  "detail",
                  "consumer group %s, whose lag in topic %s is %d"
                      .formatted(group, topic, records));
    };
  }

  private static ObjectNode transaction(Activity.WorkerTransaction worker) {
    var body = ConsumerJson.object().put("type", "transaction");
    worker.pid().ifPresent(pid -> body.put("pid", pid));
    worker.role().ifPresent(role -> body.put("role", role));
    worker.application().ifPresent(name -> body.put("application", name));
    worker.since().ifPresent(since -> body.put("since", Timestamp.of(since)));
    return body.put(
        "detail",
        worker
                .pid()
                .map(pid -> "a worker's open transaction, in PostgreSQL process " + pid)
                .orElse("a worker's prepared transaction")
            + worker.role().map(", as role "::concat).orElse("")
            + worker.application().map(", from "::concat).orElse(""));
  }

  static ObjectNode incident(Subscription subscription, Miss.Incident incident) {
    var body = withSource(incident.source());
    var flows =
        body.put("subscription", subscription.name())
            .put("cause", incident.cause().word())
            .put("at", Timestamp.of(incident.firstAt()))
            .put("last_at", Timestamp.of(incident.lastAt()))
            .put("events", incident.events())
            .put("upper_bound", incident.cause().isUpperBound())
            .putArray("flows");
    for (var miss : incident.listed()) {
      flows
          .addObject()
          .put("flow_id", miss.flow())
          .put("first_seq", miss.firstSeq())
          .put("last_seq", miss.lastSeq());
    }
    return body;
  }

  private static ObjectNode withSource(Optional<String> source) {
    var body = ConsumerJson.object();
    source.ifPresent(name -> body.put("source", name));
    return body;
  }

  private static ObjectNode status(Subscription subscription, Backlog backlog) {
    var unpaused = subscription.outage().isPresent() ? "down" : "active";
    var state = subscription.pause().isPresent() ? "paused" : unpaused;
    var body = ConsumerJson.object().put("name", subscription.name()).put("state", state);
    var condition = subscription.pause().or(subscription::outage);
    condition.ifPresent(
        why -> body.put("since", Timestamp.of(why.since())).put("reason", why.reason()));
    body.put("lag", backlog.lag()).put("missed", backlog.missed());
    if (backlog.toReplay() > 0) {
      body.put("to_replay", backlog.toReplay());
    }
    backlog.oldest().ifPresent(at -> body.put("oldest_unhandled_at", Timestamp.of(at)));
    backlog.lastFailure().ifPresent(last -> body.set("last_error", failure(last)));
    return body;
  }
}
