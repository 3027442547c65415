package dev.inorder.kit.service;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;

/** A release such as 0.5. Its patch versions and snapshots count as that release. */
public record ReleaseNumber(int major, int minor) implements Comparable<ReleaseNumber> {
  private static final Pattern VERSION = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(?:\\..*)?");

  public static final ReleaseNumber CURRENT = of(Version.CURRENT);

  /** Reads {@code 0.5}, {@code 0.5.1} or {@code 0.5.0-SNAPSHOT}. */
  public static Optional<ReleaseNumber> parse(String version) {
    var parts = VERSION.matcher(version);
    return parts.matches()
        ? Optional.of(
            new ReleaseNumber(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  public static ReleaseNumber of(String version) {
    return parse(version)
        .orElseThrow(() ->
            new IllegalArgumentException("'%s' is not a release such as 0.5".formatted(version)));
  }

  public boolean isBefore(ReleaseNumber other) {
    return compareTo(other) < 0;
  }

  /** Whether the two may run together. Across major versions, the newer release decides that. */
  public boolean isAdjacentTo(ReleaseNumber other) {
    return major != other.major || Math.abs(minor - other.minor) <= 1;
  }

  @Override
  public int compareTo(ReleaseNumber other) {
    return Comparator.comparingInt(ReleaseNumber::major)
        .thenComparingInt(ReleaseNumber::minor)
        .compare(this, other);
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
