package dev.inorder.system.random;

import dev.inorder.event.FlowId;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps comparing what producers say of their readers with what those have applied. It asks the
 * producer first, so a reader can only be further by then.
 */
final class ProgressWatch implements AutoCloseable {
  private static final Duration PACE = Duration.ofMillis(100);

  private final List<Edge> edges;
  private final Set<Peer> restored = ConcurrentHashMap.newKeySet();
  private final List<String> faults = new CopyOnWriteArrayList<>();
  private final AtomicLong comparisons = new AtomicLong();
  private volatile boolean isClosed;

  ProgressWatch(List<Edge> edges) {
    this.edges = edges;
  }

  void start() {
    Thread.ofPlatform().daemon().start(this::run);
  }

  /** A reader that goes back to a backup has lost what it reported, so it is left out for now. */
  void excuse(Peer reader) {
    restored.add(reader);
  }

  /** All readers have caught up. */
  void excuseNobody() {
    restored.clear();
  }

  List<String> faults() {
    return List.copyOf(faults);
  }

  /** How often a producer has claimed progress that could be compared. */
  long comparisons() {
    return comparisons.get();
  }

  /** Returns the fault, if there is one. */
  Optional<String> compare(Edge edge, FlowId flow) {
    boolean wasExcused = restored.contains(edge.reader());
    long claimed = edge.claimed(flow);
    var applied = edge.applied(flow);
    if (claimed == 0 || applied.isEmpty() || wasExcused || restored.contains(edge.reader())) {
      return Optional.empty();
    }
    comparisons.incrementAndGet();
    return applied
        .filter(seq -> seq < claimed)
        .map(seq ->
            "overstated: %s has applied %s up to seq %d, but its producer says %d"
                .formatted(edge, flow, seq, claimed));
  }

  @Override
  public void close() {
    isClosed = true;
  }

  private void run() {
    while (!isClosed) {
      edges.forEach(this::compareLatest);
    }
  }

  /** The latest flow is the one whose progress is changing. */
  private void compareLatest(Edge edge) {
    try {
      edge.producer()
          .database()
          .read("SELECT flow_id FROM outbox.outbox ORDER BY position DESC LIMIT 1")
          .forEach(flow -> compare(edge, new FlowId(flow)).ifPresent(faults::add));
    } catch (SQLException | UncheckedIOException e) {
      // A node or its database is down.
    }
    LockSupport.parkNanos(PACE.toNanos());
  }
}
