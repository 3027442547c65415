package dev.inorder.producer.watch;

import dev.inorder.event.FlowId;
import dev.inorder.event.Ledger;
import dev.inorder.kit.service.Signal;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.FlowReport;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Wakes the requests that wait for a flow. The flow is read once per change, however many wait. */
public final class FlowWatches implements AutoCloseable {
  /** Thousands of requests may wake at once, and must not exhaust the database's connections. */
  static final int READS_AT_A_TIME = 100;

  private final Function<FlowId, Optional<FlowReport>> reports;
  private final ConcurrentMap<FlowId, Watched> watched = new ConcurrentHashMap<>();
  private final Semaphore reads = new Semaphore(READS_AT_A_TIME);
  private volatile boolean closed;

  public FlowWatches(Function<FlowId, Optional<FlowReport>> reports) {
    this.reports = reports;
  }

  /** Announces a committed change of these flows. */
  public void changed(Collection<FlowId> changed) {
    for (var flow : changed) {
      var watch = watched.get(flow);
      if (watch != null) {
        watch.changes.raise();
      }
    }
  }

  /** Counts the watched flows. */
  public int flows() {
    return watched.size();
  }

  /** Any flow may have changed. */
  public void allChanged() {
    watched.values().forEach(watch -> watch.changes.raise());
  }

  /** Watches a flow, also one that has no step yet, until the watch is closed. */
  public Watch watch(FlowId flow) {
    return new Watch(
        watched.compute(
            flow,
            (id, present) -> {
              var watch = present == null ? new Watched(id) : present;
              watch.watchers++;
              return watch;
            }));
  }

  /** A step in a ledger, as a view of the flow's report shows it. */
  public record Awaited(Ledger ledger, long seq, UnaryOperator<FlowReport> view) {}

  /**
   * Waits until a flow's event has reached a stage or the time is over, and returns the flow's
   * report.
   */
  public FlowReport await(FlowId flow, Awaited step, Duration longest) throws InterruptedException {
    return await(
        flow,
        watch -> step.view.apply(watch.report()),
        report -> report.has(step.ledger, step.seq) || report.isAcknowledged(step.seq),
        longest);
  }

  /**
   * Rereads a value after each change of a flow until it suffices or the time is over, and returns
   * the last one.
   */
  public <T> T await(FlowId flow, Function<Watch, T> look, Predicate<T> isEnough, Duration longest)
      throws InterruptedException {
    long end = System.nanoTime() + longest.toNanos();
    try (var watch = watch(flow)) {
      while (true) {
        watch.seen = watch.watch.changes.last();
        var found = look.apply(watch);
        var left = Duration.ofNanos(end - System.nanoTime());
        if (isEnough.test(found) || !left.isPositive() || closed) {
          return found;
        }
        watch.awaitChange(left);
      }
    }
  }

  public boolean isClosed() {
    return closed;
  }

  /** Ends all waits. */
  @Override
  public void close() {
    closed = true;
    allChanged();
  }

  private FlowReport find(FlowId flow) {
    reads.acquireUninterruptibly();
    try {
      return reports.apply(flow).orElseGet(() -> FlowReport.of(Flow.unknown(flow)));
    } finally {
      reads.release();
    }
  }

  /** One request's watch on a flow. */
  public final class Watch implements AutoCloseable {
    private final Watched watch;
    private long seen;

    private Watch(Watched watch) {
      this.watch = watch;
    }

    public FlowReport report() {
      seen = watch.changes.last();
      return watch.read(seen);
    }

    /** Waits until something changes after the last report, at most so long. */
    public void awaitChange(Duration longest) throws InterruptedException {
      if (!closed) {
        watch.changes.awaitAfter(seen, longest);
      }
    }

    @Override
    public void close() {
      watched.computeIfPresent(
          watch.flow, (ignored, present) -> --present.watchers == 0 ? null : present);
    }
  }

  /** A watched flow, as it was last read. */
  private final class Watched {
    private final FlowId flow;
    private final Object lock = new Object();
    private final Signal changes = new Signal();

    private int watchers;
    private long readAt = -1;
    private FlowReport report;

    Watched(FlowId flow) {
      this.flow = flow;
      this.report = FlowReport.of(Flow.unknown(flow));
    }

    FlowReport read(long change) {
      synchronized (lock) {
        if (readAt < change) {
          report = find(flow);
          readAt = change;
        }
        return report;
      }
    }
  }
}
