package dev.inorder.producer.continuity;

import dev.inorder.producer.model.FeedPoint;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Tells the copies of a reader's database apart, which all have the same identity (decision 0049).
 * Each part is a hash.
 *
 * @param id the same for all replicas; it changes with a copy, and when PostgreSQL restarts
 * @param incarnation changes with a restore that the reader itself notices
 * @param location the database's path or URL
 * @param machine the reader's host
 */
public record ReaderInstance(String id, String incarnation, String location, String machine) {
  private static final Pattern TEXT =
      Pattern.compile("(H)\\.(H)\\.(H)\\.(H)".replace("H", "\\w{1,64}"));

  public static Optional<ReaderInstance> parse(String text) {
    var parts = TEXT.matcher(text);
    return parts.matches()
        ? Optional.of(
            new ReaderInstance(parts.group(1), parts.group(2), parts.group(3), parts.group(4)))
        : Optional.empty();
  }

  /** Adds the address that a fetch came from, because two hosts can have the same name. */
  public ReaderInstance from(String address) {
    return new ReaderInstance(id, incarnation, location, FeedPoint.hash(machine + address));
  }

  /**
   * Whether an earlier database cannot come back, because it was overwritten or has merely
   * restarted.
   *
   * @param isBehind whether this one has read less than the earlier one
   */
  boolean replaces(ReaderInstance earlier, boolean isBehind) {
    return location.equals(earlier.location)
        && (machine.equals(earlier.machine)
            || (incarnation.equals(earlier.incarnation) && !isBehind));
  }

  String text() {
    return String.join(".", id, incarnation, location, machine);
  }
}
