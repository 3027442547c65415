package dev.inorder.peer;

import dev.inorder.event.SealingSecret;
import dev.inorder.kit.proxy.ForwardProxy;
import dev.inorder.kit.proxy.Proxies;
import dev.inorder.kit.tls.Authorities;
import java.net.URI;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where a side is, and what its client shows it.
 *
 * @param token the one that counts at each moment, if it wants any
 * @param authorities who vouches for the side, where it has an https URL; otherwise those whom the
 *     JVM knows
 * @param secret what deliveries are sealed with, if it wants them to be
 * @param proxy through which requests go, if any
 */
public record Contact(
    URI url,
    Optional<Supplier<String>> token,
    Optional<Authorities> authorities,
    Optional<Supplier<SealingSecret>> secret,
    Optional<ForwardProxy> proxy) {

  /** A service that is reached directly. */
  public Contact(
      URI url,
      Optional<Supplier<String>> token,
      Optional<Authorities> authorities,
      Optional<Supplier<SealingSecret>> secret) {
    this(url, token, authorities, secret, Optional.empty());
  }

  /** The same service, by the proxy that is set for its URL. */
  public Contact through(Proxies proxies) {
    return new Contact(url, token, authorities, secret, proxies.select(url));
  }

  /** The same side, to which no token is shown. */
  public Contact withoutToken() {
    return new Contact(url, Optional.empty(), authorities, secret, proxy);
  }
}
