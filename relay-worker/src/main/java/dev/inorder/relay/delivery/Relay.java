package dev.inorder.relay.delivery;

import static java.util.Collections.max;

import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.Outbox.Claim;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Claims events at the producer, delivers them to the consumer's inbox, and reports the receipts.
 * Each step does as much of that as it can, and returns how long to wait before the next. Receipts
 * whose report failed are kept and reported first.
 */
public final class Relay {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /**
   * After a claim that took all there was, events gather, so that fewer requests and commits carry
   * the same: so long for each event that was claimed, since where many came, many more will.
   */
  static final Duration GATHERING_PER_EVENT = Duration.ofNanos(300_000);

  /** More do not make it longer. */
  private static final int EVENTS_GATHERED_FOR = 33;

  /** Keeps a producer that is stopping, and answers at once, from being hammered. */
  private static final Duration AFTER_NOTHING = Duration.ofMillis(100);

  /** These take longer than a flow's longest backoff, so no failed event is left for this relay. */
  private static final int EMPTY_CLAIMS_UNTIL_IDLE = 2;

  private final Outbox outbox;
  private final BatchDeliverer deliverer;
  private final AdaptiveBatchSize batchSize = new AdaptiveBatchSize();
  private final PeerBackoffs sides;
  private final ReceiptReporter reporter;
  private int emptyClaims;

  public Relay(
      Outbox outbox,
      BatchDeliverer deliverer,
      RandomGenerator random,
      Consumer<RelayEvent> events) {
    this.outbox = outbox;
    this.deliverer = deliverer;
    this.sides = new PeerBackoffs(random, events);
    this.reporter = new ReceiptReporter(outbox, sides, batchSize::slowDown);
  }

  /** How many events the next claim asks for. */
  public int most() {
    return batchSize.most();
  }

  /** Forgets what would not hold for another consumer: a failure, and an unsent report. */
  public void abandon() {
    reporter.dropPending();
    sides.answered(deliverer.side());
  }

  /** Does one step, and says how long to wait before the next. */
  public Duration step() {
    if (reporter.hasPending()) {
      return reporter.retry();
    }
    Claim claim;
    try {
      claim = outbox.claim(batchSize.most(), patience());
    } catch (PeerFailed e) {
      // The claim may have been too large to arrive in time.
      batchSize.slowDown();
      return sides.failed(Peer.PRODUCER, e);
    }
    if (!claim.events().isEmpty()) {
      emptyClaims = 0;
      return deliver(claim);
    }
    if (!claim.goesOn()) {
      return AFTER_NOTHING;
    }
    if (sides.isFailing(deliverer.side()) && ++emptyClaims >= EMPTY_CLAIMS_UNTIL_IDLE) {
      sides.answered(deliverer.side());
    }
    sides.answered(Peer.PRODUCER);
    return Duration.ZERO;
  }

  /**
   * A producer that failed shall say at once that it is back, also where it has nothing to send.
   */
  private Duration patience() {
    return sides.isFailing(Peer.PRODUCER) ? Duration.ZERO : PATIENCE;
  }

  private Duration deliver(Claim claim) {
    var longest = claim.timeToDeliver();
    int claimed = claim.events().size();
    var gathering = claim.isFull(batchSize.most()) ? Duration.ZERO : gathering(claimed);
    var delivery = deliverer.deliver(claim.events(), longest);
    batchSize.learn(delivery, longest);
    var pause = sides.delivered(deliverer.side(), delivery, longest);
    var reported = reporter.send(Report.of(Optional.of(claim.id()), delivery));
    return max(List.of(pause.orElse(gathering), reported));
  }

  private static Duration gathering(int events) {
    return GATHERING_PER_EVENT.multipliedBy(Math.min(events, EVENTS_GATHERED_FOR));
  }
}
