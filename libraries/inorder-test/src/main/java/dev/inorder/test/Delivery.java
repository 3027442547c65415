package dev.inorder.test;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

/** An event from another service, for {@link InorderTester#deliver(Delivery)}. */
public final class Delivery {
  final String flowId;
  final String kind;
  final Object payload;
  @Nullable String source;
  @Nullable String eventId;
  @Nullable String traceparent;
  int schema = 1;

  private Delivery(String flowId, String kind, Object payload) {
    this.flowId = requireNonNull(flowId, "flowId");
    this.kind = requireNonNull(kind, "kind");
    this.payload = requireNonNull(payload, "payload");
  }

  /**
   * An event with a generated ID and schema version 1.
   *
   * @param payload anything that the application's mapper writes as a JSON object; a {@code String}
   *     is taken as JSON text
   */
  public static Delivery of(String flowId, String kind, Object payload) {
    return new Delivery(flowId, kind, payload);
  }

  /**
   * Names the service that it comes from. The default is the one source that the kind's handlers
   * require, or else {@code upstream}.
   */
  public Delivery withSource(String source) {
    var copy = copy();
    copy.source = requireNonNull(source, "source");
    return copy;
  }

  /** Selects the version of the payload's schema. */
  public Delivery withSchema(int schema) {
    var copy = copy();
    copy.schema = schema;
    return copy;
  }

  /** Sets the event's ID. A repeated ID is handed to the handlers again, as after a restore. */
  public Delivery withEventId(String eventId) {
    var copy = copy();
    copy.eventId = requireNonNull(eventId, "eventId");
    return copy;
  }

  /** Sets the W3C trace context of its append. */
  public Delivery withTraceparent(String traceparent) {
    var copy = copy();
    copy.traceparent = requireNonNull(traceparent, "traceparent");
    return copy;
  }

  private Delivery copy() {
    var copy = new Delivery(flowId, kind, payload);
    copy.source = source;
    copy.eventId = eventId;
    copy.traceparent = traceparent;
    copy.schema = schema;
    return copy;
  }
}
