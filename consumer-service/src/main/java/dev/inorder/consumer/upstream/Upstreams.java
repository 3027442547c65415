package dev.inorder.consumer.upstream;

import java.util.List;
import java.util.Optional;

/**
 * The feeds that a consumer reads.
 *
 * @param reader its name at their producers; present if there are any
 */
public record Upstreams(Optional<String> reader, List<Upstream> all) {
  public static final Upstreams NONE = new Upstreams(Optional.empty(), List.of());
}
