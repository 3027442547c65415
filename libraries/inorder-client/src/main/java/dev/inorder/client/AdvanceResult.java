package dev.inorder.client;

import java.util.List;

/** What became of an event that {@link ProducerClient} sent. */
public sealed interface AdvanceResult {
  /** The event is committed and will take effect, unless an operator discards it. */
  sealed interface Stored extends AdvanceResult {
    /** The event's ID, as given or generated. */
    String eventId();

    /** The event's seq in its flow. */
    long seq();
  }

  /**
   * The producer has the event. It is not known to have reached the consumer.
   *
   * @param eventId the event's ID
   * @param seq its seq in its flow
   */
  record Committed(String eventId, long seq) implements Stored {}

  /**
   * The consumer has the event, and is not known to have applied it.
   *
   * @param eventId the event's ID
   * @param seq its seq in its flow
   */
  record Accepted(String eventId, long seq) implements Stored {}

  /**
   * The consumer has applied the event.
   *
   * @param eventId the event's ID
   * @param seq its seq in its flow
   */
  record Applied(String eventId, long seq) implements Stored {}

  /**
   * The event is committed, but an operator voided or acknowledged it, so it will never take
   * effect. Reported only when waiting for a later stage.
   *
   * @param eventId the event's ID
   * @param seq its seq in its flow
   */
  record Discarded(String eventId, long seq) implements AdvanceResult {}

  /**
   * Nothing was written, because the flow is not at the expected seq.
   *
   * @param currentSeq the flow's seq
   */
  record Stale(long currentSeq) implements AdvanceResult {}

  /**
   * Nothing was written, and sending the same again will not help.
   *
   * @param status the HTTP status; 400 also if the event was too malformed to send
   * @param code such as {@code conflict}, {@code invalid_transition} or {@code invalid_request};
   *     empty if the response was not the producer's
   * @param detail the cause, for people
   * @param violations the invalid values, if any
   */
  record Refused(int status, String code, String detail, List<Violation> violations)
      implements AdvanceResult {}

  /**
   * The event may or may not be committed. Send {@code event} again later, never with another ID.
   *
   * @param event the event, with the ID under which it was sent
   * @param detail what the last attempt ran into
   */
  record Unknown(NewEvent event, String detail) implements AdvanceResult {}
}
