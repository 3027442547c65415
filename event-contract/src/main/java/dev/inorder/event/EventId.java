package dev.inorder.event;

import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * Names one event for ever: the same id always means the same event. Spelled by the rule of section
 * 2.
 */
public record EventId(String value) {
  /** How it may be spelled, in words for the sender. */
  public static final String RULE = Identifier.RULE;

  /**
   * @throws IllegalArgumentException if the spelling is not an identifier's
   */
  public EventId {
    Identifier.require(Identifier.isIdentifier(value), "event_id", Identifier.RULE);
  }

  /** The id spelled so, or nothing where no id can be spelled so. */
  public static Optional<EventId> parse(String value) {
    return Identifier.isIdentifier(value) ? Optional.of(new EventId(value)) : Optional.empty();
  }

  /** A new id that grows with time (UUIDv7): others double what is written to the disk. */
  public static EventId timeOrdered(Instant now) {
    var random = UUID.randomUUID();
    long version = 0x7000 | (random.getMostSignificantBits() & 0xfff);
    var id = new UUID(now.toEpochMilli() << 16 | version, random.getLeastSignificantBits());
    return new EventId(id.toString());
  }

  /** The id percent-encoded for a path segment or a query value. */
  public String encoded() {
    return PercentEncoding.encode(value);
  }

  @Override
  public String toString() {
    return value;
  }
}
