package dev.inorder.consumer.registry;

import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.service.Loop;
import dev.inorder.storage.SqlFailure;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Keeps the failures of an additional source away from the other sources, and remembers them for
 * the operator. After a failure the source is left alone for several times as long as the failure
 * took, so that one that hangs takes only a part of each loop's time.
 */
final class SourceFaults {
  private static final int BACKOFF_FACTOR = 5;
  private static final long SHORTEST_BACKOFF = Duration.ofSeconds(1).toNanos();
  private static final long LONGEST_BACKOFF = Duration.ofSeconds(30).toNanos();

  /**
   * A success ends no fault, because only some operations may fail. Time without a failure does.
   */
  private static final long REPORTED_AFTER_BACKOFF = Duration.ofSeconds(5).toNanos();

  private final Map<String, Fault> faults = new ConcurrentHashMap<>();
  private final BiConsumer<String, String> news;

  private record Fault(String cause, long retryAt) {
    boolean isOlderThan(long nanos) {
      return System.nanoTime() - retryAt >= nanos;
    }
  }

  /** Tells {@code news} of each source that becomes unusable, and of the cause. */
  SourceFaults(BiConsumer<String, String> news) {
    this.news = news;
  }

  /** The result of the work, or nothing if it fails or the source is in backoff. */
  <T> Optional<T> attempt(String source, Supplier<T> work) {
    var fault = faults.get(source);
    if (fault != null && !fault.isOlderThan(0)) {
      return Optional.empty();
    }
    long start = System.nanoTime();
    try {
      return Optional.of(work.get());
    } catch (RuntimeException e) {
      Loop.endStepIfClosed();
      long took = System.nanoTime() - start;
      fail(source, cause(e), Math.clamp(BACKOFF_FACTOR * took, SHORTEST_BACKOFF, LONGEST_BACKOFF));
      return Optional.empty();
    }
  }

  /** Reports a failure of a request or a probe, which is no reason to delay the background work. */
  void report(String source, String cause) {
    var backoff = faults.get(source);
    if (backoff == null || backoff.isOlderThan(0)) {
      fail(source, cause, 0);
    }
  }

  private void fail(String source, String cause, long backoff) {
    var earlier = faults.put(source, new Fault(cause, System.nanoTime() + backoff));
    if (earlier == null || earlier.isOlderThan(REPORTED_AFTER_BACKOFF)) {
      news.accept(source, cause);
    }
  }

  /** The sources that have failed lately, each with the cause. */
  Map<String, String> current() {
    Map<String, String> causes = new TreeMap<>();
    faults.forEach((source, fault) -> {
      if (!fault.isOlderThan(REPORTED_AFTER_BACKOFF)) {
        causes.put(source, fault.cause);
      }
    });
    return causes;
  }

  private static String cause(RuntimeException failure) {
    var cause = failure.getCause();
    return SqlFailure.reason(
        failure instanceof StorageUnavailable && cause instanceof SqlFailure ? cause : failure);
  }
}
