package dev.inorder.consumer.subscription.definition;

import dev.inorder.event.Word;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Consecutive events of a flow that a subscription wanted, or may have wanted, and did not get.
 *
 * @param isHistory whether it was an event that a replay had queued as history
 */
public record Miss(Cause cause, String flow, long firstSeq, long lastSeq, boolean isHistory) {
  public Miss(Cause cause, String flow, long firstSeq, long lastSeq) {
    this(cause, flow, firstSeq, lastSeq, false);
  }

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
    KIND_ABSENT,
    /** The 2xx that acknowledged them may have been the response to another request. */
    STRAY_RESPONSE,
    /** A source's database has vanished with its queue and misses. That counts as one event. */
    SOURCE_LOST;

    /** Whether events are counted whose kinds are unknown, because they are deleted. */
    public boolean isUpperBound() {
      return switch (this) {
        case DELETED_AT_PRODUCER, DELETED_AT_CONSUMER, ERASED -> true;
        case KIND_ABSENT, STRAY_RESPONSE, SOURCE_LOST -> false;
      };
    }
  }

  public static Miss ofEvent(Cause cause, String flow, long seq, boolean isHistory) {
    return new Miss(cause, flow, seq, seq, isHistory);
  }

  /**
   * The flows of a lost source are unknown, so its key takes their place, in a form that no flow ID
   * has.
   */
  public static Miss ofLostSource(String key) {
    return new Miss(Cause.SOURCE_LOST, " " + key, 0, 0);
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

    /** This incident, or one without flows for each lost source in it. */
    public Stream<Incident> bySource() {
      return cause == Cause.SOURCE_LOST
          ? listed.stream()
              .map(miss ->
                  new Incident(
                      Optional.of(miss.flow().strip()), cause, firstAt, lastAt, 1, List.of()))
          : Stream.of(this);
    }
  }
}
