package dev.inorder.system.random;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Keeps delivering events of any age again, whether they are stored, deleted or erased. It takes
 * only applied ones, so that it cannot make up for a loss.
 */
final class Replays implements AutoCloseable {
  private static final Duration PACE = Duration.ofMillis(700);
  private static final int EVENTS = 5;

  private final Supplier<List<Inbox>> inboxes;
  private final Random random;
  private final AtomicLong duplicates = new AtomicLong();
  private volatile boolean isClosed;

  Replays(Supplier<List<Inbox>> inboxes, long seed) {
    this.inboxes = inboxes;
    this.random = new Random(seed);
  }

  void start() {
    Thread.ofPlatform().daemon().start(this::run);
  }

  long duplicates() {
    return duplicates.get();
  }

  @Override
  public void close() {
    isClosed = true;
  }

  private void run() {
    while (!isClosed) {
      int scale = 1;
      try {
        var all = inboxes.get();
        var inbox = all.get(random.nextInt(all.size()));
        var events = new ArrayList<>(inbox.committed().call());
        // A long history is read less often, and gives more events each time.
        scale += events.size() / 2_000;
        Collections.shuffle(events, random);
        var results = inbox.replay(events.stream().limit((long) EVENTS * scale).toList());
        duplicates.addAndGet(Collections.frequency(results, "duplicate"));
      } catch (Exception e) {
        // A service or its database is down.
      }
      LockSupport.parkNanos(PACE.toNanos() * scale);
    }
  }
}
