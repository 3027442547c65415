package dev.inorder.launcher.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/**
 * One of a consumer's sources.
 *
 * @param name that of its upstream
 * @param id that of its producer, from the first contact on
 */
public record Source(Optional<String> name, Optional<String> id) {
  static Source of(JsonNode item) {
    return new Source(
        Optional.ofNullable(item.path("name").textValue()),
        Optional.ofNullable(item.path("source").textValue()));
  }

  /** What handlers and {@code ?source=} call it. A first source that nobody has used has none. */
  public Optional<String> key() {
    return name.or(() -> id);
  }

  public boolean isCalled(String text) {
    return name.equals(Optional.of(text)) || id.equals(Optional.of(text));
  }

  static List<String> keys(List<Source> sources) {
    return sources.stream().flatMap(each -> each.key().stream()).toList();
  }

  static boolean anyNamed(List<Source> sources) {
    return sources.stream().anyMatch(each -> each.name.isPresent());
  }
}
