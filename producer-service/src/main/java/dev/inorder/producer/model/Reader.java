package dev.inorder.producer.model;

import dev.inorder.flowtypes.BehindFlow;
import java.time.Instant;
import java.util.Optional;

/**
 * A consumer that reads the feed.
 *
 * @param consumer the identity of its database
 * @param url where its consumer listens, as seen from here
 * @param pastTypes every type that it has ever read, and so gets the erasures of
 * @param isNarrowed whether its token has taken away a type that it still requests, or whose
 *     erasures it lacks
 */
public record Reader(
    String name,
    String consumer,
    TypeFilter filter,
    Optional<String> url,
    Start start,
    Progress progress,
    TypeFilter pastTypes,
    boolean isNarrowed) {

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

  /**
   * What the producer has made of a fetch.
   *
   * @param fetched the number of the feed after which the page begins
   * @param isContinued whether that is the number of the reader's cursor
   * @param anchor an event that the feed must still have when this is recorded
   * @param pastTypes every type that the reader has ever read
   */
  public record Contact(
      long fetched, boolean isContinued, FeedPoint anchor, TypeFilter pastTypes, Instant at) {}
}
