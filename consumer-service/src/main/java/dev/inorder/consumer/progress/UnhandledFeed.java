package dev.inorder.consumer.progress;

import dev.inorder.consumer.model.UnhandledEvent;
import dev.inorder.event.Digest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Adds the unhandled flows to the progress feed. SQL workers change them without the consumer, so
 * they have no log. The feed sends the whole list instead, and ends its position with the list's
 * digest, from which any replica can tell whether the producer's list is current.
 */
public final class UnhandledFeed {
  public static final int LIMIT = 500;

  private static final Pattern DIGEST = Pattern.compile("\\.u[0-9a-f]{16}$");
  private static final Duration SHORTEST_REUSE = Duration.ofMillis(500);

  /** A list is reused for this many times as long as reading it took. */
  private static final int REUSE_FACTOR = 10;

  /**
   * It is reused for at least this long per flow, so that a full list does not keep a node busy.
   */
  private static final Duration REUSE_PER_FLOW = Duration.ofMillis(10);

  private final Supplier<List<UnhandledEvent>> reading;
  private volatile Cached cached = new Cached(Optional.empty(), System.nanoTime());

  public UnhandledFeed(Supplier<List<UnhandledEvent>> reading) {
    this.reading = reading;
  }

  /** A list, and what it adds to a position; nothing if it is empty. */
  public record Listed(List<UnhandledEvent> flows, String digest) {
    static Listed of(List<UnhandledEvent> flows) {
      var digest = Digest.of(flows.toString()).value();
      return new Listed(
          flows, flows.isEmpty() ? "" : ".u" + digest.substring(digest.length() - 16));
    }
  }

  /** Empty if the list could not be read. */
  private record Cached(Optional<Listed> listed, long until) {}

  /** A position without its digest. */
  public static String steps(String position) {
    return DIGEST.matcher(position).replaceFirst("");
  }

  /** The rest of it. */
  public static String digest(String position) {
    return position.substring(steps(position).length());
  }

  /** The list that a reader at this position lacks; empty if the one that it has is current. */
  public Optional<Listed> changedSince(String position, int limit) {
    return current()
        .map(all -> all.flows.size() > limit ? Listed.of(all.flows.subList(0, limit)) : all)
        .filter(listed -> !listed.digest.equals(digest(position)));
  }

  /** The whole list; empty if it cannot be read. */
  public List<UnhandledEvent> flows() {
    return current().map(Listed::flows).orElse(List.of());
  }

  private Optional<Listed> current() {
    long start = System.nanoTime();
    if (start - cached.until >= 0) {
      try {
        var listed = Listed.of(reading.get());
        cached = new Cached(Optional.of(listed), reuseUntil(start, listed.flows.size()));
      } catch (RuntimeException e) {
        // The subscriptions' runners read the same rows and log the failure. Progress goes on.
        cached = new Cached(Optional.empty(), reuseUntil(start, 0));
      }
    }
    return cached.listed;
  }

  private static long reuseUntil(long start, int flows) {
    long now = System.nanoTime();
    long shortest = Math.max(SHORTEST_REUSE.toNanos(), flows * REUSE_PER_FLOW.toNanos());
    return now + Math.max(shortest, (now - start) * REUSE_FACTOR);
  }
}
