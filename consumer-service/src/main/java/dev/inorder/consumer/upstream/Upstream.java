package dev.inorder.consumer.upstream;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.event.SourceId;
import dev.inorder.kit.proxy.ForwardProxy;
import dev.inorder.kit.tls.Authorities;
import java.net.URI;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A producer whose feed this consumer reads.
 *
 * @param name the producer's name, or the source ID of an inbox that a relay has filled so far
 * @param remote empty for the producer of the same node
 * @param types the flow types to read; empty for all
 * @param from counts only for the first fetch
 */
public record Upstream(
    String name, Optional<Remote> remote, Set<String> types, Definition.From from) {
  /** Upstreams of one consumer. */
  public static final int LIMIT = 32;

  /** Types in one filter. */
  public static final int TYPES_LIMIT = 100;

  /** The source ID, if that is its key. */
  public Optional<SourceId> source() {
    return SourceId.parse(name);
  }

  /**
   * Where a producer is, and what to show it.
   *
   * @param url may have a path, for a producer behind a proxy
   */
  public record Remote(
      URI url,
      Optional<Supplier<String>> token,
      Optional<Authorities> authorities,
      Optional<ForwardProxy> proxy) {}
}
