package dev.inorder.event;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a flow, as it crosses the wire: exactly these six fields (protocol.md, Events). An
 * instance is always within every bound, so whoever holds one need not check it again. Two of them
 * are equal when their canonical forms are.
 */
public final class Event {
  static final String SEQ_RULE = "must be an integer from 1 to 9007199254740991";
  static final String SCHEMA_RULE = "must be an integer from 1 to 65535";
  static final String SIZE_RULE = "must be at most 8192 bytes in canonical form";
  static final String TYPED_SIZE_RULE = "must be at most 262144 bytes (256 KiB) in canonical form";

  private final EventId eventId;
  private final FlowId flowId;
  private final long seq;
  private final Kind kind;
  private final int schema;
  private final String body;
  private final int bytes;

  /** Only for the built-in flow: a typed payload is in memory once, inside the body. */
  private final @Nullable Payload payload;

  /**
   * Puts an event together.
   *
   * @param seq the place of this step in its flow, from 1, without holes
   * @param schema how the payload is to be understood, 1 to 65535
   * @throws IllegalArgumentException if seq, schema or the size of the canonical form is out of
   *     bounds
   */
  public Event(EventId eventId, FlowId flowId, long seq, Kind kind, int schema, Payload payload) {
    this(eventId, flowId, seq, kind, schema, Data.of(payload));
  }

  /**
   * Creates an event with any JSON object as its payload.
   *
   * @throws IllegalArgumentException if a field is out of bounds, which are narrower for a built-in
   *     kind
   */
  public Event(EventId eventId, FlowId flowId, long seq, Kind kind, int schema, Data data) {
    this(
        eventId,
        flowId,
        seq,
        kind,
        schema,
        data,
        CanonicalForm.of(eventId, flowId, seq, kind, schema, data));
    Identifier.require(isSmall(), "the event", sizeRule());
  }

  private Event(
      EventId eventId, FlowId flowId, long seq, Kind kind, int schema, Data data, String body) {
    Identifier.require(isSeq(seq), "seq", SEQ_RULE);
    Identifier.require(isSchema(schema), "schema", SCHEMA_RULE);
    this.eventId = eventId;
    this.flowId = flowId;
    this.seq = seq;
    this.kind = kind;
    this.schema = schema;
    this.payload = kind.type().isEmpty() ? requireBuiltIn(eventId, flowId, data) : null;
    this.body = body;
    this.bytes = CanonicalForm.bytes(body);
  }

  private static Payload requireBuiltIn(EventId eventId, FlowId flowId, Data data) {
    Identifier.require(
        Identifier.isBuiltInIdentifier(eventId.value()), "event_id", Identifier.BUILT_IN_RULE);
    Identifier.require(
        Identifier.isBuiltInIdentifier(flowId.value()), "flow_id", Identifier.BUILT_IN_RULE);
    return data.flat()
        .orElseThrow(() -> new IllegalArgumentException("a built-in kind needs a flat payload"));
  }

  /** Like the constructor, but reports an event that is too large as a fault. */
  public static EventReader.Reading of(
      EventId eventId, FlowId flowId, long seq, Kind kind, int schema, Data data) {
    var body = CanonicalForm.of(eventId, flowId, seq, kind, schema, data);
    var event = new Event(eventId, flowId, seq, kind, schema, data, body);
    return event.isSmall()
        ? new EventReader.Reading.Read(event)
        : new EventReader.Reading.NotAnEvent(List.of(new Fault("", event.sizeRule())));
  }

  /** The same event at another seq, whose digits may take it over the size limit. */
  public EventReader.Reading at(long other) {
    return other == seq
        ? new EventReader.Reading.Read(this)
        : of(eventId, flowId, other, kind, schema, data());
  }

  public EventId eventId() {
    return eventId;
  }

  public FlowId flowId() {
    return flowId;
  }

  public long seq() {
    return seq;
  }

  public Kind kind() {
    return kind;
  }

  public int schema() {
    return schema;
  }

  /**
   * The payload as named scalars.
   *
   * @throws IllegalStateException for a typed event whose payload is not flat; use {@link #data}
   */
  public Payload payload() {
    return payload != null
        ? payload
        : data()
            .flat()
            .orElseThrow(() ->
                new IllegalStateException(
                    "the payload of " + eventId + " is not flat; use data()"));
  }

  /** The payload as JSON. */
  public Data data() {
    return new Data(CanonicalForm.payloadOf(body), payload);
  }

  /** The size of the canonical form in UTF-8. */
  public int bytes() {
    return bytes;
  }

  /** The canonical form: two events are the same event when these strings are equal. */
  public String body() {
    return body;
  }

  public Digest digest() {
    return Digest.of(body);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Event event && body.equals(event.body);
  }

  @Override
  public int hashCode() {
    return body.hashCode();
  }

  @Override
  public String toString() {
    return body;
  }

  private boolean isSmall() {
    return bytes <= (payload == null ? Limits.TYPED_EVENT_BYTES : Limits.EVENT_BYTES);
  }

  private String sizeRule() {
    return payload == null ? TYPED_SIZE_RULE : SIZE_RULE;
  }

  static boolean isSeq(long seq) {
    return 1 <= seq && seq <= Limits.LARGEST_INTEGER;
  }

  static boolean isSchema(long schema) {
    return 1 <= schema && schema <= Limits.LARGEST_SCHEMA;
  }
}
