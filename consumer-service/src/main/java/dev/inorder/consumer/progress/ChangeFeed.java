package dev.inorder.consumer.progress;

import dev.inorder.consumer.model.ChangePage;
import dev.inorder.kit.service.Signal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Reads what changed, and waits for it where nothing did. */
public final class ChangeFeed implements AutoCloseable {
  private static final Duration RECHECK = Duration.ofSeconds(1);

  private final Changes changes;
  private final Signal changed = new Signal();
  private volatile boolean closed;

  public ChangeFeed(Changes changes) {
    this.changes = changes;
  }

  /** Tells those who wait that there may be something new. */
  public void changed() {
    changed.raise();
  }

  /**
   * The page behind a position; where it says nothing, only after up to {@code patience}. The wait
   * also ends within a second once {@code mayWait} is false.
   */
  public ChangePage read(String after, int limit, Duration patience, BooleanSupplier mayWait)
      throws InterruptedException {
    long end = System.nanoTime() + patience.toNanos();
    while (true) {
      long seen = changed.last();
      var page = changes.read(after, limit);
      if (!page.isNothing() || closed || !left(end).isPositive() || !mayWait.getAsBoolean()) {
        return page;
      }
      while (changed.last() == seen && left(end).isPositive() && mayWait.getAsBoolean()) {
        changed.awaitAfter(seen, Collections.min(List.of(left(end), RECHECK)));
      }
    }
  }

  /** Counts the reads that wait for a change. */
  public int waiting() {
    return changed.waiting();
  }

  private static Duration left(long end) {
    return Duration.ofNanos(end - System.nanoTime());
  }

  /** Lets those who wait go with what there is. */
  @Override
  public void close() {
    closed = true;
    changed.raise();
  }

  /** What changed in the flows here, as one store remembers it. */
  public interface Changes {

    /**
     * Reads on behind a position, in one consistent look.
     *
     * @param after the position behind an earlier page; empty for the first of all
     * @param limit how many effects and how many stalls are read at most
     */
    ChangePage read(String after, int limit);
  }
}
