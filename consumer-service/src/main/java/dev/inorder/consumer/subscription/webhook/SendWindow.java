package dev.inorder.consumer.subscription.webhook;

import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.QueueStore.Selection;
import dev.inorder.consumer.subscription.queue.QueueStore.Wanted;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.queue.QueuedEvent.Attempt;
import dev.inorder.consumer.subscription.webhook.WebhookClient.Via;
import dev.inorder.event.FlowId;
import dev.inorder.event.SourceId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/**
 * The events that a sender holds, from reading them until their attempts are recorded. A flow has
 * at most one, which keeps it in order. Not thread-safe.
 */
final class SendWindow {
  /** For large events, of which retries get half. The event that exceeds it is still read. */
  private static final int BYTES = 2 << 20;

  /** Lanes take turns, so that neither a source nor the retries can use up a rate limit. */
  private final SequencedMap<Lane, Deque<OutgoingEvent>> lanes = new LinkedHashMap<>();

  private final Map<QueueStore, Set<FlowId>> busy = new HashMap<>();
  private final Map<QueueStore, List<Attempt>> finished = new HashMap<>();
  private int size;
  private int waiting;
  private int retries;
  private long bytes;
  private long retryBytes;

  private record Lane(QueueStore queue, boolean isRetry) {}

  int size() {
    return size;
  }

  int waiting() {
    return waiting;
  }

  /** How many of a source's waiting events have not failed yet. */
  int waiting(QueueStore queue) {
    var lane = lanes.get(new Lane(queue, false));
    return lane == null ? 0 : lane.size();
  }

  int retries() {
    return retries;
  }

  /** What to read, if there is capacity for it. */
  Optional<Wanted> wanted(QueueStore queue, Selection selection, int limit) {
    long budget =
        Math.min(BYTES - bytes, selection == Selection.RETRIES ? BYTES / 2 - retryBytes : BYTES);
    return limit > 0
        ? Optional.of(new Wanted(selection, List.copyOf(busy(queue)), limit, budget))
        : Optional.empty();
  }

  void add(OutgoingEvent outgoing) {
    busy(outgoing.queue()).add(outgoing.event().flow());
    count(outgoing.event(), 1);
    lane(outgoing).addLast(outgoing);
    waiting++;
  }

  /** Takes an event that {@link #poll} returned, to be sent again. */
  void putBack(OutgoingEvent outgoing) {
    lane(outgoing).addFirst(outgoing);
    waiting++;
  }

  /** Takes the next of the waiting events, of which there must be one. */
  OutgoingEvent poll() {
    var lane = Objects.requireNonNull(lanes.pollFirstEntry());
    var next = lane.getValue().removeFirst();
    if (!lane.getValue().isEmpty()) {
      lanes.putLast(lane.getKey(), lane.getValue());
    }
    waiting--;
    return next;
  }

  private Deque<OutgoingEvent> lane(OutgoingEvent outgoing) {
    return lanes.computeIfAbsent(
        new Lane(outgoing.queue(), outgoing.event().attempts() > 0), ignored -> new ArrayDeque<>());
  }

  void finish(QueueStore queue, Attempt attempt) {
    finished.computeIfAbsent(queue, ignored -> new ArrayList<>()).add(attempt);
  }

  List<Attempt> finished(QueueStore queue) {
    return List.copyOf(finished.getOrDefault(queue, List.of()));
  }

  /** Takes the attempts that {@link #finished} returned. */
  void recorded(QueueStore queue, List<Attempt> attempts) {
    finished
        .computeIfAbsent(queue, ignored -> new ArrayList<>())
        .subList(0, attempts.size())
        .clear();
    attempts.forEach(attempt -> remove(queue, attempt.event()));
  }

  void dropWaiting() {
    while (waiting > 0) {
      drop(poll());
    }
  }

  /** Takes an event that {@link #poll} returned, and records no attempt for it. */
  void drop(OutgoingEvent outgoing) {
    remove(outgoing.queue(), outgoing.event());
  }

  /** Forgets the failed attempts that are not recorded yet. */
  void dropFailures() {
    finished.forEach((queue, attempts) -> {
      attempts.stream()
          .filter(Attempt.Failed.class::isInstance)
          .forEach(failed -> remove(queue, failed.event()));
      attempts.removeIf(Attempt.Failed.class::isInstance);
    });
  }

  private void remove(QueueStore queue, QueuedEvent event) {
    busy(queue).remove(event.flow());
    count(event, -1);
  }

  private void count(QueuedEvent event, int sign) {
    size += sign;
    bytes += (long) sign * event.largeBytes();
    if (event.attempts() > 0) {
      retries += sign;
      retryBytes += (long) sign * event.largeBytes();
    }
  }

  private Set<FlowId> busy(QueueStore queue) {
    return busy.computeIfAbsent(queue, ignored -> new HashSet<>());
  }

  /** An event that was read for sending, and where it came from. */
  record OutgoingEvent(QueueStore queue, Optional<SourceId> source, QueuedEvent event, Via via) {
    OutgoingEvent onNewConnection() {
      return new OutgoingEvent(queue, source, event, Via.NEW_CONNECTION);
    }
  }
}
