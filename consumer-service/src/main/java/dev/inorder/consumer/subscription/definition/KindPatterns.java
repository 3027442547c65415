package dev.inorder.consumer.subscription.definition;

import dev.inorder.event.Kind;
import java.util.List;
import java.util.Optional;

/**
 * Compares the entries of a subscription's {@code kinds}: exact kinds, and prefixes that end in
 * {@code *}.
 */
public final class KindPatterns {
  private KindPatterns() {}

  /**
   * Whether a pattern includes a kind or a whole prefix. No wildcard matches Inorder's own kinds,
   * the only ones with an {@code @}.
   */
  public static boolean covers(String pattern, String kind) {
    return pattern.endsWith("*")
        ? !kind.contains("@") && kind.regionMatches(0, pattern, 0, pattern.length() - 1)
        : kind.equals(pattern);
  }

  public static boolean covers(List<String> patterns, String kind) {
    return patterns.stream().anyMatch(pattern -> covers(pattern, kind));
  }

  public static boolean coversAll(List<String> patterns, List<String> kinds) {
    return kinds.stream().allMatch(kind -> covers(patterns, kind));
  }

  static boolean areEquivalent(List<String> some, List<String> others) {
    return coversAll(others, some) && coversAll(some, others);
  }

  /** The pattern for the kinds that both include, if there are any. */
  public static Optional<String> intersection(String one, String other) {
    return covers(one, other)
        ? Optional.of(other)
        : Optional.of(one).filter(ignored -> covers(other, one));
  }

  public static List<String> intersection(List<String> some, List<String> others) {
    return some.stream()
        .flatMap(one -> others.stream().flatMap(other -> intersection(one, other).stream()))
        .distinct()
        .toList();
  }

  /** The patterns for all events of a flow type, as {@link Kind#type} gives it. */
  public static List<String> ofType(Optional<String> type) {
    return type.map(name -> List.of(name + ".*"))
        .orElse(List.of("reserved", "confirmed", "released"));
  }
}
