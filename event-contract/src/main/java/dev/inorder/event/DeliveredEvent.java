package dev.inorder.event;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An event as it is delivered. A voided one carries the extra member {@code voided}, which is no
 * part of its canonical form. Inside the body, the member is signed, and a relay or consumer that
 * does not know it cannot silently drop it.
 *
 * @param voided who voided the event and why, if anybody did
 */
public record DeliveredEvent(EventReader.Reading reading, Optional<Signature> voided) {
  private static final String MEMBER = "voided";

  /** An event that is not voided. */
  public DeliveredEvent(EventReader.Reading reading) {
    this(reading, Optional.empty());
  }

  public static DeliveredEvent read(byte[] utf8) {
    return StrictJson.read(
        utf8,
        DeliveredEvent::read,
        fault -> new DeliveredEvent(new EventReader.Reading.NotAnEvent(List.of(fault))));
  }

  public static DeliveredEvent read(Json value) {
    if (!(value instanceof Json.Members object) || !object.members().containsKey(MEMBER)) {
      return new DeliveredEvent(EventReader.read(value));
    }
    var marker = Fields.of(object.members().get(MEMBER), Set.of("actor", "reason"));
    var by = Signature.read(marker);
    var faults = marker.faults().stream().map(fault -> fault.within("/" + MEMBER)).toList();
    var event = new LinkedHashMap<>(object.members());
    event.remove(MEMBER);
    return new DeliveredEvent(
        faults.isEmpty()
            ? EventReader.read(
                new Json.Members(event, object.repeated(), object.size() - 1, object.payloads()))
            : new EventReader.Reading.NotAnEvent(faults),
        by);
  }

  /** The text to deliver for a canonical form. */
  public static String write(String body, Optional<Signature> voided) {
    return voided
        .map(by ->
            "{\"%s\":{\"actor\":%s,\"reason\":%s},%s"
                .formatted(MEMBER, quoted(by.actor()), quoted(by.reason()), body.substring(1)))
        .orElse(body);
  }

  public Optional<Event> event() {
    return reading instanceof EventReader.Reading.Read read
        ? Optional.of(read.event())
        : Optional.empty();
  }

  private static String quoted(String text) {
    var out = new StringBuilder();
    CanonicalForm.quote(out, text);
    return out.toString();
  }
}
