package dev.inorder.relay.delivery;

import dev.inorder.event.RelayWord;
import dev.inorder.peer.PeerFailed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Delivers events within a time: together, and one by one where something in them spoils that. */
public record Deliverer(Inbox inbox, LongSupplier nanoTime) {

  /** Who it is that fails where a delivery does. */
  public RelayEvent.Peer side() {
    return inbox.side();
  }

  /** Delivers what can be; whatever was not tried in time is returned. */
  public Delivery deliver(List<ClaimedEvent> events, Duration longest) {
    long begin = nanoTime.getAsLong();
    Supplier<Duration> left = () -> longest.minusNanos(nanoTime.getAsLong() - begin);
    try {
      var receipts = inbox.deliver(events, longest);
      return new Delivery(receipts, Optional.empty(), left.get());
    } catch (PeerFailed e) {
      if (e.kind().mayBeTheEvents()) {
        return new OneByOne(inbox, left, e).deliver(events);
      }
      var returned = events.stream().map(event -> new Receipt(event, RelayWord.RETURNED)).toList();
      return new Delivery(returned, Optional.of(e), left.get());
    }
  }
}
