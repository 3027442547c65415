package dev.inorder.producer.store;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.kit.database.Database;
import dev.inorder.kit.database.Transaction;
import dev.inorder.kit.program.Signal;
import dev.inorder.producer.Delivery;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.OutboxEntry;
import dev.inorder.producer.dispatch.Claim;
import dev.inorder.producer.dispatch.Dispatch;
import dev.inorder.producer.dispatch.End;
import dev.inorder.producer.dispatch.Report;
import dev.inorder.producer.dispatch.Reported;
import dev.inorder.producer.store.LeaseColumns.Queue;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The dispatch of an outbox that several processes have, each for the relays that come to it. Whose
 * turn it is stands in the rows of what is to be sent.
 */
public final class SharedDispatch implements Dispatch {
  /** How soon a relay that waits sees what another process has committed. */
  private static final Duration LOOK = Duration.ofMillis(50);

  /** How often it is written down that relays ask. */
  private static final Duration NOTE = Duration.ofSeconds(5);

  private final Database database;
  private final Outbox outbox;
  private final InstantSource clock;
  private final Duration lease;
  private final Signal happened = new Signal();
  private final AtomicLong claims = new AtomicLong();
  private final FlowHeads ordinary = new FlowHeads(Queue.ORDINARY);
  private final FlowHeads failing = new FlowHeads(Queue.FAILING);
  private final FlowHeads alone = new FlowHeads(Queue.ALONE);
  private volatile Instant noted = Instant.MIN;
  private volatile boolean closed;

  /**
   * Starts to dispatch.
   *
   * @param clock that of the database, by which its rows become ready
   * @param lease how long a claim holds that is not reported
   */
  public SharedDispatch(Database database, Outbox outbox, InstantSource clock, Duration lease) {
    this.database = database;
    this.outbox = outbox;
    this.clock = clock;
    this.lease = lease;
    note();
  }

  @Override
  public void committed() {
    happened.raise();
  }

  @Override
  public void capabilityChanged() {
    happened.raise();
  }

  @Override
  public Claim claim(int most, Duration patience) throws InterruptedException {
    note();
    long seen = happened.last();
    var id = LeaseId.until(clock.instant().plus(lease));
    var entries = take(id, most);
    if (entries.isEmpty()) {
      awaitReady(seen, patience);
      note();
    }
    return new Claim(id.text(), lease, entries, !closed);
  }

  @Override
  public Reported report(Report report) {
    var now = clock.instant();
    var kept = outbox.keep(report.receipts(), now);
    var claim = report.claim().flatMap(LeaseId::parse);
    var ends = End.of(report, kept);
    var delivered = kept.delivered().stream().map(OutboxEntry::flowId).collect(toSet());
    var _ =
        database.write(tx -> {
          LeaseColumns.followIndexes(tx);
          if (report.claim().isPresent()) {
            claim.ifPresent(ended -> release(tx, ended, ends, delivered, now));
          } else {
            hear(tx, ends, delivered, now);
          }
          if (report.isOfTheConsumer()) {
            RelayTable.keepFailure(tx, report.failure());
          }
          return report;
        });
    happened.raise();
    return new Reported(claim.filter(ended -> ended.isOver(now)).isPresent(), kept);
  }

  @Override
  public void sendAgain(Set<FlowId> flows) {
    var now = clock.instant();
    var _ =
        database.write(tx -> {
          LeaseColumns.followIndexes(tx);
          LeaseColumns.recall(tx, flows, now);
          return flows;
        });
    happened.raise();
  }

  @Override
  public Delivery delivery(FlowId flow) {
    var now = clock.instant();
    return database.read(view -> {
      LeaseColumns.followIndexes(view);
      return new Delivery(
          LeaseColumns.attempts(view, flow),
          LeaseColumns.isOnTheRoad(view, flow, now),
          RelayTable.askedAt(view).filter(this::isSilent),
          RelayTable.failure(view),
          TypedEventHold.isOn(view)
              && TypedEventHold.typedFlows(view, List.of(flow)).contains(flow));
    });
  }

  @Override
  public Optional<String> failure() {
    return database.read(RelayTable::failure);
  }

  @Override
  public Optional<Instant> silentSince() {
    return database.read(RelayTable::askedAt).filter(this::isSilent);
  }

  @Override
  public int quarantinedFlows() {
    return outbox.quarantinedFlows().size();
  }

  @Override
  public void close() {
    closed = true;
    happened.raise();
  }

  private boolean isSilent(Instant lastAsked) {
    return Duration.between(lastAsked, clock.instant()).compareTo(SILENCE) > 0;
  }

  private void note() {
    var now = clock.instant();
    if (noted.plus(NOTE).isBefore(now)) {
      noted = now;
      var _ =
          database.write(tx -> {
            RelayTable.asked(tx, now);
            return now;
          });
    }
  }

  /** What is claimed apart gets every other claim at most. */
  private List<OutboxEntry> take(LeaseId id, int most) {
    var now = clock.instant();
    var order =
        switch (Math.floorMod(claims.getAndIncrement(), 4)) {
          case 0 -> List.of(failing, alone, ordinary);
          case 2 -> List.of(alone, failing, ordinary);
          default -> List.of(ordinary, failing, alone);
        };
    return database.writeReadCommitted(tx -> {
      LeaseColumns.followIndexes(tx);
      if (LeaseColumns.isRoadFull(tx, now)) {
        return List.of();
      }
      return order.stream()
          .map(queue -> queue.take(tx, now, id, most))
          .filter(entries -> !entries.isEmpty())
          .findFirst()
          .orElseGet(List::of);
    });
  }

  /**
   * Waits until something was committed here, or is ready that was committed elsewhere. It waits
   * first: a moment ago nothing was ready.
   */
  private void awaitReady(long seen, Duration patience) throws InterruptedException {
    long end = System.nanoTime() + patience.toNanos();
    var left = patience;
    do {
      happened.awaitAfter(seen, left.compareTo(LOOK) < 0 ? left : LOOK);
      left = Duration.ofNanos(end - System.nanoTime());
    } while (!closed && left.isPositive() && happened.last() == seen && !isAnyReady());
  }

  private boolean isAnyReady() {
    var now = clock.instant();
    return database.poll(
        view -> {
          LeaseColumns.followIndexes(view);
          return !LeaseColumns.isRoadFull(view, now)
              && Stream.of(ordinary, failing, alone).anyMatch(queue -> queue.isAnyReady(view, now));
        },
        _ -> false);
  }

  /** Ends the lease of what is left of a claim. */
  private void release(
      Transaction tx, LeaseId id, Map<EventId, End> ends, Set<FlowId> delivered, Instant now) {
    var left = LeaseColumns.left(tx, id);
    if (left.isEmpty()) {
      return;
    }
    Map<FlowId, End> worst = new HashMap<>();
    left.forEach(
        (event, flow) -> worst.merge(flow, ends.getOrDefault(event, End.RETURNED), End::and));
    LeaseColumns.forget(tx, delivered);
    for (var end : Set.copyOf(worst.values())) {
      var events =
          left.keySet().stream().filter(event -> worst.get(left.get(event)) == end).toList();
      switch (end) {
        case SENT -> LeaseColumns.send(tx, events, now.plus(ON_THE_ROAD));
        case DEFERRED -> LeaseColumns.defer(tx, events, now);
        case DELIVERED, RETURNED -> LeaseColumns.giveBack(tx, events, now);
      }
    }
  }

  /** Takes what the consumer said of events for which nobody names a claim. */
  private static void hear(
      Transaction tx, Map<EventId, End> ends, Set<FlowId> delivered, Instant now) {
    LeaseColumns.forget(tx, delivered);
    var notTaken = ends.keySet().stream().filter(event -> ends.get(event) == End.DEFERRED).toList();
    if (!notTaken.isEmpty()) {
      var flows = LeaseColumns.flows(tx, notTaken);
      LeaseColumns.defer(tx, LeaseColumns.handedOut(tx, flows), now);
    }
  }
}
