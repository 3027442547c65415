package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads events strictly (protocol.md, Events): exactly the six fields, every bound, nothing behind
 * the end. What it lets through has one canonical form, whatever spelling it came in.
 */
public final class EventReader {
  private static final Set<String> FIELDS =
      Set.of("event_id", "flow_id", "seq", "kind", "schema", "payload");

  private EventReader() {}

  /** What a document turned out to be. */
  public sealed interface Reading {
    record Read(Event event) implements Reading {}

    /** Not an event, and every reason why. */
    record NotAnEvent(List<Fault> faults) implements Reading {}
  }

  /** Reads the text of one event. */
  public static Reading read(byte[] utf8) {
    return StrictJson.read(
        utf8, EventReader::read, fault -> new Reading.NotAnEvent(List.of(fault)));
  }

  /** Reads one event out of a larger text. */
  public static Reading read(Json value) {
    var fields = Fields.of(value, FIELDS);
    var event = new EventFields(fields, "kind");
    return read(
        fields,
        new Parts(
            event.eventId("event_id"),
            event.flowId("flow_id"),
            fields.seq("seq"),
            fields.kind("kind"),
            fields.schema("schema"),
            event.data("payload")));
  }

  /** The six fields, each empty where it is at fault. */
  record Parts(
      Optional<EventId> eventId,
      Optional<FlowId> flowId,
      Optional<Long> seq,
      Optional<Kind> kind,
      Optional<Integer> schema,
      Optional<Data> payload) {}

  /** Puts together what was read, unless {@code fields} has a fault. */
  static Reading read(Fields fields, Parts parts) {
    if (!fields.faults().isEmpty()) {
      return new Reading.NotAnEvent(fields.faults());
    }
    return Event.of(
        parts.eventId().orElseThrow(),
        parts.flowId().orElseThrow(),
        parts.seq().orElseThrow(),
        parts.kind().orElseThrow(),
        parts.schema().orElseThrow(),
        parts.payload().orElseThrow());
  }

  /** The event of a canonical form that this system wrote itself. */
  public static Event readStored(String body) {
    return switch (read(body.getBytes(UTF_8))) {
      case Reading.Read(var event) -> event;
      case Reading.NotAnEvent(var faults) ->
          throw new IllegalStateException("a stored body is not a valid event: " + faults);
    };
  }
}
