package dev.inorder.types;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.types.internal.Element;
import dev.inorder.types.internal.JsonTrees;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares two stored schemas by their rules. Annotations do not count, and neither does whether a
 * part is written in place or referred to.
 */
final class SchemaChanges {
  /** An added property under one of these changes which other rules apply. */
  private static final Set<String> CONDITIONS = SchemaKeywords.words("if not");

  private static final Set<String> UNORDERED = SchemaKeywords.words("enum required type");

  private final JsonNode before;
  private final JsonNode after;
  private final boolean followsReferences;
  private final Deque<Pair> open = new ArrayDeque<>();
  private final IdentityHashMap<JsonNode, Set<JsonNode>> compared = new IdentityHashMap<>();
  private final IdentityHashMap<JsonNode, Set<JsonNode>> comparedAsConditions =
      new IdentityHashMap<>();

  private record Pair(JsonNode before, JsonNode after, boolean isCondition, String place) {}

  private SchemaChanges(JsonNode before, JsonNode after) {
    this.before = before;
    this.after = after;
    this.followsReferences = hasOnlyPointers(before) && hasOnlyPointers(after);
  }

  /** Whether the second schema is the first, at most with optional properties added. */
  static boolean keeps(String before, String after) {
    return difference(before, after).isEmpty();
  }

  /** The first other change, as the keywords and names that lead to it. */
  static Optional<String> difference(String before, String after) {
    return before.equals(after)
        ? Optional.empty()
        : new SchemaChanges(JsonTrees.readNormalised(before), JsonTrees.readNormalised(after))
            .difference();
  }

  private Optional<String> difference() {
    open.add(new Pair(before, after, false, ""));
    while (!open.isEmpty()) {
      var next = open.remove();
      var pair =
          new Pair(
              follow(next.before, before), follow(next.after, after), next.isCondition, next.place);
      boolean isNew =
          (pair.isCondition ? comparedAsConditions : compared)
              .computeIfAbsent(pair.before, _ -> Collections.newSetFromMap(new IdentityHashMap<>()))
              .add(pair.after);
      var changed = isNew ? changedKeyword(pair) : Optional.<String>empty();
      if (changed.isPresent()) {
        return Optional.of(pair.place + changed.get());
      }
    }
    return Optional.empty();
  }

  private Optional<String> changedKeyword(Pair schemas) {
    if (!schemas.before.isObject() || !schemas.after.isObject()) {
      boolean isSame =
          schemas.before.equals(schemas.after)
              || (allowsAll(schemas.before) && allowsAll(schemas.after));
      return isSame ? Optional.empty() : Optional.of("");
    }
    return Stream.concat(rules(schemas.before), rules(schemas.after))
        .distinct()
        .filter(keyword -> !keeps(schemas, keyword))
        .findFirst()
        .map(keyword -> "/" + keyword);
  }

  /** Compares one keyword, and leaves the schemas inside it for later. */
  private boolean keeps(Pair schemas, String keyword) {
    var old = schemas.before.path(keyword);
    var now = schemas.after.path(keyword);
    var place = schemas.place + "/" + keyword;
    boolean isCondition = schemas.isCondition || CONDITIONS.contains(keyword);
    if (SchemaKeywords.NAMING.contains(keyword)) {
      names(old)
          .forEach(name ->
              open.add(new Pair(old.path(name), now.path(name), isCondition, place + "/" + name)));
      return names(now).allMatch(name -> old.has(name) || mayAdd(schemas, keyword, name));
    }
    if (old.isMissingNode() || now.isMissingNode()) {
      return false;
    }
    if (keyword.equals("$ref") && followsReferences) {
      return open.add(
          new Pair(target(old, before), target(now, after), isCondition, schemas.place));
    }
    if (SchemaKeywords.NESTING.contains(keyword)) {
      var olds = items(old);
      var nows = items(now);
      IntStream.range(0, Math.min(olds.size(), nows.size()))
          .forEach(i ->
              open.add(
                  new Pair(
                      olds.get(i),
                      nows.get(i),
                      isCondition,
                      now.isArray() ? place + "/" + i : place)));
      return olds.size() == nows.size();
    }
    return UNORDERED.contains(keyword)
        ? Set.copyOf(items(old)).equals(Set.copyOf(items(now)))
        : old.equals(now);
  }

  private static boolean mayAdd(Pair schemas, String keyword, String name) {
    return SchemaKeywords.CONTAINERS.contains(keyword)
        || (keyword.equals("properties")
            && !schemas.isCondition
            && schemas
                .after
                .path("required")
                .valueStream()
                .noneMatch(each -> each.asText().equals(name)));
  }

  private Stream<String> rules(JsonNode schema) {
    return names(schema)
        .filter(keyword -> !SchemaKeywords.isAnnotation(keyword) && !keyword.equals("$schema"))
        .filter(keyword ->
            !followsReferences
                || !(keyword.equals("$id") || SchemaKeywords.CONTAINERS.contains(keyword)));
  }

  private boolean allowsAll(JsonNode schema) {
    return schema.isObject() ? rules(schema).findAny().isEmpty() : schema.booleanValue();
  }

  /** Skips schemas that are nothing but a reference. */
  private JsonNode follow(JsonNode schema, JsonNode root) {
    Set<String> followed = new HashSet<>();
    var at = schema;
    while (followsReferences
        && rules(at).toList().equals(List.of("$ref"))
        && followed.add(at.path("$ref").asText())) {
      at = target(at.path("$ref"), root);
    }
    return at;
  }

  private static JsonNode target(JsonNode reference, JsonNode root) {
    return root.at(SchemaIndex.decode(reference.asText().substring(1)));
  }

  /**
   * Anchors and inner IDs change what a reference means, so such schemas are compared as written.
   */
  private static boolean hasOnlyPointers(JsonNode root) {
    return SchemaKeywords.all(Element.of(root))
        .allMatch(schema ->
            schema.node().path("$ref").asText("#").matches("(?s)#(/.*)?")
                && !schema.node().has("$dynamicRef")
                && (schema.pointer().matches() || !schema.node().has("$id")));
  }

  private static Stream<String> names(JsonNode object) {
    return object.propertyStream().map(Map.Entry::getKey);
  }

  private static List<JsonNode> items(JsonNode value) {
    return value.isArray() ? value.valueStream().toList() : List.of(value);
  }
}
