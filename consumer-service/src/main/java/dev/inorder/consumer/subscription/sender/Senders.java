package dev.inorder.consumer.subscription.sender;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.queue.Sender;
import dev.inorder.consumer.subscription.queue.SubscriptionEvent;
import dev.inorder.consumer.subscription.queue.SubscriptionRunner;
import dev.inorder.consumer.subscription.sender.Response.Result;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.tracing.Tracing;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * What the senders of all subscriptions share.
 *
 * @param clients makes the client for a subscription's destination, which may set the rate limit
 */
public record Senders(
    BiFunction<Subscription, RateLimit, DestinationClient> clients,
    InstantSource clock,
    Optional<Tracing> tracing,
    Consumer<SubscriptionEvent> events) {

  public Sender senderFor(SubscriptionRunner runner) {
    return new EventSender(runner, this);
  }

  /** Makes one attempt, with a span in each event's trace. */
  List<Response> deliver(
      DestinationClient client, Subscription subscription, Run run, Runnable onDoubt) {
    var refusal = client.refusal(subscription);
    if (refusal.isPresent()) {
      return List.of(Response.of(Result.UNREACHABLE, refusal.get()));
    }
    if (run.first().event().isEmpty()) {
      return List.of(Response.DAMAGED);
    }
    var name = subscription.definition().kafka().isPresent() ? "publish" : "webhook";
    var traces = run.events().stream().map(event -> begin(name, event)).toList();
    var responses = client.send(run, traces.stream().map(Trace::header).toList(), onDoubt);
    for (int i = 0; i < traces.size(); i++) {
      boolean isHandled = i < responses.size() && responses.get(i).result() == Result.SUCCESS;
      traces.get(i).end(isHandled ? "handled" : "failed");
    }
    return responses;
  }

  private Trace begin(String name, QueuedEvent queued) {
    var parent = queued.context().trace().map(TraceParent::value);
    var span =
        parent
            .flatMap(ignored -> tracing)
            .map(spans -> spans.begin(Tracing.Kind.CLIENT, name, clock.instant(), parent));
    return new Trace(queued, span, span.flatMap(Tracing.Span::traceParent).or(() -> parent));
  }

  private record Trace(QueuedEvent queued, Optional<Tracing.Span> span, Optional<String> header) {
    void end(String result) {
      span.ifPresent(open ->
          open.end(queued.flow().value(), queued.event().orElseThrow().eventId().value(), result));
    }
  }
}
