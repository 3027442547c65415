package dev.inorder.event;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The members of a parsed object, plus the source text of its payload. {@link Json} is sealed and
 * released, so it cannot gain a case for that text.
 */
final class ParsedMembers extends LinkedHashMap<String, Json> {
  private Map<String, Source> sources = Map.of();

  /**
   * A range of the parsed text.
   *
   * @param values how many values of it are also kept as a tree
   */
  record Source(String text, int from, int to, int values) {}

  static boolean isPayload(String name) {
    return name.equals("payload") || name.equals("data");
  }

  /** A copy without one member, which keeps the payload's source text. */
  static Map<String, Json> without(Map<String, Json> members, String name) {
    var copy = new ParsedMembers();
    copy.putAll(members);
    copy.remove(name);
    if (members instanceof ParsedMembers parsed) {
      copy.sources = parsed.sources;
    }
    return copy;
  }

  void setSource(String name, Source source) {
    if (sources.isEmpty()) {
      sources = new HashMap<>(2);
    }
    sources.put(name, source);
  }

  Optional<String> source(String name) {
    return Optional.ofNullable(sources.get(name))
        .map(source -> source.text.substring(source.from, source.to));
  }

  /** Keeps payloads as text only, and returns how many values that frees. */
  int dropPayloadTrees() {
    int freed = 0;
    for (var source : sources.entrySet()) {
      if (put(source.getKey(), new Json.PassedOver()) instanceof Json.Members) {
        freed += source.getValue().values;
      }
    }
    return freed;
  }
}
