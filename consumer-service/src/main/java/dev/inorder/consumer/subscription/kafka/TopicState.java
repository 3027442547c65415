package dev.inorder.consumer.subscription.kafka;

import dev.inorder.kit.service.Mutex;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What one producer has learned about a topic. */
final class TopicState {
  private final Mutex lock = new Mutex();
  private final AtomicInteger largestConfirmed = new AtomicInteger();
  private volatile @Nullable RuntimeException failure;
  private volatile boolean isRetrying;

  /**
   * Runs a lookup of the topic, which takes seconds if it fails. While one thread retries it, the
   * others get the last failure at once, so that a missing topic does not hold up the other topics.
   */
  <T> T require(Supplier<T> lookup) {
    try (var held = lock.hold()) {
      var last = failure;
      if (last == null) {
        return run(lookup);
      }
      if (isRetrying) {
        throw last;
      }
      isRetrying = true;
    }
    try {
      return run(lookup);
    } finally {
      isRetrying = false;
    }
  }

  private <T> T run(Supplier<T> lookup) {
    try {
      var result = lookup.get();
      failure = null;
      return result;
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  void confirmed(int size) {
    largestConfirmed.accumulateAndGet(size, Math::max);
  }

  /** Whether the topic has taken a payload of at least so many characters. */
  boolean hasTaken(int size) {
    return size <= largestConfirmed.get();
  }
}
