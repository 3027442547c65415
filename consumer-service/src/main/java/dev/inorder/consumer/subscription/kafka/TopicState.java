package dev.inorder.consumer.subscription.kafka;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.kafka.common.PartitionInfo;
import org.jspecify.annotations.Nullable;

/** What one producer has learned about a topic. */
final class TopicState {
  private final Object lock = new Object();
  private final AtomicInteger largestConfirmed = new AtomicInteger();
  private volatile @Nullable RuntimeException failure;
  private volatile boolean isRetrying;
  private volatile List<PartitionInfo> partitions = List.of();

  /**
   * Runs a lookup of the topic, which takes seconds if it fails. While one thread retries it, the
   * others get the last failure at once, so that a missing topic does not hold up the other topics.
   */
  void refresh(Supplier<List<PartitionInfo>> lookup) {
    synchronized (lock) {
      var last = failure;
      if (last == null) {
        run(lookup);
        return;
      }
      if (isRetrying) {
        throw last;
      }
      isRetrying = true;
    }
    try {
      run(lookup);
    } finally {
      isRetrying = false;
    }
  }

  private void run(Supplier<List<PartitionInfo>> lookup) {
    try {
      partitions = lookup.get();
      failure = null;
    } catch (RuntimeException e) {
      failure = e;
      throw e;
    }
  }

  List<PartitionInfo> partitions() {
    return partitions;
  }

  void confirmed(int size) {
    largestConfirmed.accumulateAndGet(size, Math::max);
  }

  /** Whether the topic has taken a payload of at least so many characters. */
  boolean hasTaken(int size) {
    return size <= largestConfirmed.get();
  }
}
