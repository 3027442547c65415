package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.Runner;
import dev.inorder.consumer.subscription.queue.Sender;
import dev.inorder.consumer.subscription.queue.SubscriptionEvent;
import dev.inorder.consumer.subscription.webhook.Response.Result;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.tracing.Tracing;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/** What the senders of all subscriptions share. */
public record Webhooks(
    WebhookTargets targets,
    InstantSource clock,
    Optional<Tracing> tracing,
    Consumer<SubscriptionEvent> events) {

  public Sender senderFor(Runner runner) {
    return new WebhookSender(runner, this);
  }

  /** Makes one attempt, in a span of the event's trace. */
  Response deliver(WebhookClient client, Subscription subscription, Outgoing outgoing) {
    var queued = outgoing.event();
    var refusal = targets.refusal(subscription, client.webhook().url());
    if (refusal.isPresent()) {
      return Response.of(Result.UNREACHABLE, refusal.get());
    }
    if (queued.event().isEmpty()) {
      return Response.of(
          Result.FAILURE, "the stored body is damaged; evict the event to replace it");
    }
    var parent = queued.context().trace().map(TraceParent::value);
    var span =
        parent
            .flatMap(ignored -> tracing)
            .map(spans -> spans.begin(Tracing.Kind.CLIENT, "webhook", clock.instant(), parent));
    var response =
        client.send(
            Message.of(outgoing.source(), queued),
            span.flatMap(Tracing.Span::traceParent).or(() -> parent),
            outgoing.via());
    span.ifPresent(open ->
        open.end(
            queued.flow().value(),
            queued.event().get().eventId().value(),
            response.result() == Result.SUCCESS ? "handled" : "failed"));
    return response;
  }
}
