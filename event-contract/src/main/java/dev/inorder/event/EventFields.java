package dev.inorder.event;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the fields whose bounds depend on whether the event is typed or of the built-in flow. */
public final class EventFields {
  private final Fields fields;
  private final boolean isTyped;

  /**
   * Chooses the bounds.
   *
   * @param kind the name of the field that holds the kind
   */
  public EventFields(Fields fields, String kind) {
    this.fields = fields;
    // With a kind of the wrong type, the built-in flow's narrower rules would only add false
    // faults.
    var given = fields.members().get(kind);
    this.isTyped = isTyped(given) || (given != null && !(given instanceof Json.Text));
  }

  static boolean isTyped(@Nullable Json kind) {
    return kind instanceof Json.Text text && text.value().contains(".");
  }

  /** Whether a request body is over {@link Limits#BODY_BYTES} without naming a typed kind. */
  public static boolean isOversized(byte[] body, String kind) {
    return body.length > Limits.BODY_BYTES
        && !(StrictJson.read(body) instanceof StrictJson.Reading.Read read
            && new EventFields(Fields.ofAnswer(read.value()), kind).isTyped);
  }

  /** The size limit of a request body that holds an event of this kind. */
  public static int bodyLimit(String kind) {
    return kind.contains(".") ? Limits.TYPED_BODY_BYTES : Limits.BODY_BYTES;
  }

  public boolean isTyped() {
    return isTyped;
  }

  public Optional<EventId> eventId(String name) {
    return fields.eventId(name).filter(id -> checkId(name, id.value()));
  }

  public Optional<FlowId> flowId(String name) {
    return fields.flowId(name).filter(id -> checkId(name, id.value()));
  }

  /** Whether this event may have the id; records a fault of the field {@code name} if not. */
  public boolean checkId(String name, String id) {
    boolean isAllowed = isTyped || Identifier.isBuiltInIdentifier(id);
    if (!isAllowed) {
      fields.fault(name, Identifier.BUILT_IN_RULE);
    }
    return isAllowed;
  }

  /** The payload. A nested one must come from {@link StrictJson#read}, which keeps its text. */
  public Optional<Data> data(String name) {
    var source =
        Optional.ofNullable(isTyped ? fields.payloads().get(name) : null)
            .map(CharSequence::toString);
    try {
      return source.map(DataReader::read).or(() -> fields.payload(name).map(Data::of));
    } catch (DataReader.Invalid e) {
      fields.fault(e.fault.within(Fault.pointer("", name)));
      return Optional.empty();
    }
  }
}
