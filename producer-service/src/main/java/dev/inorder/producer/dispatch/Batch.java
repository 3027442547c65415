package dev.inorder.producer.dispatch;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.FlowId;
import dev.inorder.producer.OutboxEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** What one claim has taken so far; of one flow at most {@value Dispatch#SHARE} events. */
final class Batch {
  private final String claim = UUID.randomUUID().toString();
  private final List<OutboxEntry> entries = new ArrayList<>();
  private final Map<FlowId, Integer> shares = new HashMap<>();
  private final Set<Long> positions = new HashSet<>();
  private final Turns turns;
  private final Instant until;
  private final int most;
  private long bytes;

  /**
   * An empty one.
   *
   * @param until when the lease of what it takes is over
   */
  Batch(Turns turns, Instant until, int most) {
    this.turns = turns;
    this.until = until;
    this.most = most;
  }

  String claim() {
    return claim;
  }

  List<OutboxEntry> entries() {
    return entries;
  }

  /** How many it may hold. */
  int most() {
    return most;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  /** How many more events fit in a part of the claim. */
  int roomUpTo(int howMany) {
    boolean isOutOfBytes = bytes >= Fairness.byteShare(howMany, most);
    return isOutOfBytes ? 0 : howMany - entries.size();
  }

  boolean isFull() {
    return roomUpTo(most) <= 0;
  }

  boolean holds(OutboxEntry entry) {
    return positions.contains(entry.position());
  }

  boolean mayTake(OutboxEntry entry) {
    var flow = entry.flowId();
    boolean isGoingOn =
        shares.getOrDefault(flow, Dispatch.SHARE) < Dispatch.SHARE && !turns.hasMore(flow);
    return isGoingOn || turns.isFree(flow);
  }

  void take(OutboxEntry entry) {
    var flow = entry.flowId();
    shares.merge(flow, 1, Integer::sum);
    turns.lease(claim, entry.eventId(), flow, until);
    entries.add(entry);
    bytes += entry.body().getBytes(UTF_8).length;
    positions.add(entry.position());
  }
}
