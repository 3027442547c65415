package dev.inorder.client;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An applied event, as a subscription hands it out. The last three components are its context,
 * which {@link #equals} ignores, so that all attempts at one event are equal.
 *
 * @param source the upstream's name, or else the producer's ID; null until a relay has named it
 * @param flowId the flow, unique within its source
 * @param seq the event's position in its flow, from 1
 * @param eventId the event's ID, unique within its source
 * @param kind such as {@code order.paid}
 * @param schema the version of the payload's schema
 * @param payload a JSON object in canonical form, with exact numbers
 * @param committedAt when the producer committed it; null if that is not known
 * @param traceparent the W3C trace context of its append; null if it has none
 * @param attempt 1, plus the failed attempts that the consumer has counted; 0 if the consumer is
 *     too old to tell
 */
public record ReceivedEvent(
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

  /** An event whose context is not known. */
  public ReceivedEvent(
      @Nullable String source,
      String flowId,
      long seq,
      String eventId,
      String kind,
      int schema,
      String payload) {
    this(source, flowId, seq, eventId, kind, schema, payload, null, null, 0);
  }

  @Override
  public boolean equals(@Nullable Object object) {
    return object instanceof ReceivedEvent other
        && Objects.equals(source, other.source)
        && Objects.equals(flowId, other.flowId)
        && seq == other.seq
        && Objects.equals(eventId, other.eventId)
        && Objects.equals(kind, other.kind)
        && schema == other.schema
        && Objects.equals(payload, other.payload);
  }

  @Override
  public int hashCode() {
    return Objects.hash(source, flowId, seq, eventId, kind, schema, payload);
  }
}
