package dev.inorder.producer.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.DispatchPolicy.RetryCounts.Queue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides the order in which a claim is filled, so that no flow starves. Both engines use it. It is
 * not thread-safe.
 */
public final class ClaimOrder {
  /** How many new events are read at a time, once some had to be passed over. */
  public static final int READ_AHEAD = 1_000;

  /** The most reads for a claim that has found something, since other claims wait for it. */
  public static final int READS = 10;

  private long claims;
  private boolean wasApart;

  public void fill(Batch claim) {
    wasApart = !wasApart && takeApart(claim);
    if (wasApart) {
      return;
    }
    // The halves alternate if a claim is for a single event.
    boolean isOdd = claims++ % 2 == 1;
    claim.takeReady(Queue.ORDINARY, (claim.limit + (isOdd ? 1 : 0)) / 2);
    claim.takeForward();
    claim.takeReady(Queue.ORDINARY, claim.limit);
    if (claim.isEmpty()) {
      takeApart(claim);
    }
  }

  private boolean takeApart(Batch claim) {
    var order = List.of(Queue.FAILING, Queue.ALONE);
    for (var queue : claims % 2 == 0 ? order : order.reversed()) {
      if (claim.isEmpty()) {
        claim.takeReady(queue, claim.limit);
      }
    }
    return !claim.isEmpty();
  }

  /** One claim while {@link ClaimOrder} fills it. Each engine adds how it finds the events. */
  public abstract static class Batch {
    protected final int limit;
    protected final List<OutboxEntry> entries = new ArrayList<>();
    private final Map<FlowId, Integer> shares = new HashMap<>();
    private final Leases leases;
    private final String claim;
    private final Instant until;
    private long bytes;

    /** An empty claim, whose events will be leased until that time. */
    protected Batch(Leases leases, String claim, Instant until, int limit) {
      this.leases = leases;
      this.claim = claim;
      this.until = until;
      this.limit = limit;
    }

    /** Takes ready flows until the claim has so many events; of the queue ALONE, one flow. */
    protected abstract void takeReady(Queue queue, int upTo);

    /** Takes new events in commit order until the claim is full. */
    protected abstract void takeForward();

    protected final void add(OutboxEntry entry) {
      var flow = entry.flowId();
      leases.add(
          claim,
          until,
          new Leases.Leased(entry.eventId(), flow, entry.seq(), DeliveryOutcome.SENT));
      shares.merge(flow, 1, Integer::sum);
      entries.add(entry);
      bytes += entry.body().getBytes(UTF_8).length;
    }

    protected final boolean isEmpty() {
      return entries.isEmpty();
    }

    /** How many events of a flow the claim has. */
    protected final int share(FlowId flow) {
      return shares.getOrDefault(flow, 0);
    }

    /** How many more events fit in a part of the claim. */
    protected final int capacity(int upTo) {
      return bytesLeft(upTo) > 0 ? upTo - entries.size() : 0;
    }

    /** A part of a claim's events gets the same part of its bytes. */
    protected final long bytesLeft(int upTo) {
      return Math.ceilDiv((long) Limits.CLAIM_BYTES * upTo, limit) - bytes;
    }
  }
}
