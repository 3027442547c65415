package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.WebhookHosts;
import dev.inorder.consumer.subscription.queue.SubscriptionRunner;
import dev.inorder.consumer.subscription.queue.SubscriptionRunner.Sender;
import dev.inorder.consumer.subscription.queue.SubscriptionRunners.SubscriptionEvent;
import dev.inorder.consumer.subscription.webhook.Response.Result;
import dev.inorder.consumer.subscription.webhook.SendWindow.OutgoingEvent;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Message;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.proxy.ForwardProxy;
import dev.inorder.kit.tracing.Tracing;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import okhttp3.HttpUrl;

/** What the senders of all subscriptions share. */
public record Webhooks(
    WebhookTargets targets,
    InstantSource clock,
    Optional<Tracing> tracing,
    Consumer<SubscriptionEvent> events) {

  public Sender senderFor(SubscriptionRunner runner) {
    return new WebhookSender(runner, this);
  }

  /** Makes one attempt, in a span of the event's trace. */
  Response deliver(
      WebhookClient client, Subscription subscription, OutgoingEvent outgoing, Runnable onDoubt) {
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
            outgoing.via(),
            onDoubt);
    span.ifPresent(open ->
        open.end(
            queued.flow().value(),
            queued.event().get().eventId().value(),
            response.result() == Result.SUCCESS ? "handled" : "failed"));
    return response;
  }

  /**
   * Where this process may send webhooks. Only its own settings decide: the database may be a copy
   * of another installation's, and the settings may have changed since a subscription was stored.
   *
   * @param declared the definitions in its subscriptions file
   */
  public record WebhookTargets(WebhookHosts hosts, List<Definition> declared) {
    /** Why a subscription may not be sent to a URL, if it may not. */
    Optional<String> refusal(Subscription subscription, HttpUrl url) {
      if (hosts.allows(url) || declares(subscription.name(), url)) {
        return Optional.empty();
      }
      var origin =
          subscription.isDeclared()
              ? ", and is from a file that is not this consumer's " + Definition.FILE_VARIABLE
              : "";
      return Optional.of("the URL " + hosts.refusal(url) + origin);
    }

    /** A refused URL needs no proxy, because nothing is sent to it. */
    Optional<ForwardProxy> proxy(Subscription subscription, HttpUrl url) {
      return refusal(subscription, url).isPresent() ? Optional.empty() : hosts.proxy(url);
    }

    private boolean declares(String name, HttpUrl url) {
      return declared.stream()
          .filter(definition -> definition.name().equals(name))
          .flatMap(definition -> definition.webhook().stream())
          .anyMatch(webhook -> webhook.url().equals(url));
    }
  }
}
