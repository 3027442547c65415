package dev.inorder.consumer.upstream;

import dev.inorder.flowtypes.FeedLimits;
import java.time.Duration;

/**
 * Adapts the sizes of requests and pages to the link, and to the body limit of a proxy. Times are
 * from {@link System#nanoTime}.
 */
final class FetchSizes {
  /** How long a transfer should take, so that it ends within the lease and a proxy's timeout. */
  private static final Duration TARGET = Duration.ofSeconds(3);

  private static final Duration SHORTEST_SILENCE = Duration.ofSeconds(10);
  private static final Duration LONGEST_SILENCE = Duration.ofSeconds(60);

  /** After this time a larger request is tried again, since the proxy may have been corrected. */
  private static final Duration REFUSAL_REMEMBERED = Duration.ofMinutes(1);

  /** A transfer of this size that is slow would be no faster if it were smaller. */
  private static final int SMALL_BYTES = 8 * 1024;

  private static final int GROWTH = 4;

  private int events = FeedLimits.PAGE_EVENTS;
  private int reportBytes = FeedLimits.REQUEST_BYTES;
  private int bodyLimit = FeedLimits.REQUEST_BYTES;
  private long refusedAt;
  private Duration silence = SHORTEST_SILENCE;

  /**
   * A fetch that was served.
   *
   * @param took without the time that it may have waited for events
   */
  record Transfer(int sentBytes, int receivedBytes, int events, Duration took) {}

  /** How many events to request. */
  int events() {
    return events;
  }

  /** How long nothing may arrive, beyond the long poll. */
  Duration silence() {
    return silence;
  }

  /** The bytes that a request may have in addition to those that it cannot do without. */
  int capacity(int bareBytes, long now) {
    if (now - refusedAt > REFUSAL_REMEMBERED.toNanos()) {
      bodyLimit = FeedLimits.REQUEST_BYTES;
    }
    return Math.min(reportBytes, bodyLimit - bareBytes);
  }

  void served(Transfer transfer) {
    double factor =
        Math.min(GROWTH, (double) TARGET.toMillis() / Math.max(1, transfer.took.toMillis()));
    if (factor >= 1) {
      silence = SHORTEST_SILENCE;
      reportBytes = (int) Math.min(FeedLimits.REQUEST_BYTES, reportBytes * factor);
    } else {
      shrinkReport(transfer.sentBytes, factor);
    }
    double next =
        transfer.receivedBytes <= SMALL_BYTES
            ? events * Math.max(2, factor)
            : factor >= 1 ? Math.ceil(events * factor) : transfer.events * factor;
    events = Math.clamp((long) next, 1, FeedLimits.PAGE_EVENTS);
  }

  /** A request was refused for its size. */
  void tooLarge(int sentBytes, long now) {
    bodyLimit = Math.min(bodyLimit, sentBytes) * 2 / 3;
    refusedAt = now;
  }

  /** A fetch timed out or was cut off, which either size may have caused. */
  void failed(int sentBytes, Duration took) {
    // A proxy that buffers responses sends nothing until it has the whole event.
    if (events == 1 && took.compareTo(silence) >= 0) {
      silence = Duration.ofSeconds(Math.min(2 * silence.toSeconds(), LONGEST_SILENCE.toSeconds()));
    }
    events = 1;
    shrinkReport(sentBytes, 1.0 / GROWTH);
  }

  private void shrinkReport(int sentBytes, double factor) {
    if (sentBytes > SMALL_BYTES) {
      reportBytes = (int) Math.max(SMALL_BYTES, Math.min(reportBytes, sentBytes) * factor);
    }
  }
}
