package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.sender.DestinationClient;
import dev.inorder.consumer.subscription.sender.RateLimit;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Run;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Message;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Via;
import dev.inorder.event.StoredBody;
import dev.inorder.peer.ProxyRoute;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import okhttp3.OkHttpClient;

/** Sends each event as a request of its own. */
public final class WebhookDestination implements DestinationClient {
  private static final int READ_AHEAD = 256;

  private final WebhookTargets targets;
  private final WebhookClient client;

  public WebhookDestination(
      Subscription subscription, WebhookTargets targets, RateLimit limit, InstantSource clock) {
    var webhook = subscription.definition().webhook().orElseThrow();
    var route = targets.proxy(subscription, webhook.url()).map(ProxyRoute::new);
    limit.set(webhook.rateLimit());
    this.targets = targets;
    this.client =
        new WebhookClient(
            webhook, limit, clock, new WebhookClient.Network(new OkHttpClient.Builder(), route));
  }

  @Override
  public Limits limits() {
    return new Limits(client.webhook().concurrency(), 1, READ_AHEAD);
  }

  @Override
  public Optional<String> refusal(Subscription subscription) {
    return targets.refusal(subscription, client.webhook().url());
  }

  @Override
  public List<Response> send(Run run, List<Optional<String>> traces, Runnable onDoubt) {
    // The webhook-id is a digest of the body, so that must be in canonical form.
    if (StoredBody.parse(run.first().event().orElseThrow().body()).isEmpty()) {
      return List.of(Response.DAMAGED);
    }
    var via = run.isResend() ? Via.NEW_CONNECTION : Via.POOL;
    return List.of(
        client.send(Message.of(run.source(), run.first()), traces.getFirst(), via, onDoubt));
  }

  @Override
  public void checkIdleConnections() {
    client.checkIdleConnections();
  }

  @Override
  public void cancel() {
    client.cancel();
  }

  @Override
  public void close() {
    client.close();
  }
}
