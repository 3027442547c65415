package dev.inorder.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.check.Fault.Kind;
import dev.inorder.check.rows.Ledger.FlowSeq;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.EventReader.Reading.NotAnEvent;
import dev.inorder.event.EventReader.Reading.Read;
import dev.inorder.event.StoredBody;
import java.util.Optional;

/** Reads the bodies that the databases keep. */
final class StoredEvent {
  private StoredEvent() {}

  /** The event of a row; nothing, and a fault, where its body is not the row's event. */
  static Optional<Event> read(Report report, FlowSeq place, String id, String body) {
    var reading = EventReader.read(body.getBytes(UTF_8));
    if (reading instanceof Read(var event) && isOf(event, place, id) && event.body().equals(body)) {
      return Optional.of(event);
    }
    var what =
        switch (reading) {
          case NotAnEvent(var faults) ->
              "is not a valid event: "
                  + (faults.getFirst().pointer() + " " + faults.getFirst().detail()).strip();
          case Read ignored -> "does not match its row, or is not in canonical form: " + body;
        };
    report.add(Kind.OTHER_BODY, place.toString(), id + " " + what);
    return Optional.empty();
  }

  static boolean isBase(String body) {
    return StoredBody.parse(body).flatMap(Base::of).isPresent();
  }

  private static boolean isOf(Event event, FlowSeq place, String id) {
    return event.eventId().value().equals(id)
        && event.flowId().value().equals(place.flow())
        && event.seq() == place.seq();
  }
}
