package dev.inorder.client;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/**
 * An event to append. Start with {@link #of}; the values are checked when the event is appended.
 *
 * @param flowId the flow, such as {@code order:42}
 * @param kind the flow type, a dot and the event name, such as {@code order.paid}
 * @param payload a JSON object
 * @param eventId makes a retry safe; null to have one generated
 * @param expectedSeq the seq that the flow must be at, 0 for a new flow; null for any
 * @param schema the version of the payload's schema
 * @param traceparent the W3C trace context; ignored if malformed
 */
public record NewEvent(
    String flowId,
    String kind,
    String payload,
    @Nullable String eventId,
    @Nullable Long expectedSeq,
    int schema,
    @Nullable String traceparent) {
  /** Rejects null for the required values. */
  public NewEvent {
    requireNonNull(flowId, "flowId");
    requireNonNull(kind, "kind");
    requireNonNull(payload, "payload");
  }

  /** An event for the end of a flow, with a generated ID and schema version 1. */
  public static NewEvent of(String flowId, String kind, String payload) {
    return new NewEvent(flowId, kind, payload, null, null, 1, null);
  }

  /** Appending the same ID and content again writes nothing and returns the recorded seq. */
  public NewEvent withEventId(String eventId) {
    return new NewEvent(
        flowId,
        kind,
        payload,
        requireNonNull(eventId, "eventId"),
        expectedSeq,
        schema,
        traceparent);
  }

  /** Refuses the event as stale unless the flow is at this seq. */
  public NewEvent withExpectedSeq(long expectedSeq) {
    return new NewEvent(flowId, kind, payload, eventId, expectedSeq, schema, traceparent);
  }

  /** Selects the version of the payload's schema. */
  public NewEvent withSchema(int schema) {
    return new NewEvent(flowId, kind, payload, eventId, expectedSeq, schema, traceparent);
  }

  /** Continues a trace; null for none. */
  public NewEvent withTraceparent(@Nullable String traceparent) {
    return new NewEvent(flowId, kind, payload, eventId, expectedSeq, schema, traceparent);
  }
}
