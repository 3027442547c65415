package dev.inorder.storage;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * An argument for PostgreSQL's {@code ?::text[]}. A collection would be bound as JSON, and a lone
 * array would be spread over the parameters.
 */
public record TextArray(List<String> texts) {
  public static <T> TextArray of(Collection<T> values, Function<T, String> text) {
    return new TextArray(values.stream().map(text).toList());
  }
}
