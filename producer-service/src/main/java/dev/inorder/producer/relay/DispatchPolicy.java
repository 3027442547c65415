package dev.inorder.producer.relay;

import dev.inorder.event.EventId;
import dev.inorder.event.Word;
import dev.inorder.producer.model.OutboxEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Decides when a flow is claimed next, including its backoff. Both engines ask it and only store
 * the outcome. Whatever the outcome, a quarantined flow is not claimed.
 */
public record DispatchPolicy(Instant now, RandomGenerator random) {
  static final Duration FIRST_BACKOFF = Duration.ofMillis(200);
  static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

  /** Events in Kafka are sent again if the consumer has not responded after this time. */
  public static final Duration IN_FLIGHT_TIMEOUT = Duration.ofMinutes(5);

  /** What happens to a flow next. */
  public sealed interface Outcome {
    /** Replaces what the engine has stored for the flow. */
    RetryCounts retries();
  }

  /** The flow keeps its lease, its wait or its place in the queue. */
  public record Unchanged(RetryCounts retries) implements Outcome {}

  /** All leased events are accepted. The flow is ready if it has more. */
  public record Accepted(RetryCounts retries) implements Outcome {}

  /** The flow waits until these events are accepted. None is after the seq {@code sentThrough}. */
  public record InFlight(RetryCounts retries, Instant until, Set<EventId> events, long sentThrough)
      implements Outcome {}

  /** The flow is ready now or, if it is leased, when the lease ends. */
  public record Ready(RetryCounts retries) implements Outcome {}

  /** The flow failed, and is ready after its backoff. */
  public record BackingOff(RetryCounts retries, Instant until) implements Outcome {}

  /**
   * A relay or a Kafka reader reported. If that ends the flow's lease, the worst result counts.
   *
   * @param isInFlight whether the flow is waiting for the consumer's response to an event
   */
  public Outcome afterReport(
      RetryCounts before, FlowReceipts receipts, Predicate<OutboxEntry> isInFlight) {
    if (receipts.leased().isEmpty()) {
      var retries = receipts.hasProgress() ? RetryCounts.NONE : before;
      return receipts.deferred().stream().anyMatch(isInFlight)
          ? backOff(retries)
          : new Unchanged(retries);
    }
    var retries =
        receipts.hasProgress()
            ? RetryCounts.NONE
            : new RetryCounts(before.attempts() + 1, before.failures(), 0);
    return switch (receipts.worst()) {
      case DELIVERED -> new Accepted(retries);
      case SENT ->
          new InFlight(retries, now.plus(IN_FLIGHT_TIMEOUT), receipts.sent(), receipts.lastSeq());
      case RETURNED -> new Ready(retries);
      case DEFERRED -> backOff(retries);
    };
  }

  /** The flow's lease expired. If it was claimed alone, it is probably what stops the relays. */
  public Outcome afterExpiry(RetryCounts before) {
    var retries =
        new RetryCounts(before.attempts() + 1, before.failures(), before.lostRelays() + 1);
    return before.queue() == RetryCounts.Queue.ALONE ? backOff(retries) : new Ready(retries);
  }

  /** Events of the flow are to be sent again, which ends its backoff and its wait for Kafka. */
  public Outcome afterRelease(RetryCounts before) {
    return new Ready(before);
  }

  /** Doubles with each failure, up to a cap. The jitter keeps flows from returning together. */
  private Outcome backOff(RetryCounts before) {
    double doubled = Math.scalb((double) FIRST_BACKOFF.toMillis(), before.failures());
    long full = (long) Math.min(doubled, (double) MAX_BACKOFF.toMillis());
    return new BackingOff(
        new RetryCounts(before.attempts(), before.failures() + 1, before.lostRelays()),
        now.plusMillis(random.nextLong(full / 2, full + 1)));
  }

  /**
   * What a flow has been through since one of its events was last accepted. {@link DispatchPolicy}
   * counts it, and it decides the flow's queue.
   *
   * @param attempts how many of its leases have ended
   * @param failures how often it was deferred
   * @param lostRelays how many of its leases expired in a row
   */
  public record RetryCounts(int attempts, int failures, int lostRelays) {
    public static final RetryCounts NONE = new RetryCounts(0, 0, 0);

    /** A relay may die of anything once; what it was carrying is suspected from the second time. */
    private static final int SUSPICIOUS = 2;

    /** The consumer may fail once whatever it is sent; a second failure points to the flow. */
    private static final int FAILURES_OF_ITS_OWN = 2;

    /** Flows that would spoil a claim for others are claimed apart from them. */
    public enum Queue implements Word {
      ORDINARY,
      /** The consumer failed on them repeatedly. */
      FAILING,
      /** Their leases expired repeatedly. A claim takes only one of them. */
      ALONE
    }

    public Queue queue() {
      if (lostRelays >= SUSPICIOUS) {
        return Queue.ALONE;
      }
      return failures < FAILURES_OF_ITS_OWN ? Queue.ORDINARY : Queue.FAILING;
    }
  }
}
