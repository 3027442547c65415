package dev.inorder.bench;

import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Session;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** Latency from committed to applied on SQLite, under a {@link FixedRate} load. */
final class Paced implements AutoCloseable {
  private static final long LONGEST_NANOS = 60_000_000_000L;

  /** The moments at which steps are applied are known as exactly as that. */
  private static final long LOOK_AGAIN_NANOS = 500_000;

  private static final String BEHIND = "SELECT event_id, position FROM effect WHERE position > ?";

  private final FixedRate load;
  private final Map<String, Long> applied = new ConcurrentHashMap<>();
  private final ExecutorService watch = Executors.newSingleThreadExecutor();

  /** Connects, and follows from now on what is applied. */
  Paced(Stand stand, FlowIds ids) {
    load = new FixedRate(stand.url(Service.PRODUCER), ids);
    long position = stand.applied();
    var effects = stand.consumerFile();
    watch.execute(() -> follow(effects, position));
  }

  /** Asks for so many steps a second, for so long. */
  Figures run(int perSecond, int seconds) {
    var nanos = new Histogram(LONGEST_NANOS, 3);
    for (var one : load.run(perSecond, seconds)) {
      nanos.recordValue(Math.max(0, awaitApplied(one.step()) - one.done()));
    }
    return Figures.percentiles("committed_to_applied", nanos);
  }

  @Override
  public void close() {
    watch.shutdownNow();
    watch.close();
    load.close();
  }

  private long awaitApplied(Step step) {
    long end = System.nanoTime() + LONGEST_NANOS;
    while (System.nanoTime() < end) {
      var at = applied.get(step.eventId());
      if (at != null) {
        return at;
      }
      LockSupport.parkNanos(1_000_000);
    }
    throw new IllegalStateException(step.eventId() + " was not applied within a minute");
  }

  /** Notes when each step is seen to be applied. */
  private void follow(Session effects, long from) {
    try (effects) {
      long position = from;
      while (!Thread.currentThread().isInterrupted()) {
        var events = effects.numbers(BEHIND, position).keySet();
        long now = System.nanoTime();
        events.forEach(event -> applied.put(event, now));
        position += events.size();
        LockSupport.parkNanos(LOOK_AGAIN_NANOS);
      }
    }
  }
}
