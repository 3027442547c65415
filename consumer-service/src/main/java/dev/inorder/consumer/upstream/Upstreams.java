package dev.inorder.consumer.upstream;

import java.util.List;
import java.util.Optional;

/**
 * The feeds that a consumer reads.
 *
 * @param reader its name at their producers; present if there are any
 * @param areRequired whether it expects no relay unless one is configured, as in a node
 */
public record Upstreams(Optional<String> reader, List<Upstream> all, boolean areRequired) {
  public static final Upstreams NONE = new Upstreams(Optional.empty(), List.of());

  public Upstreams(Optional<String> reader, List<Upstream> all) {
    this(reader, all, false);
  }

  public Upstreams required() {
    return new Upstreams(reader, all, true);
  }
}
