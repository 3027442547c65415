package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What came of delivering events.
 *
 * @param receipts one for each event
 * @param failure why the consumer fails, where it does; some events may have got through before
 * @param left what is left of the time that the delivery had; none or less where it is used up
 */
public record Delivery(List<Receipt> receipts, Optional<PeerFailed> failure, Duration left) {}
