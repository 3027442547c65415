package dev.inorder.relay.delivery;

import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.Inbox.Delivery;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** How the sides fare that a loop talks to: one that fails is left alone, each time for longer. */
public final class PeerBackoffs {
  private final Map<Peer, Backoff> backoffs = new EnumMap<>(Peer.class);
  private final RandomGenerator random;
  private final Consumer<RelayEvent> events;

  /**
   * All are well.
   *
   * @param events told when a side fails or answers, and whatever else is {@link #tell told} here
   */
  public PeerBackoffs(RandomGenerator random, Consumer<RelayEvent> events) {
    this.random = random;
    this.events = events;
  }

  /** Counts a failure, and says how long to leave the side alone. */
  public Duration failed(Peer side, PeerFailed e) {
    var pause = of(side).failed(e);
    events.accept(new RelayEvent.Failed(side, String.valueOf(e.getMessage()), pause));
    return pause;
  }

  public void answered(Peer side) {
    of(side).succeeded();
    events.accept(new RelayEvent.Answered(side));
  }

  /** Records a delivery that had this much time, and returns the backoff if it failed. */
  public Optional<Duration> delivered(Peer side, Delivery delivery, Duration allowed) {
    tell(new RelayEvent.Settled(delivery.receipts(), allowed.minus(delivery.left())));
    if (delivery.failure().isEmpty()) {
      answered(side);
    }
    return delivery.failure().map(e -> failed(side, e));
  }

  /** Whether the last that is known of a side is a failure. */
  public boolean isFailing(Peer side) {
    return of(side).isFailing();
  }

  void tell(RelayEvent event) {
    events.accept(event);
  }

  private Backoff of(Peer side) {
    return backoffs.computeIfAbsent(side, ignored -> new Backoff(random));
  }
}
