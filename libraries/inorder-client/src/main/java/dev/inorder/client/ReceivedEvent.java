package dev.inorder.client;

import dev.inorder.event.Digest;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An applied event, as a subscription hands it out. {@link #equals} ignores its context, which is
 * the components after the payload, so all attempts at one event are equal.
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
 * @param attempt 1, plus the failed attempts that the consumer has counted; 0 without a context
 * @param replayedAt the time of the operator's replay that hands it out; null if none does
 * @param isHistory true in a replay, unless the subscription had missed or skipped the event. For
 *     history, update your tables, but send no mail again.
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
    int attempt,
    @Nullable Instant replayedAt,
    boolean isHistory) {

  /** An event without a context, for testing a handler. */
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

  /** An event that no replay hands out. */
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
    this(
        source,
        flowId,
        seq,
        eventId,
        kind,
        schema,
        payload,
        committedAt,
        traceparent,
        attempt,
        null,
        false);
  }

  /** A copy as a replay would hand it out, for testing a handler. */
  public ReceivedEvent replayed(Instant replayedAt, boolean isHistory) {
    return new ReceivedEvent(
        source,
        flowId,
        seq,
        eventId,
        kind,
        schema,
        payload,
        committedAt,
        traceparent,
        attempt,
        replayedAt,
        isHistory);
  }

  /**
   * A key for a call to another system, which is the same in every attempt at this event and in
   * every Inorder library. It has 32 hexadecimal digits, and also serves as a reply's event ID.
   *
   * @param purpose tells the calls for one event apart, such as {@code charge} and {@code mail}
   */
  public String idempotencyKey(String purpose) {
    var origin = Objects.requireNonNullElse(source, "");
    var text = String.join("\n", origin, flowId, Long.toString(seq), eventId, purpose);
    return Digest.of(text).value().substring("sha256:".length()).substring(0, 32);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ReceivedEvent event
        && seq == event.seq
        && schema == event.schema
        && Objects.equals(source, event.source)
        && Objects.equals(flowId, event.flowId)
        && Objects.equals(eventId, event.eventId)
        && Objects.equals(kind, event.kind)
        && Objects.equals(payload, event.payload);
  }

  @Override
  public int hashCode() {
    return Objects.hash(source, flowId, seq, eventId);
  }
}
