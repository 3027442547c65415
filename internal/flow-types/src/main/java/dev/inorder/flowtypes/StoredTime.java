package dev.inorder.flowtypes;

import java.time.Instant;
import java.time.format.DateTimeParseException;

/** Reads times that are stored as text. They are only shown, so a damaged one must not fail. */
public final class StoredTime {
  private StoredTime() {}

  /** The start of 1970 if the text is damaged. */
  public static Instant parse(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      return Instant.EPOCH;
    }
  }
}
