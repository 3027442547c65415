package dev.inorder.flowtypes.retention;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * How far a walk over the stored events has come.
 *
 * @param scan which of the service's ordered lists it is in
 * @param after the last key that was seen there
 */
public record Place(int scan, long after) {
  public static final Place START = new Place(0, 0);

  private static final Pattern TEXT = Pattern.compile("(\\d)\\.(\\d{1,18})");

  static Optional<Place> parse(String text) {
    var parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(new Place(Integer.parseInt(parts.group(1)), Long.parseLong(parts.group(2))))
        : Optional.empty();
  }

  @Override
  public String toString() {
    return scan + "." + after;
  }
}
