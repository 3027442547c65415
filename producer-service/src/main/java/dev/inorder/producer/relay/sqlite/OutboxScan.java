package dev.inorder.producer.relay.sqlite;

import dev.inorder.event.FlowId;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.ClaimOrder;
import dev.inorder.producer.relay.ClaimOrder.Batch;
import dev.inorder.producer.relay.Dispatch;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts.Queue;
import dev.inorder.producer.relay.Outbox;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Fills claims. It goes through the outbox once, in the order of the commits. A flow whose turn
 * cannot come when it is met (leased, waiting, or with more than its share) is passed over and
 * looked at by itself later, so that nothing is read twice to be skipped twice.
 */
final class OutboxScan {
  /** Flows up to this length, like the built-in one, cannot hold others up. */
  private static final int SHORT_FLOW_EVENTS = 3;

  private final Outbox outbox;
  private final FlowTurns turns;
  private final ClaimOrder fairness = new ClaimOrder();
  private long position;

  OutboxScan(Outbox outbox, FlowTurns turns) {
    this.outbox = outbox;
    this.turns = turns;
  }

  /** Leases as many events as there is capacity for. */
  List<OutboxEntry> fill(String claim, Instant until, int limit) {
    var batch = new LocalBatch(claim, until, limit);
    fairness.fill(batch);
    return batch.entries();
  }

  private final class LocalBatch extends Batch {
    LocalBatch(String claim, Instant until, int limit) {
      super(turns.leases, claim, until, limit);
    }

    List<OutboxEntry> entries() {
      return entries;
    }

    /** Passes the flows of which nothing is left: a late report may have settled many. */
    @Override
    protected void takeReady(Queue queue, int upTo) {
      for (var flow = turns.nextReady(queue);
          flow.isPresent() && capacity(upTo) > 0 && (queue != Queue.ALONE || isEmpty());
          flow = turns.nextReady(queue)) {
        take(flow.get(), upTo);
      }
    }

    private void take(FlowId flow, int upTo) {
      int share = Math.min(Dispatch.SHARE, capacity(upTo));
      var unsent = outbox.toSend(flow, share);
      if (unsent.isEmpty()) {
        turns.forget(flow);
        return;
      }
      // Read before the flow leaves its queue, so that a failed read does not lose it.
      add(withBody(unsent.getFirst()));
      turns.free(flow);
      int taken = 1;
      while (taken < unsent.size() && capacity(upTo) > 0) {
        add(withBody(unsent.get(taken++)));
      }
      if (taken == share || taken < unsent.size()) {
        turns.passOver(flow);
      }
    }

    @Override
    protected void takeForward() {
      for (int reads = 0; !isFull() && (reads < ClaimOrder.READS || isEmpty()); reads++) {
        // Mostly nothing has to be passed over, and no more is needed than there is room for.
        int size = reads == 0 ? capacity(limit) : ClaimOrder.READ_AHEAD;
        var ahead = outbox.toSend(position, size);
        var passed = offerAll(ahead);
        if (ahead.size() < size || isFull()) {
          return;
        }
        // A long flow's backlog is skipped inside the database, and only once.
        position = outbox.skip(position, passed);
      }
    }

    /** Returns the flows that were passed over. */
    private Set<FlowId> offerAll(List<OutboxEntry> ahead) {
      Set<FlowId> passed = new HashSet<>();
      for (var entry : ahead) {
        if (isFull()) {
          break;
        }
        if (!offer(entry)) {
          passed.add(entry.flowId());
        }
        position = entry.position();
      }
      return passed;
    }

    /** Takes an event or passes over its flow; returns whether the batch has the event. */
    private boolean offer(OutboxEntry entry) {
      var flow = entry.flowId();
      int share = share(flow);
      if (share > 0 && turns.leases.holds(flow, entry.seq())) {
        return true;
      }
      boolean mayTake =
          share == 0 ? turns.isFree(flow) : share < Dispatch.SHARE && !turns.hasMore(flow);
      if (!mayTake) {
        turns.passOver(flow);
        return false;
      }
      add(withBody(entry));
      if (isFull() && entry.seq() > SHORT_FLOW_EVENTS) {
        // It might fill every claim going forward, so it takes turns with the others from now on.
        turns.passOver(flow);
      }
      return true;
    }

    private boolean isFull() {
      return capacity(limit) <= 0;
    }
  }

  private OutboxEntry withBody(OutboxEntry entry) {
    return entry.hasBody() ? entry : outbox.find(entry.eventId()).orElseThrow();
  }
}
