package dev.inorder.kit.service;

import java.time.Duration;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A reentrant lock for try-with-resources. It replaces {@code synchronized} around code that can
 * block, which includes logging. On Java 21 a virtual thread keeps its carrier thread while it
 * holds or awaits a monitor, so two such threads stop all requests on two cores.
 */
public final class Mutex {
  private final ReentrantLock lock = new ReentrantLock();
  private final Held held = lock::unlock;

  /** The held lock, which closing releases. */
  public interface Held extends AutoCloseable {
    @Override
    void close();
  }

  public Held hold() {
    lock.lock();
    return held;
  }

  /** Releases the held lock for at most this long. */
  @SuppressWarnings("WaitNotInLoop")
  public void releaseFor(Duration duration) throws InterruptedException {
    lock.newCondition().awaitNanos(duration.toNanos());
  }
}
