package dev.inorder.producer.model;

import dev.inorder.flowtypes.FeedLimits;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The flow types that a reader gets.
 *
 * @param types empty for all
 */
public record TypeFilter(SortedSet<String> types) {
  public static TypeFilter of(Collection<String> types) {
    return new TypeFilter(new TreeSet<>(types));
  }

  public static TypeFilter parse(String text) {
    return of(text.isEmpty() ? List.of() : List.of(text.split(",", -1)));
  }

  public boolean matches(String type) {
    return types.isEmpty() || types.contains(type);
  }

  /** Whether this matches every type that the other does. */
  public boolean covers(TypeFilter other) {
    return types.isEmpty() || (!other.types.isEmpty() && types.containsAll(other.types));
  }

  /** The types that either matches. It is all types if they are too many for a cursor. */
  public TypeFilter union(TypeFilter other) {
    var both = of(Stream.concat(types.stream(), other.types.stream()).toList());
    return types.isEmpty()
            || other.types.isEmpty()
            || both.toString().length() > FeedLimits.CURSOR_CHARACTERS
        ? of(List.of())
        : both;
  }

  @Override
  public String toString() {
    return String.join(",", types);
  }
}
