package dev.inorder.peer;

import dev.inorder.event.SealingSecret;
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
 */
public record Contact(
    URI url,
    Optional<Supplier<String>> token,
    Optional<Authorities> authorities,
    Optional<Supplier<SealingSecret>> secret) {

  /** The same side, to which no token is shown. */
  public Contact withoutToken() {
    return new Contact(url, Optional.empty(), authorities, secret);
  }
}
