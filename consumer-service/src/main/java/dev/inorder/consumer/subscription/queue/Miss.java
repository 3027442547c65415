package dev.inorder.consumer.subscription.queue;

import dev.inorder.event.Word;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Consecutive events of a flow that a subscription wanted, or may have wanted, and did not get. */
public record Miss(Cause cause, String flow, long firstSeq, long lastSeq) {
  /** Why events were missed. */
  public enum Cause implements Word {
    /** The consumer got a base in their place. */
    DELETED_AT_PRODUCER,
    /** The consumer's retention deleted them before the subscription had their kind. */
    DELETED_AT_CONSUMER,
    /** The producer erased them before the consumer had them. */
    ERASED,
    /**
     * They were applied while a rollback or a restore had taken their kind away, or no worker had
     * it any more.
     */
    KIND_ABSENT;

    /** Whether events are counted whose kinds are unknown, because they are deleted. */
    public boolean isUpperBound() {
      return this != KIND_ABSENT;
    }
  }

  /**
   * A subscription's misses that have one source and one cause.
   *
   * @param listed the first {@link #LISTED} of them, by flow and seq
   */
  public record Incident(
      Optional<String> source,
      Cause cause,
      Instant firstAt,
      Instant lastAt,
      long events,
      List<Miss> listed) {
    public static final int LISTED = 100;
  }
}
