package dev.inorder.producer.feed;

import dev.inorder.kit.service.IdleBackoff;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.service.Signal;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Wakes waiting readers when the feed grows. One loop numbers and polls for all of them, and only
 * while there are any, so a producer without readers pays nothing.
 */
public final class FeedHead implements AutoCloseable {
  /** Longer than a fetch can wait. */
  private static final Duration WANTED_FOR = Duration.ofSeconds(40);

  private static final Duration UNTIL_WOKEN = Duration.ofHours(1);

  private final Signal grown = new Signal();
  private final IdleBackoff polling =
      new IdleBackoff(Duration.ofMillis(20), Duration.ofMillis(500));
  private final Optional<Numbering> numbering;
  private final Optional<Loop> loop;
  private volatile long wantedUntil = System.nanoTime();
  private volatile Optional<Throwable> failure = Optional.empty();
  private volatile boolean isClosed;
  private long head;

  public FeedHead(Optional<Numbering> numbering, Consumer<Throwable> failures) {
    this.numbering = numbering;
    this.loop =
        numbering.map(each ->
            Loop.start(
                "feed",
                () -> poll(each),
                cause -> {
                  if (failure.isEmpty()) {
                    failures.accept(cause);
                  }
                  failure = Optional.of(cause);
                }));
  }

  /** This process has committed events. */
  public void committed() {
    if (isWanted()) {
      loop.ifPresentOrElse(Loop::wake, grown::raise);
    }
  }

  /** Numbers what is committed by now. */
  public void catchUp() {
    numbering.ifPresent(Numbering::catchUp);
  }

  /**
   * Begins a fetch, and returns what {@link #await} needs.
   *
   * @throws StorageUnavailable if numbering fails, which must not look like an idle feed
   */
  long begin() {
    boolean wasWanted = isWanted();
    wantedUntil = System.nanoTime() + WANTED_FOR.toNanos();
    long seen = grown.last();
    if (!wasWanted || failure.isPresent()) {
      catchUp();
      loop.ifPresent(Loop::wake);
    }
    return seen;
  }

  /** Returns whether the feed may have grown since the fetch began. */
  boolean await(long seen, Duration longest) throws InterruptedException {
    if (!isClosed) {
      grown.awaitAfter(seen, longest);
    }
    return grown.last() != seen;
  }

  @Override
  public void close() {
    isClosed = true;
    grown.raise();
    loop.ifPresent(Loop::close);
  }

  private boolean isWanted() {
    return System.nanoTime() - wantedUntil < 0;
  }

  private Duration poll(Numbering numbers) {
    if (!isWanted()) {
      return UNTIL_WOKEN;
    }
    long last = numbers.catchUp();
    failure = Optional.empty();
    if (last != head) {
      head = last;
      polling.reset();
      grown.raise();
    }
    return polling.interval();
  }
}
