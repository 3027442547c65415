package dev.inorder.producer.model;

import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowShape;
import dev.inorder.types.Timeout;
import java.time.Instant;
import java.util.Optional;

/**
 * A flow with the event that it waits for, which is the one after the last applied.
 *
 * @param timeout that of its state, whether or not it is running
 * @param next that step, where it is committed
 * @param violation how that step violates the producer's own definition, if it is blocked
 * @param unhandled an applied event that a subscription is not handling
 */
public record FlowSituation(
    FlowReport report,
    FlowShape shape,
    Optional<Timeout> timeout,
    Optional<NextStep> next,
    Optional<String> violation,
    Optional<UnhandledEvent> unhandled) {

  /** A committed step that is not applied, and when it came how far. */
  public record NextStep(
      EventId eventId,
      Optional<Integer> schema,
      Optional<Instant> committedAt,
      Optional<Instant> acceptedAt) {
    public static NextStep of(OutboxEntry entry) {
      return new NextStep(
          entry.eventId(),
          entry.intact().map(Event::schema),
          entry.times().committedAt(),
          entry.times().acceptedAt());
    }

    public boolean isDamaged() {
      return schema.isEmpty();
    }
  }

  /** Whether the consumer has applied, or stands at, an event that did not come from here. */
  public boolean hasForeignSteps() {
    return report.ahead() > report.flow().seq()
        || (next.isEmpty()
            && report
                .stall()
                .filter(stall -> stall.seq() > report.deleted().baseSeq())
                .isPresent());
  }

  /**
   * The state of a flow's delivery by relays.
   *
   * @param attempts how often events of the flow were handed out since one was last accepted
   * @param inFlight whether events of the flow were written to Kafka, and the consumer's answer is
   *     not here yet
   * @param silentSince since when no relay has asked for events, where that is long ago
   * @param failure why the consumer could not be reached, as the last relay to fail said
   */
  public record DeliveryStatus(
      int attempts, boolean inFlight, Optional<Instant> silentSince, Optional<String> failure) {
    /** The one failure that the producer reports itself, and that is no fault of the consumer. */
    public static final String AWAITS_WRITERS =
        "the relay is new here, and waits for the transactions that were open on the database server at its first claim";
  }
}
