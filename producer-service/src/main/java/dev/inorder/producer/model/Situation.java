package dev.inorder.producer.model;

import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowShape;
import dev.inorder.types.Timeout;
import java.time.Instant;
import java.util.Optional;

/**
 * A flow with the step that it waits for, which is the one behind the last applied.
 *
 * @param timeout that of its state, whether or not it is running
 * @param next that step, where it is committed
 * @param violation how that step violates the producer's own definition, if it is blocked
 * @param unhandled an applied event that a subscription is not handling
 */
public record Situation(
    FlowReport report,
    FlowShape shape,
    Optional<Timeout> timeout,
    Optional<NextStep> next,
    Optional<String> violation,
    Optional<Unhandled> unhandled) {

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
                .filter(stall -> stall.seq() > report.deleted().base().map(Base::seq).orElse(0L))
                .isPresent());
  }
}
