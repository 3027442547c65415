package dev.inorder.consumer.subscription.sender;

import dev.inorder.consumer.subscription.queue.Attempt;
import dev.inorder.consumer.subscription.queue.QueueStore;
import dev.inorder.consumer.subscription.queue.QueueStore.Selection;
import dev.inorder.consumer.subscription.queue.QueueStore.Wanted;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.event.FlowId;
import java.util.ArrayDeque;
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
 * The runs that a sender holds, from reading them until their attempts are recorded. A flow has at
 * most one, which keeps it in order. Not thread-safe.
 */
final class SendWindow {
  /** For large events, of which retries get half. The event that exceeds it is still read. */
  private static final int BYTES = 2 << 20;

  /** Lanes take turns, so that neither a source nor the retries can use up a rate limit. */
  private final SequencedMap<Lane, Deque<Run>> lanes = new LinkedHashMap<>();

  private final Map<QueueStore, Set<FlowId>> busy = new HashMap<>();
  private final Map<QueueStore, Deque<Finished>> finished = new HashMap<>();

  /** How many of each source's events are not the first of their run. */
  private final Map<QueueStore, Integer> followers = new HashMap<>();

  private int size;
  private int waiting;
  private int retries;
  private long bytes;
  private long retryBytes;

  private record Lane(QueueStore queue, boolean isRetry) {}

  private record Finished(Run run, List<Attempt> attempts) {
    boolean hasFailed() {
      return attempts.getLast() instanceof Attempt.Failed;
    }
  }

  int size() {
    return size;
  }

  int waiting() {
    return waiting;
  }

  /** How many events are read ahead: all but the first of each run that has started. */
  int ahead() {
    return waiting + followers.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How many of a source's events are read ahead and have not failed yet. */
  int ahead(QueueStore queue) {
    var lane = lanes.get(new Lane(queue, false));
    return (lane == null ? 0 : lane.size()) + followers.getOrDefault(queue, 0);
  }

  int retries() {
    return retries;
  }

  /** What to read, if there is capacity for it. */
  Optional<Wanted> wanted(QueueStore queue, Selection selection, int limit, int runLength) {
    long budget =
        Math.min(BYTES - bytes, selection == Selection.RETRIES ? BYTES / 2 - retryBytes : BYTES);
    return limit > 0
        ? Optional.of(new Wanted(selection, List.copyOf(busy(queue)), limit, runLength, budget))
        : Optional.empty();
  }

  void add(Run run) {
    busy(run.queue()).add(run.first().flow());
    count(run, 1);
    lane(run).addLast(run);
    waiting++;
  }

  /** Takes a run that {@link #poll} returned, to be sent again. */
  void putBack(Run run) {
    lane(run).addFirst(run);
    waiting++;
  }

  /** Takes the next of the waiting runs, of which there must be one. */
  Run poll() {
    var lane = Objects.requireNonNull(lanes.pollFirstEntry());
    var next = lane.getValue().removeFirst();
    if (!lane.getValue().isEmpty()) {
      lanes.putLast(lane.getKey(), lane.getValue());
    }
    waiting--;
    return next;
  }

  private Deque<Run> lane(Run run) {
    return lanes.computeIfAbsent(
        new Lane(run.queue(), run.isRetry()), ignored -> new ArrayDeque<>());
  }

  void finish(Run run, List<Attempt> attempts) {
    finishedIn(run.queue()).add(new Finished(run, attempts));
  }

  List<Attempt> finished(QueueStore queue) {
    return finishedIn(queue).stream().flatMap(each -> each.attempts.stream()).toList();
  }

  /** Takes the attempts that {@link #finished} returned. */
  void recorded(QueueStore queue, List<Attempt> attempts) {
    for (int left = attempts.size(); left > 0; ) {
      var first = finishedIn(queue).removeFirst();
      left -= first.attempts.size();
      drop(first.run);
    }
  }

  void dropWaiting() {
    while (waiting > 0) {
      drop(poll());
    }
  }

  /** Takes a run that {@link #poll} returned, and records no attempt for it. */
  void drop(Run run) {
    busy(run.queue()).remove(run.first().flow());
    count(run, -1);
  }

  /** Forgets the runs with a failed attempt that are not recorded yet. */
  void dropFailures() {
    for (var runs : finished.values()) {
      runs.stream().filter(Finished::hasFailed).forEach(failed -> drop(failed.run));
      runs.removeIf(Finished::hasFailed);
    }
  }

  private void count(Run run, int sign) {
    long large = sign * run.events().stream().mapToLong(QueuedEvent::largeBytes).sum();
    size += sign;
    bytes += large;
    followers.merge(run.queue(), sign * (run.events().size() - 1), Integer::sum);
    if (run.isRetry()) {
      retries += sign;
      retryBytes += large;
    }
  }

  private Deque<Finished> finishedIn(QueueStore queue) {
    return finished.computeIfAbsent(queue, ignored -> new ArrayDeque<>());
  }

  private Set<FlowId> busy(QueueStore queue) {
    return busy.computeIfAbsent(queue, ignored -> new HashSet<>());
  }
}
