package dev.inorder.event;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a step stands in a trace, as the W3C header {@code traceparent} says it. It goes beside an
 * event and is never a part of it.
 *
 * @param value version 00 of the header, 55 characters
 */
public record TraceParent(String value) {
  /** The name of the header, and of what carries the same elsewhere. */
  public static final String NAME = "traceparent";

  private static final String TRACE_AND_PARENT =
      "-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}";
  private static final Pattern VERSION_00 = Pattern.compile("00" + TRACE_AND_PARENT);

  /** They may go on behind what version 00 has. */
  private static final Pattern LATER_VERSION =
      Pattern.compile("(?!00|ff)[0-9a-f]{2}" + TRACE_AND_PARENT + "(-.*)?");

  private static final int CHARACTERS = 55;

  /**
   * @throws IllegalArgumentException if it is not spelled as version 00 is
   */
  public TraceParent {
    Identifier.require(VERSION_00.matcher(value).matches(), NAME, "must use version 00");
  }

  /** What a header says. The standard has a malformed one ignored, so that is nothing. */
  public static Optional<TraceParent> parse(String header) {
    if (LATER_VERSION.matcher(header).matches()) {
      return Optional.of(new TraceParent("00" + header.substring(2, CHARACTERS)));
    }
    return VERSION_00.matcher(header).matches()
        ? Optional.of(new TraceParent(header))
        : Optional.empty();
  }

  /** The trace: 32 hexadecimal digits, the same in every program. */
  public String traceId() {
    return value.substring(3, 35);
  }

  @Override
  public String toString() {
    return value;
  }
}
