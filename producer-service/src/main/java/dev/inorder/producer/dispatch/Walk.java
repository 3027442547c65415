package dev.inorder.producer.dispatch;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.FlowId;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.OutboxEntry;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Fills claims. It goes through the outbox once, in the order of the commits. A flow whose turn
 * cannot come when it is met (leased, waiting, or with more than its share) is passed over and
 * looked at by itself later, so that nothing is read twice to be skipped twice.
 *
 * <p>A claim is filled half by such flows, the longest waiting first, and half by going forward, so
 * that neither keeps the other waiting. So a flow that is ready has its turn after at most one
 * claim for each flow that was ready before it, whatever becomes of those.
 *
 * <p>Flows that failed again and again are not mixed with others, and get every other claim at
 * most: together they look as if the consumer failed, and the others would be left for later.
 */
final class Walk {
  private static final int READ_AHEAD = 1_000;

  /** Reads for one claim that has found something: others wait for theirs. */
  private static final int MOST_READS = 10;

  /** Flows up to this length, like the built-in one, cannot hold others up. */
  private static final int SHORT_FLOW_EVENTS = 3;

  private final Outbox outbox;
  private final Turns turns;
  private long position;
  private long claims;
  private boolean wasApart;

  /** Once false, the hold on typed events costs a claim nothing. */
  private boolean mayHold = true;

  Walk(Outbox outbox, Turns turns) {
    this.outbox = outbox;
    this.turns = turns;
  }

  /** Has the next claim read whether typed events are held. */
  void recheckHold() {
    mayHold = true;
  }

  /** Takes as much as there is room for. */
  void fill(Batch batch) {
    if (mayHold && !outbox.holdsTypedEvents()) {
      // Held flows were skipped and not remembered.
      position = 0;
      mayHold = false;
    }
    wasApart = !wasApart && takeApart(batch);
    if (wasApart) {
      return;
    }
    // Both halves have their turn also where a claim is for a single event.
    boolean isOdd = claims++ % 2 == 1;
    takeReady(batch, (batch.most() + (isOdd ? 1 : 0)) / 2);
    takeForward(batch);
    takeReady(batch, batch.most());
    if (batch.isEmpty()) {
      takeApart(batch);
    }
  }

  /** Takes what would spoil a claim for others, if there is such: failing flows, or one alone. */
  private boolean takeApart(Batch batch) {
    boolean isTurnOfFailing = claims % 2 == 0;
    if (isTurnOfFailing) {
      takeFrom(turns::nextFailing, batch, batch.most());
    }
    takeAlone(batch);
    if (batch.isEmpty()) {
      takeFrom(turns::nextFailing, batch, batch.most());
    }
    return !batch.isEmpty();
  }

  /** Takes one flow, past those of which nothing is left: a late report may have settled many. */
  private void takeAlone(Batch batch) {
    for (var flow = turns.nextReadyAlone();
        batch.isEmpty() && flow.isPresent();
        flow = turns.nextReadyAlone()) {
      take(batch, flow.get(), batch.most());
    }
  }

  private void takeReady(Batch batch, int upTo) {
    takeFrom(turns::nextReady, batch, upTo);
  }

  private void takeFrom(Supplier<Optional<FlowId>> next, Batch batch, int upTo) {
    while (batch.roomUpTo(upTo) > 0) {
      var flow = next.get();
      if (flow.isEmpty()) {
        return;
      }
      take(batch, flow.get(), upTo);
    }
  }

  private void take(Batch batch, FlowId flow, int upTo) {
    int share = Math.min(Dispatch.SHARE, batch.roomUpTo(upTo));
    var entries = outbox.toSend(flow, share);
    if (entries.isEmpty() || held(entries).contains(flow)) {
      turns.free(flow);
      turns.succeed(flow);
      return;
    }
    // Read before the flow leaves its queue, so that a failed read does not lose it.
    var first = withBody(entries.getFirst());
    turns.free(flow);
    batch.take(first);
    int taken = 1;
    while (taken < entries.size() && batch.roomUpTo(upTo) > 0) {
      batch.take(withBody(entries.get(taken++)));
    }
    if (taken == share || taken < entries.size()) {
      turns.passOver(flow);
    }
  }

  private void takeForward(Batch batch) {
    for (int reads = 0; !batch.isFull() && (reads < MOST_READS || batch.isEmpty()); reads++) {
      // Mostly nothing has to be passed over, and no more is needed than there is room for.
      int limit = reads == 0 ? batch.roomUpTo(batch.most()) : READ_AHEAD;
      var ahead = outbox.toSend(position, limit);
      var passed = takeForward(batch, ahead);
      if (ahead.size() < limit || batch.isFull()) {
        return;
      }
      // A long flow's backlog is skipped inside the database, and only once.
      position = outbox.skip(position, passed);
    }
  }

  /** Returns the flows that were passed over. */
  private Set<FlowId> takeForward(Batch batch, List<OutboxEntry> ahead) {
    var held = held(ahead);
    Set<FlowId> passed = new HashSet<>();
    for (var entry : ahead) {
      if (batch.isFull()) {
        break;
      }
      if (held.contains(entry.flowId()) || !offer(batch, entry)) {
        passed.add(entry.flowId());
      }
      position = entry.position();
    }
    return passed;
  }

  /** Takes an event or passes over its flow; returns whether the batch has the event. */
  private boolean offer(Batch batch, OutboxEntry entry) {
    if (batch.holds(entry)) {
      return true;
    }
    if (!batch.mayTake(entry)) {
      turns.passOver(entry.flowId());
      return false;
    }
    batch.take(withBody(entry));
    if (batch.isFull() && entry.seq() > SHORT_FLOW_EVENTS) {
      // It might fill every claim going forward, so it takes turns with the others from now on.
      turns.passOver(entry.flowId());
    }
    return true;
  }

  /** Judged as of the start of the claim, so that no flow is released between two of its events. */
  private Set<FlowId> held(List<OutboxEntry> entries) {
    return mayHold
        ? outbox.typedFlows(entries.stream().map(OutboxEntry::flowId).collect(toSet()))
        : Set.of();
  }

  private OutboxEntry withBody(OutboxEntry entry) {
    return entry.hasBody() ? entry : outbox.find(entry.eventId()).orElseThrow();
  }
}
