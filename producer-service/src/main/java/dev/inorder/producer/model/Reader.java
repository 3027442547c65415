package dev.inorder.producer.model;

import java.time.Instant;
import java.util.Optional;

/**
 * A consumer that reads the feed.
 *
 * @param consumer the identity of its database
 * @param url where its consumer listens, as seen from here
 */
public record Reader(
    String name,
    String consumer,
    TypeFilter filter,
    Optional<String> url,
    Start start,
    Progress progress,
    Optional<Comparison> comparison) {

  /**
   * The reader reads the events after a number. Its row was created at that time, in whole
   * milliseconds.
   */
  public record Start(long number, Instant at) {}

  /**
   * What it last reported.
   *
   * @param fetched the number of its cursor
   * @param proven it has applied the events up to this number, except for its {@link BehindFlow}s
   */
  public record Progress(long fetched, long proven, long stalledFlows, Instant seenAt) {}

  /** Whether it has events that the producer lost in the restore that was detected at that time. */
  public record Comparison(Instant restoredAt, boolean isAhead) {}

  /** Empty unless the producer is restored, and the reader has fetched since. */
  public Optional<Boolean> isAhead(Epoch epoch) {
    return epoch
        .restored()
        .flatMap(restored ->
            comparison
                .filter(each -> each.restoredAt.equals(restored.since()))
                .map(Comparison::isAhead));
  }

  /**
   * A fetch after a number of the feed.
   *
   * @param isContinued whether that is the number of the reader's cursor, so it is not sent back
   */
  public record Contact(
      String name,
      TypeFilter filter,
      Optional<String> url,
      long fetched,
      boolean isContinued,
      Point anchor,
      ReaderReport report,
      Instant at) {}
}
