package dev.inorder.client;

import dev.inorder.event.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The payload versions that a handler reads, by kind or for {@code *}. */
record PayloadSchemas(Map<String, List<Integer>> byKind) {
  static final PayloadSchemas FIRST = new PayloadSchemas(Map.of("*", List.of(1)));

  PayloadSchemas with(String kind, int... versions) {
    var list = IntStream.of(versions).boxed().toList();
    if (!(kind.equals("*") || Kind.parse(kind).isPresent())
        || list.isEmpty()
        || list.stream().anyMatch(version -> version < 1 && version != Handler.ANY_SCHEMA)) {
      throw new IllegalArgumentException(
          "payloadSchemas got \"%s\" and %s, but needs a kind or *, and versions from 1 or Handler.ANY_SCHEMA"
              .formatted(kind, list));
    }
    var all = new HashMap<>(byKind);
    all.put(kind, list);
    return new PayloadSchemas(Map.copyOf(all));
  }

  /** Why the event must not be handled; empty if it may. */
  Optional<String> refusal(ReceivedEvent event) {
    var versions = byKind.getOrDefault(event.kind(), byKind.getOrDefault("*", List.of()));
    return versions.contains(event.schema()) || versions.contains(Handler.ANY_SCHEMA)
        ? Optional.empty()
        : Optional.of(
            "The handler does not read version %d of %s, only %s. Once it does, call payloadSchemas(\"%2$s\", 1, %1$d), or pass Handler.ANY_SCHEMA for all versions"
                .formatted(event.schema(), event.kind(), versions));
  }
}
