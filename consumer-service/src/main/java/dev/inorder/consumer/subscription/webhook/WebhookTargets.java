package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.definition.WebhookHosts;
import dev.inorder.kit.proxy.ForwardProxy;
import java.util.List;
import java.util.Optional;
import okhttp3.HttpUrl;

/**
 * Where this process may send webhooks. Only its own settings decide: the database may be a copy of
 * another installation's, and the settings may have changed since a subscription was stored.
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
