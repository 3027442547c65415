package dev.inorder.producer.dispatch;

import static java.util.stream.Collectors.toSet;

import dev.inorder.event.FlowId;
import dev.inorder.producer.Outbox;
import dev.inorder.producer.OutboxEntry;
import dev.inorder.producer.dispatch.Retries.Queue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Fills claims. It goes through the outbox once, in the order of the commits. A flow whose turn
 * cannot come when it is met (leased, waiting, or with more than its share) is passed over and
 * looked at by itself later, so that nothing is read twice to be skipped twice.
 */
final class Walk {
  /** Flows up to this length, like the built-in one, cannot hold others up. */
  private static final int SHORT_FLOW_EVENTS = 3;

  private final Outbox outbox;
  private final Turns turns;
  private final Fairness fairness = new Fairness();
  private long position;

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
    fairness.fill(new Filling(batch));
  }

  private final class Filling implements Fairness.Filling {
    private final Batch batch;

    Filling(Batch batch) {
      this.batch = batch;
    }

    @Override
    public int limit() {
      return batch.most();
    }

    @Override
    public boolean isEmpty() {
      return batch.isEmpty();
    }

    /** Passes the flows of which nothing is left: a late report may have settled many. */
    @Override
    public void takeReady(Queue queue, int upTo) {
      for (var flow = turns.nextReady(queue);
          flow.isPresent() && batch.roomUpTo(upTo) > 0 && (queue != Queue.ALONE || isEmpty());
          flow = turns.nextReady(queue)) {
        take(batch, flow.get(), upTo);
      }
    }

    @Override
    public void takeForward() {
      Walk.this.takeForward(batch);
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
    for (int reads = 0; !batch.isFull() && (reads < Fairness.READS || batch.isEmpty()); reads++) {
      // Mostly nothing has to be passed over, and no more is needed than there is room for.
      int limit = reads == 0 ? batch.roomUpTo(batch.most()) : Fairness.READ_AHEAD;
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
