package dev.inorder.relay.transport.http;

import dev.inorder.peer.PeerFailed;
import java.util.Optional;

/** Names the consumer that a request is about, so that both services can refuse another one. */
@FunctionalInterface
public interface Fence {

  /**
   * The consumer's ID; nothing where a service is too old to pair.
   *
   * @throws PeerFailed if the producer does not deliver to it, or that is not known yet
   */
  Optional<String> consumer();
}
