package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;

/** An event's row in the outbox or the inbox, whose body may have been damaged in storage. */
public interface StoredBody {
  EventId eventId();

  FlowId flowId();

  long seq();

  String body();

  /** The event; empty if the body is not the canonical form of the event that the row names. */
  default Optional<Event> intact() {
    return parse(body()).filter(this::names);
  }

  /** The base that this row is, if it is one. Other bodies are not parsed. */
  default Optional<Base> base() {
    return Base.isId(eventId()) ? intact().flatMap(Base::of) : Optional.empty();
  }

  default boolean isDamaged() {
    return intact().isEmpty();
  }

  /** A check without parsing: false if the body is cut off or names another id, flow or seq. */
  default boolean isFramed() {
    return CanonicalForm.isFramed(body(), eventId(), flowId(), seq());
  }

  /** Whether the row has the id, flow and seq of an event. */
  default boolean names(Event event) {
    return event.eventId().equals(eventId())
        && event.flowId().equals(flowId())
        && event.seq() == seq();
  }

  /** Empty unless the text is an event in canonical form. */
  static Optional<Event> parse(String body) {
    return EventReader.read(body.getBytes(UTF_8)) instanceof EventReader.Reading.Read read
            && read.event().body().equals(body)
        ? Optional.of(read.event())
        : Optional.empty();
  }
}
