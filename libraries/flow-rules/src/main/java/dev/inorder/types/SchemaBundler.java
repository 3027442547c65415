package dev.inorder.types;

import static dev.inorder.types.SchemaKeywords.invalid;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.types.internal.Element;
import dev.inorder.types.internal.YamlReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Rewrites a schema of another draft, of OpenAPI or in several files as one schema of 2020-12 with
 * the same meaning. Only that form is stored, so whoever reads a definition needs no file and no
 * second dialect.
 */
final class SchemaBundler {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Set<String> DYNAMIC_REFERENCES =
      SchemaKeywords.words("$dynamicRef $recursiveRef");

  /** Every reference becomes a pointer, so these have done their work. */
  private static final Set<String> RESOLVED =
      SchemaKeywords.words(
          "$anchor $defs $dynamicAnchor $id $recursiveAnchor $schema $vocabulary definitions");

  private static final Set<String> FOREIGN =
      SchemaKeywords.words("$recursiveAnchor $recursiveRef additionalItems id nullable");

  /** With one of these, adding null to {@code type} and {@code enum} may not be enough. */
  private static final Set<String> COMBINING =
      SchemaKeywords.words("$dynamicRef $recursiveRef $ref allOf anyOf const if not oneOf");

  private final Element root;
  private final SchemaIndex index;
  private final Map<SchemaIndex.Location, String> names = new HashMap<>();
  private final List<Element> targets = new ArrayList<>();
  private final List<Element> dynamic = new ArrayList<>();
  private int schemas;

  SchemaBundler(Element root, SchemaIndex index) {
    this.root = root;
    this.index = index;
  }

  /** False for a self-contained schema of 2020-12, which is stored as it is written. */
  static boolean isNeeded(Element root) {
    boolean hasBase = root.node().path("$id").asText().contains(":");
    return SchemaKeywords.all(root)
        .map(Element::node)
        .anyMatch(schema ->
            isForeign(schema)
                || !schema.path("$ref").asText("#").startsWith("#")
                || schema.path("$ref").isNull()
                || (schema.has("$id") && !hasBase && !schema.path("$id").asText().contains(":")));
  }

  private static boolean isForeign(JsonNode schema) {
    return !schema.path("$schema").asText(SchemaCompiler.DIALECT).startsWith(SchemaCompiler.DIALECT)
        || schema.path("items").isArray()
        || schema.path("exclusiveMinimum").isBoolean()
        || schema.path("exclusiveMaximum").isBoolean()
        || schema
            .propertyStream()
            .map(Map.Entry::getKey)
            .anyMatch(key -> FOREIGN.contains(key) || SchemaKeywords.OF_TOOLS.contains(key));
  }

  JsonNode bundle() {
    var bundled = translate(root, root);
    for (int i = 0; i < targets.size(); i++) {
      var name = name(targets.get(i));
      bundled
          .withObjectProperty("$defs")
          .set(name, translate(targets.get(i), root.get("$defs").get(name)));
    }
    for (var schema : dynamic) {
      for (var keyword : DYNAMIC_REFERENCES) {
        if (schema.node().has(keyword)
            && (schema.node().has("$ref") || index.isOverridden(schema, keyword))) {
          throw invalid(
              schema.get(keyword),
              keyword + " is not supported beside $ref or with several possible targets; use $ref");
        }
      }
    }
    return bundled;
  }

  /** Translates a schema for the place {@code to} in the definition. */
  private JsonNode translate(Element schema, Element to) {
    to.comesFrom(schema);
    if (++schemas > FlowType.DEFINITION_BYTES / 2) {
      throw root.invalid(YamlReader.SIZE_RULE);
    }
    if (!schema.node().isObject()) {
      return schema.node();
    }
    var nullable = schema.get("nullable");
    if (nullable.isPresent() && !nullable.node().isBoolean()) {
      throw invalid(nullable, "it must be true or false");
    }
    if (!nullable.node().asBoolean()) {
      return keywords(schema, to);
    }
    if (COMBINING.stream().noneMatch(schema.node()::has)) {
      return withNull(keywords(schema, to));
    }
    var unlessNull = NODES.objectNode();
    unlessNull.putObject("if").put("type", "null");
    to.get("else").comesFrom(schema);
    return unlessNull.set("else", keywords(schema, to.get("else")));
  }

  private static ObjectNode withNull(ObjectNode schema) {
    if (schema.path("type").isTextual()) {
      schema.set("type", NODES.arrayNode().add(schema.get("type")));
    }
    Map.of("type", NODES.textNode("null"), "enum", NODES.nullNode())
        .forEach((keyword, value) -> {
          if (schema.path(keyword) instanceof ArrayNode list
              && list.valueStream().noneMatch(value::equals)) {
            schema.set(keyword, list.deepCopy().add(value));
          }
        });
    return schema;
  }

  private ObjectNode keywords(Element schema, Element to) {
    var result = NODES.objectNode();
    var draft = index.draft(schema);
    boolean isReferenceOnly = draft.isReferenceExclusive() && schema.node().has("$ref");
    for (var keyword : schema.members()) {
      var name = keyword.key();
      if (isDropped(keyword) || (isReferenceOnly && !name.equals("$ref"))) {
        continue;
      }
      draft.check(keyword);
      if (name.equals("$ref") || DYNAMIC_REFERENCES.contains(name)) {
        result.put("$ref", pointerTo(schema, name));
      } else {
        renamed(name, schema.node()).ifPresent(now -> result.set(now, value(keyword, to.get(now))));
      }
    }
    for (var bound :
        Map.of("minimum", "exclusiveMinimum", "maximum", "exclusiveMaximum").entrySet()) {
      if (result.path(bound.getValue()).isBoolean()
          && result.remove(bound.getValue()).asBoolean()
          && result.has(bound.getKey())) {
        result.set(bound.getValue(), result.remove(bound.getKey()));
      }
    }
    return result;
  }

  /** Older drafts and tools also give annotations values that 2020-12 does not allow. */
  private static boolean isDropped(Element keyword) {
    var value = keyword.node();
    return switch (keyword.key()) {
      case "nullable" -> true;
      case "id" -> value.isTextual();
      case "examples" -> !value.isArray();
      case "deprecated", "readOnly", "writeOnly" -> !value.isBoolean();
      case "$comment", "description", "title" -> value.isNull() || value.isArray();
      default ->
          RESOLVED.contains(keyword.key()) || SchemaKeywords.OF_TOOLS.contains(keyword.key());
    };
  }

  /**
   * Before 2020-12, a tuple was a list under {@code items}, followed by {@code additionalItems}.
   */
  private static Optional<String> renamed(String keyword, JsonNode schema) {
    if (schema.has("prefixItems")) {
      return Optional.of(keyword);
    }
    boolean isTuple = schema.path("items").isArray();
    return switch (keyword) {
      case "items" ->
          Optional.of(isTuple ? "prefixItems" : "items")
              .filter(now -> !isTuple || !schema.get("items").isEmpty());
      case "additionalItems" -> Optional.of("items").filter(now -> isTuple);
      default -> Optional.of(keyword);
    };
  }

  private JsonNode value(Element keyword, Element to) {
    to.comesFrom(keyword);
    if (SchemaKeywords.NAMING.contains(keyword.key()) && keyword.node().isObject()) {
      var named = NODES.objectNode();
      keyword.members().forEach(each -> named.set(each.key(), translate(each, to.get(each.key()))));
      return named;
    }
    if (!SchemaKeywords.NESTING.contains(keyword.key())) {
      return keyword.node();
    }
    if (!keyword.node().isArray()) {
      return translate(keyword, to);
    }
    return NODES
        .arrayNode()
        .addAll(keyword.children().map(each -> translate(each, to.get(each.key()))).toList());
  }

  private String pointerTo(Element schema, String keyword) {
    var target = index.resolve(schema, keyword);
    if (DYNAMIC_REFERENCES.contains(keyword)) {
      dynamic.add(schema);
    }
    return SchemaIndex.Location.of(target).equals(SchemaIndex.Location.of(root))
        ? "#"
        : "#/$defs/" + name(target);
  }

  /** The name of a target under {@code $defs}; its first use puts it in line for translation. */
  private String name(Element target) {
    return names.computeIfAbsent(
        SchemaIndex.Location.of(target),
        place -> {
          targets.add(target);
          var plain =
              (target.pointer().matches() ? target.fileName() : target.key())
                  .replaceAll("[^\\w.-]|^$", "_");
          return names.containsValue(plain) ? plain + "@" + targets.size() : plain;
        });
  }
}
