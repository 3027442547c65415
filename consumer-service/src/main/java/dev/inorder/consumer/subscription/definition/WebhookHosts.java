package dev.inorder.consumer.subscription.definition;

import dev.inorder.kit.proxy.ForwardProxy;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.service.Settings;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;

/**
 * The hosts that a webhook defined over HTTP may point to. Names are compared as the HTTP client
 * parses them, and are not resolved.
 *
 * @param patterns empty to allow loopback only
 * @param proxies by which hosts are reached; they have no say in which are allowed
 */
public record WebhookHosts(List<String> patterns, Proxies proxies) {
  public static final String VARIABLE = "CONSUMER_WEBHOOK_HOSTS";
  public static final WebhookHosts LOOPBACK = new WebhookHosts(List.of(), Proxies.NONE);

  private static final Pattern IS_LOOPBACK =
      Pattern.compile("localhost|::1|127(\\.(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)){3}");
  private static final Pattern ENTRY =
      Pattern.compile("(\\*\\.)?(\\[[^\\]]+]|[^\\s:/?#@*\\\\]+)(:\\d{1,5})?");

  /**
   * Reads the variables.
   *
   * @throws dev.inorder.kit.service.Settings.SettingsInvalid also if an allowed host or a declared
   *     webhook needs a proxy that cannot be used
   */
  public static WebhookHosts fromSetting(Settings settings, List<Definition> declared) {
    var hosts =
        new WebhookHosts(
            settings.list(
                VARIABLE,
                "hosts such as stock, stock:8080, *.example.com or [::1], without a scheme or path",
                WebhookHosts::pattern),
            Proxies.from(settings));
    hosts.patterns.forEach(hosts::requireUsableProxies);
    declared.forEach(each -> each.webhook().ifPresent(webhook -> hosts.proxy(webhook.url())));
    return hosts;
  }

  public Optional<ForwardProxy> proxy(HttpUrl url) {
    return proxies.select(url.scheme(), url.host(), url.port());
  }

  private void requireUsableProxies(String pattern) {
    var parts = (pattern + " 0").split(" ", -1);
    for (var scheme : List.of("http", "https")) {
      proxies.select(scheme, parts[0], Integer.parseInt(parts[1]));
    }
  }

  public boolean allows(HttpUrl url) {
    var host = url.host();
    return patterns.isEmpty()
        ? IS_LOOPBACK.matcher(host).matches()
        : patterns.stream()
            .anyMatch(
                pattern -> matches(pattern, host) || matches(pattern, host + " " + url.port()));
  }

  public String refusal(HttpUrl url) {
    return "has the host %s, which %s does not allow%s"
        .formatted(url.host(), VARIABLE, patterns.isEmpty() ? " (default: loopback only)" : "");
  }

  private static boolean matches(String pattern, String target) {
    return pattern.startsWith("*.")
        ? target.endsWith(pattern.substring(1))
        : target.equals(pattern);
  }

  /** The canonical host, and after a space the port if one is given. */
  private static Optional<String> pattern(String text) {
    var entry = ENTRY.matcher(text);
    if (!entry.matches()) {
      return Optional.empty();
    }
    var wildcard = Objects.toString(entry.group(1), "");
    return Optional.ofNullable(HttpUrl.parse("http://" + text.substring(wildcard.length())))
        .map(url -> wildcard + url.host() + (entry.group(3) == null ? "" : " " + url.port()));
  }
}
