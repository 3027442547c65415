package dev.inorder.system.handlers;

import java.io.IOException;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import org.awaitility.Awaitility;

/** A handler that is replaced after each kill. */
public final class Slot implements AutoCloseable {
  /** Outlasts the longest backoff of a flow, which is three minutes. */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private final Random random;
  private final LongFunction<Handler> starter;
  private volatile Handler handler;
  private volatile boolean isClosed;

  /** Starts the first handler. The starter is given a seed. */
  public Slot(Random random, LongFunction<Handler> starter) {
    this.random = random;
    this.starter = starter;
    this.handler = starter.apply(random.nextLong());
  }

  /** Returns a few random milliseconds after the handler has begun new work. */
  public void awaitWork() {
    long before = handler.activity();
    await("a handler gets events", () -> handler.activity() > before);
    LockSupport.parkNanos(random.nextLong(Duration.ofMillis(20).toNanos()));
  }

  public void killAtWork() {
    awaitWork();
    replace();
  }

  /** Kills a worker that has taken events and has not written all of them. */
  public void killInTransaction() throws IOException {
    handler.hold();
    await("a worker gets events", handler::isHolding);
    replace();
  }

  public void requireAlive() {
    var current = handler;
    if (!isClosed) {
      current.requireAlive();
    }
  }

  /** Starts a handler again after {@link #close}. */
  public void start() {
    handler = starter.apply(random.nextLong());
    isClosed = false;
  }

  @Override
  public void close() {
    isClosed = true;
    handler.close();
  }

  private void replace() {
    close();
    start();
  }

  private static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what).atMost(TIMEOUT).pollInterval(Duration.ofMillis(1)).until(condition);
  }
}
