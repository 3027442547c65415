package dev.inorder.relay.transport;

import static java.util.Collections.max;
import static java.util.Collections.min;
import static java.util.Comparator.naturalOrder;

import dev.inorder.event.Limits;
import dev.inorder.event.Mark;
import dev.inorder.event.RelayWord;
import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.AdaptiveBatchSize;
import dev.inorder.relay.delivery.BatchDeliverer;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Outbox;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.PeerBackoffs;
import dev.inorder.relay.delivery.ReceiptReporter;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Reads events from a transport, delivers them to the inbox and reports the results to the
 * producer. Only then does it acknowledge them to the transport. Each step does as much of that as
 * it can, and says how long to wait before the next.
 *
 * <p>Whatever the consumer answers to an event ends its journey: the producer knows what follows
 * from it. Only what was not tried is tried again from here.
 */
public final class TransportReader {
  private static final Duration PATIENCE = Duration.ofSeconds(20);

  /** As long as a relay has for what it claimed. */
  private static final Duration LONGEST_DELIVERY = Duration.ofSeconds(8);

  /** Then others may have what gets no further here: they may reach whom this relay does not. */
  private static final Duration LONGEST_HOLD = Duration.ofSeconds(30);

  private final Transport transport;
  private final BatchDeliverer deliverer;
  private final ReceiptReporter reporter;
  private final PeerBackoffs sides;
  private final LongSupplier nanoTime;
  private final AdaptiveBatchSize batchSize = new AdaptiveBatchSize();
  private List<ClaimedEvent> taken = List.of();
  private long movedAt;
  private boolean isFailing;

  /**
   * Has taken nothing yet.
   *
   * @param deliverer to the inbox itself
   */
  public TransportReader(
      Transport transport,
      BatchDeliverer deliverer,
      Outbox outbox,
      PeerBackoffs sides,
      LongSupplier nanoTime) {
    this.transport = transport;
    this.deliverer = deliverer;
    this.reporter = new ReceiptReporter(outbox, sides, () -> {});
    this.sides = sides;
    this.nanoTime = nanoTime;
  }

  /** Leaves the partitions, and all that is unfinished, to whoever reads next. */
  public void abandon() {
    taken = List.of();
    reporter.dropPending();
    transport.leave();
  }

  /** Does one step, and says how long to wait before the next. */
  public Duration step() {
    try {
      if (isFinished()) {
        taken = transport.take(sides.isFailing(Peer.BROKER) ? Duration.ZERO : PATIENCE);
        sides.answered(Peer.BROKER);
        movedAt = nanoTime.getAsLong();
      } else if (isFailing && !timeToHold().isPositive()) {
        // What is in hand is tried on, which tells when we may come back.
        transport.leave();
      } else {
        transport.hold();
      }
    } catch (PeerFailed e) {
      return sides.failed(Peer.BROKER, e);
    }
    if (isFinished()) {
      // Nobody has anything to ask of them, so nothing fails.
      sides.answered(Peer.PRODUCER);
      sides.answered(deliverer.side());
      return Duration.ZERO;
    }
    int before = taken.size();
    var pause = reporter.hasPending() ? reporter.retry() : deliver();
    if (isFinished()) {
      return max(List.of(pause, finish()));
    }
    if (taken.size() < before) {
      movedAt = nanoTime.getAsLong();
    }
    isFailing = pause.isPositive();
    // However long the side is to be left alone, others shall not wait for that.
    var left = timeToHold();
    return left.isPositive() ? min(List.of(pause, left)) : pause;
  }

  private Duration timeToHold() {
    return LONGEST_HOLD.minusNanos(nanoTime.getAsLong() - movedAt);
  }

  private boolean isFinished() {
    return taken.isEmpty() && !reporter.hasPending();
  }

  private Duration deliver() {
    var alike = alike();
    var events = together(firstBatch(alike));
    var delivery = deliverer.deliver(events, LONGEST_DELIVERY);
    batchSize.learn(delivery, LONGEST_DELIVERY);
    // What nobody may deliver, as from an epoch that is over, must not keep the others. The
    // producer sends again by itself what it still has.
    boolean isLetGo =
        delivery.failure().filter(e -> e.kind() == PeerFailed.Kind.UNKNOWN_SOURCE).isPresent();
    var untried =
        delivery.receipts().stream()
            .filter(receipt -> receipt.result() == RelayWord.RETURNED)
            .map(Receipt::event);
    taken =
        isLetGo
            ? taken.subList(alike.size(), taken.size())
            : Stream.concat(untried, taken.stream().skip(events.size())).toList();
    var pause = sides.delivered(deliverer.side(), delivery, LONGEST_DELIVERY);
    // What was not tried, too: with it the producer hears why nothing goes on.
    var reported = reporter.send(Report.of(Optional.empty(), delivery));
    return max(List.of(pause.orElse(Duration.ZERO), reported));
  }

  /**
   * The first ones of one outbox and one epoch of it: by their mark the consumer knows those of an
   * epoch that is over.
   */
  private List<ClaimedEvent> alike() {
    var first = taken.getFirst();
    return taken.stream()
        .takeWhile(event ->
            event.origin().source().equals(first.origin().source())
                && epoch(event).equals(epoch(first)))
        .toList();
  }

  /** As many events as a claim would hold, by count and by bytes. */
  private List<ClaimedEvent> firstBatch(List<ClaimedEvent> events) {
    int limit = Math.min(events.size(), batchSize.most());
    int count = 0;
    long bytes = 0;
    while (count < limit && bytes < Limits.CLAIM_BYTES) {
      bytes += events.get(count++).bytes();
    }
    return events.subList(0, count);
  }

  /** They came by several claims, and go on as one. */
  private static List<ClaimedEvent> together(List<ClaimedEvent> events) {
    var marks = events.stream().flatMap(event -> event.origin().mark().stream());
    var origin = new Origin(events.getFirst().origin().source(), marks.max(naturalOrder()));
    return events.stream().map(event -> event.from(origin)).toList();
  }

  private static Optional<Long> epoch(ClaimedEvent event) {
    return event.origin().mark().map(Mark::epoch);
  }

  private Duration finish() {
    try {
      transport.finish();
      return Duration.ZERO;
    } catch (PeerFailed e) {
      return sides.failed(Peer.BROKER, e);
    }
  }
}
