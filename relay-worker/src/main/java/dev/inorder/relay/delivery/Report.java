package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import java.util.List;
import java.util.Optional;

/**
 * What the producer is told of a delivery.
 *
 * @param claim whose lease it ends; none where an event was sent by hand
 * @param failure why the consumer failed, where it did
 */
public record Report(Optional<String> claim, List<Receipt> receipts, Optional<String> failure) {

  /** The report of a delivery. */
  public static Report of(Optional<String> claim, Delivery delivery) {
    return new Report(claim, delivery.receipts(), delivery.failure().map(PeerFailed::getMessage));
  }
}
