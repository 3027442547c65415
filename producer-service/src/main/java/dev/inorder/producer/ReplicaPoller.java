package dev.inorder.producer;

import dev.inorder.kit.service.IdleBackoff;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.service.Rest;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.watch.FlowWatches;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Polls for what other replicas and applications write to the database. This process's own commits
 * reach {@link CommitNotifier} directly.
 */
final class ReplicaPoller implements AutoCloseable {
  private static final Duration LOOK = Duration.ofMillis(100);

  /** Each flow that somebody watches is read anew, so many of them are less often. */
  private static final Duration FOR_A_FLOW = Duration.ofMillis(5);

  private final IdleBackoff polling = new IdleBackoff(LOOK, Duration.ofSeconds(1));
  private final SqlActivity activity;

  /** Brings up to date what depends on the whole outbox or on the epoch. */
  private final Runnable refresh;

  private final RestoreDetector recovery;
  private final FlowWatches watches;
  private final Loop loop;
  private final Rest counting = new Rest(Duration.ofSeconds(1));
  private long nextChange = System.nanoTime();
  private long polledAt = System.nanoTime();
  private Fingerprint seen = Fingerprint.NONE;
  private Fingerprint counted = Fingerprint.NONE;

  ReplicaPoller(
      SqlActivity activity,
      Runnable refresh,
      RestoreDetector recovery,
      FlowWatches watches,
      Consumer<Throwable> failures) {
    this.activity = activity;
    this.refresh = refresh;
    this.recovery = recovery;
    this.watches = watches;
    this.loop = Loop.start("other processes", this::look, failures);
  }

  @Override
  public void close() {
    loop.close();
  }

  private Duration look() {
    long start = System.nanoTime();
    if (start - polledAt >= polling.interval().toNanos()) {
      polledAt = start;
      poll();
    }
    if (start - nextChange >= 0) {
      watches.allChanged();
      nextChange = start + Math.max(LOOK.toNanos(), watches.flows() * FOR_A_FLOW.toNanos());
    }
    return LOOK;
  }

  private void poll() {
    var found = activity.fingerprint();
    boolean isQuiet = found.equals(seen);
    if (!isQuiet) {
      polling.reset();
      if (!found.epoch.equals(seen.epoch)) {
        recovery.refresh();
      }
      seen = found;
    }
    if (!seen.equals(counted)) {
      counting.workAfter(() -> {
        refresh.run();
        // A count during activity may cross with requests, so another one follows.
        counted = isQuiet ? seen : Fingerprint.NONE;
      });
    }
  }

  record Fingerprint(String backlog, String epoch) {
    static final Fingerprint NONE = new Fingerprint("", "");
  }
}
