package dev.inorder.relay.delivery;

import dev.inorder.relay.delivery.BatchDeliverer.SingleDeliverer;
import dev.inorder.relay.delivery.Inbox.Delivery;
import java.time.Duration;

/**
 * How many events to claim: as many as the consumer takes in time, which is found by trying. After
 * a failure that is one, so that a consumer that is down is only asked whether it is back; or a few
 * where it may be the events that break it.
 */
public final class AdaptiveBatchSize {
  static final int MOST = 500;

  /** Read by whoever watches, too. */
  private volatile int most = MOST;

  public int most() {
    return most;
  }

  /**
   * Learns from a delivery. One that took less than half of its time could have been twice as
   * large.
   *
   * @param longest the time that it had
   */
  public void learn(Delivery delivery, Duration longest) {
    boolean wasQuick = delivery.left().multipliedBy(2).compareTo(longest) > 0;
    if (delivery.failure().isPresent()) {
      // Where it may be the events, as many are tried as it takes to get past some bad ones.
      most = delivery.failure().get().kind().mayBeTheEvents() ? SingleDeliverer.MOST_BROKEN : 1;
    } else if (wasQuick) {
      most = Math.min(2 * most, MOST);
    }
  }

  void slowDown() {
    most = 1;
  }
}
