package dev.inorder.relay.delivery;

import dev.inorder.event.FlowId;
import dev.inorder.event.RelayWord;
import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Inbox.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Delivers claimed events before a deadline: as one batch, or singly if one of them makes the batch
 * fail.
 */
public record BatchDeliverer(Inbox inbox, LongSupplier nanoTime) {

  /** The peer that a failed delivery is attributed to. */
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
        return new SingleDeliverer(inbox, left, e).deliver(events);
      }
      var returned = events.stream().map(event -> new Receipt(event, RelayWord.RETURNED)).toList();
      return new Delivery(returned, Optional.of(e), left.get());
    }
  }

  /**
   * Delivers events one by one after the consumer did not take them together, which tells whether
   * it is one of them that spoils the others, or the consumer that fails. Behind an event that did
   * not get through, the others of its flow are not tried: they could not take effect before it.
   */
  static final class SingleDeliverer {
    /**
     * So many that break the consumer in a row are not all bad: it fails by itself, and no more
     * flows shall wait for that.
     */
    static final int MOST_BROKEN = 10;

    private final Inbox inbox;
    private final Supplier<Duration> left;
    private final List<Receipt> receipts = new ArrayList<>();
    private final Set<FlowId> held = new HashSet<>();
    private Optional<PeerFailed> failure;
    private int broken;
    private boolean givenUp;

    /**
     * Prepares a delivery.
     *
     * @param left of the time for all of them
     * @param failure how the events fared together; unless one gets through, the consumer fails so
     */
    SingleDeliverer(Inbox inbox, Supplier<Duration> left, PeerFailed failure) {
      this.inbox = inbox;
      this.left = left;
      this.failure = Optional.of(failure);
    }

    Delivery deliver(List<ClaimedEvent> events) {
      for (var event : events) {
        var time = left.get();
        boolean isTried = !givenUp && !held.contains(event.flowId()) && time.isPositive();
        var result = isTried ? deliver(event, time) : RelayWord.RETURNED;
        receipts.add(new Receipt(event, result));
        if (!result.isDelivered()) {
          held.add(event.flowId());
        }
      }
      return new Delivery(receipts, failure, left.get());
    }

    private RelayWord deliver(ClaimedEvent event, Duration time) {
      try {
        var result = inbox.deliver(event, time).result();
        broken = 0;
        failure = Optional.empty();
        return result;
      } catch (PeerFailed e) {
        boolean mayBeTheEvent = e.kind().mayBeTheEvents();
        broken++;
        givenUp = !mayBeTheEvent || broken == MOST_BROKEN;
        if (givenUp || e.kind() == PeerFailed.Kind.REFUSED) {
          failure = Optional.of(e);
        }
        // Even a refusal is no verdict on the event: a proxy may have responded.
        return mayBeTheEvent ? RelayWord.DEFERRED : RelayWord.RETURNED;
      }
    }
  }
}
