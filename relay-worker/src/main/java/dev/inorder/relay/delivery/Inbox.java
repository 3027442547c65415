package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import java.time.Duration;
import java.util.List;

/**
 * The consumer's inbox, or a transport to it, as far as a relay has to do with it. Delivering again
 * does no harm.
 */
public interface Inbox {

  /** Who it is that fails where this does. */
  default RelayEvent.Peer side() {
    return RelayEvent.Peer.CONSUMER;
  }

  /**
   * Delivers events together, in their order.
   *
   * @param longest the time for it, more than none
   * @return a receipt for each
   * @throws PeerFailed if nothing is known of any of them
   */
  List<Receipt> deliver(List<ClaimedEvent> events, Duration longest);

  /**
   * Delivers one event by itself.
   *
   * @param longest the time for it, more than none
   * @throws PeerFailed if nothing is known of it, or it is refused without a word of why
   */
  Receipt deliver(ClaimedEvent event, Duration longest);
}
