package dev.inorder.check;

/**
 * Something that is not in order.
 *
 * @param where the flow and the seq, or the event
 * @param what what is there and what should be
 */
public record Fault(Kind kind, String where, String what) {

  /** What can be out of order; the checks are made in this order for each step. */
  public enum Kind {
    /** SQLite itself finds the file damaged. */
    DAMAGED_FILE("damaged file", "damaged database file"),
    /** The consumer has no database for the producer's source. */
    UNKNOWN_SOURCE("unknown source"),
    /** The consumer lists a source whose database is missing or cannot be read. */
    MISSING_SOURCE("missing source"),
    /** The feed's numbers have a gap or an overlap, reorder a flow, or leave an event out. */
    BROKEN_FEED("broken feed"),
    /** A reader's cursor has passed an event that is neither in its inbox nor parked. */
    MISSING_FROM_READER("missing from reader"),
    /** A body is not the canonical form of an event, or not of the event that its row names. */
    OTHER_BODY("other body", "invalid stored body"),
    /**
     * A committed step does not follow on the one before, by number or by the shape of the flow.
     */
    ILLEGAL_STEP("illegal step", "illegal transition"),
    /** A row is at or below its flow's base, where everything must be deleted. */
    BELOW_BASE("below base", "stored although deleted"),
    /** A flow is not the fold of its committed events. */
    FLOW_UNLIKE_OUTBOX("flow unlike outbox", "flow does not match outbox"),
    /**
     * An event is marked as accepted and the inbox does not have it, or has another in its place.
     */
    ACCEPTED_AND_NOT_RECEIVED("accepted and not received", "accepted but not in inbox"),
    /** The producer was told that more steps of a flow are applied than are done. */
    TOLD_AND_NOT_DONE("told and not done", "reported as applied but not applied"),
    /** The inbox has an event that the producer never committed. */
    NEVER_COMMITTED("never committed", "in inbox but never committed"),
    /** An event is set aside as refused, and marked as accepted. */
    ACCEPTED_AND_SET_ASIDE("accepted and set aside", "both accepted and quarantined"),
    /** An event is marked as applied without an effect, or has one without being marked. */
    MARK_UNLIKE_EFFECT("mark unlike effect", "inbox state does not match effect"),
    /** Effects of a flow are not 1, 2, 3 in the order in which they were done. */
    OUT_OF_ORDER("out of order", "applied out of order"),
    /** An effect is not what its event says. */
    OTHER_EFFECT("other effect", "effect does not match event"),
    /** A projection is not the fold of its effects. */
    PROJECTION_UNLIKE_EFFECTS("projection unlike effects", "projection does not match effects"),
    /** What was done by hand is not told as it was written. */
    BROKEN_AUDIT("broken audit", "broken audit chain"),
    /** A subscription's stored definition cannot be read. */
    INVALID_SUBSCRIPTION("invalid subscription"),
    /** A queued event, a cursor or a feed position has no matching effect. */
    SUBSCRIPTION_UNLIKE_EFFECTS("subscription does not match effects"),
    /** A queued event is not after its flow's cursor, and would be handled again. */
    HANDLED_BUT_QUEUED("handled but still queued"),
    /** A flow's first queued event would never be sent or taken. */
    STRANDED("stranded in subscription"),
    /** A subscription has passed over an effect that it should have queued. */
    MISSING_FROM_SUBSCRIPTION("missing from subscription"),
    /** A client was told that an event is committed, and it is not there as it was told. */
    ANSWERED_AND_LOST("answered and lost", "reported as committed but not in outbox"),
    /** A client was refused, and something of it is there. */
    REFUSED_AND_KEPT("refused and kept", "rejected but in outbox");

    private final String words;
    private final String label;

    Kind(String label) {
      this(label, label);
    }

    Kind(String words, String label) {
      this.words = words;
      this.label = label;
    }

    /** Its name in the text report. */
    String label() {
      return label;
    }

    /** Its {@code kind} in the JSON report. Scripts match on it, so it never changes. */
    public String words() {
      return words;
    }
  }

  /** One line that says all of it. */
  public String line() {
    return kind.label + ": " + where + ": " + what;
  }
}
