package dev.inorder.client;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An applied event, as a subscription hands it out. Its context ({@link #committedAt}, {@link
 * #traceparent} and {@link #attempt}) is not among its components, so all attempts at one event are
 * equal.
 *
 * @param source the upstream's name, or else the producer's ID; null until a relay has named it
 * @param flowId the flow, unique within its source
 * @param seq the event's position in its flow, from 1
 * @param eventId the event's ID, unique within its source
 * @param kind such as {@code order.paid}
 * @param schema the version of the payload's schema
 * @param payload a JSON object in canonical form, with exact numbers
 */
public record ReceivedEvent(
    @Nullable String source,
    String flowId,
    long seq,
    String eventId,
    String kind,
    int schema,
    String payload) {

  /** An event with its context. */
  public ReceivedEvent(
      @Nullable String source,
      String flowId,
      long seq,
      String eventId,
      String kind,
      int schema,
      String payload,
      @Nullable Instant committedAt,
      @Nullable String traceparent,
      int attempt) {
    this(source, flowId, seq, eventId, kind, schema, payload);
    new ReceivedContext(committedAt, traceparent, attempt).attachTo(this);
  }

  /** When the producer committed it; null if that is not known. */
  public @Nullable Instant committedAt() {
    return ReceivedContext.of(this).committedAt();
  }

  /** The W3C trace context of its append; null if it has none. */
  public @Nullable String traceparent() {
    return ReceivedContext.of(this).traceparent();
  }

  /** 1, plus the failed attempts that the consumer has counted; 0 if it is too old to tell. */
  public int attempt() {
    return ReceivedContext.of(this).attempt();
  }
}
