package dev.inorder.producer.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.Retries.Queue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One claim while {@link Fairness} fills it. Each engine adds how it finds the events. */
public abstract class Batch {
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
        claim, until, new Leases.Leased(entry.eventId(), flow, entry.seq(), DeliveryOutcome.SENT));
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
