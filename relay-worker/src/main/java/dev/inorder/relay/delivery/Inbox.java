package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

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

  /**
   * What came of delivering events.
   *
   * @param receipts one for each event
   * @param failure why the consumer fails, where it does; some events may have got through before
   * @param left what is left of the time that the delivery had; none or less where it is used up
   */
  record Delivery(List<Receipt> receipts, Optional<PeerFailed> failure, Duration left) {}
}
