package dev.inorder.kit.http;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** How an instant is written in answers: in UTC, with milliseconds (protocol.md, Common rules). */
public final class Timestamp {
  private static final DateTimeFormatter MILLISECONDS =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

  private static final Instant END = Instant.parse("+10000-01-01T00:00:00Z");

  private Timestamp() {}

  public static String of(Instant instant) {
    return MILLISECONDS.format(instant);
  }

  /** A time in RFC 3339, cut to milliseconds; nothing unless it is from 1970 to 9999. */
  public static Optional<Instant> parse(String text) {
    try {
      return Optional.of(Instant.parse(text).truncatedTo(ChronoUnit.MILLIS))
          .filter(time -> !time.isBefore(Instant.EPOCH) && time.isBefore(END));
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
