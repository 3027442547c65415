package dev.inorder.event;

import java.util.Optional;

/** Who does something by hand, and why. It is kept, for whoever asks later. */
public record Signature(String actor, String reason) {
  private static final int LONGEST_ACTOR = 128;
  private static final int LONGEST_REASON = 1_000;

  /** Reads {@code actor} and {@code reason}; what is wrong with them is among the faults. */
  public static Optional<Signature> read(Fields fields) {
    var actor = text(fields, "actor", LONGEST_ACTOR);
    var reason = text(fields, "reason", LONGEST_REASON);
    return actor.flatMap(who -> reason.map(why -> new Signature(who, why)));
  }

  /** Reads the two where either is there: half a signature is a fault. */
  public static Optional<Signature> readIfGiven(Fields fields) {
    return fields.has("actor") || fields.has("reason") ? read(fields) : Optional.empty();
  }

  private static Optional<String> text(Fields fields, String name, int most) {
    return fields.spelled(
        name,
        "must be a string of 1 to " + most + " characters, none of them NUL",
        text ->
            Optional.of(text)
                .filter(given -> !given.isBlank() && given.indexOf(0) < 0)
                .filter(given -> given.codePointCount(0, given.length()) <= most));
  }
}
