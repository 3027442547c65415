package dev.inorder.relay.transport;

import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.ClaimedEvent;
import java.time.Duration;
import java.util.List;

/**
 * The reading end of a transport that stores events until they are delivered. It may bring an event
 * more than once, late, or to two relays; delivering again does no harm.
 */
public interface Transport {

  /**
   * Takes what has arrived; where there is nothing, waits up to {@code patience} for it.
   *
   * @throws PeerFailed if the transport is unreachable; what it brings next may have come before
   */
  List<ClaimedEvent> take(Duration patience);

  /**
   * Takes nothing more for now, and shows that what was taken is still in hand. Who does neither
   * for minutes loses it to others. Success does not show that the transport is healthy.
   *
   * @throws PeerFailed if the transport is unreachable
   */
  void hold();

  /**
   * Lets go of all that was taken: the transport need not bring it again.
   *
   * @throws PeerFailed if that is not known to be kept, so that some of it may come again
   */
  void finish();

  /**
   * Leaves the transport to others until the next call. What was taken and not finished comes once
   * more, to them or to us.
   */
  void leave();
}
