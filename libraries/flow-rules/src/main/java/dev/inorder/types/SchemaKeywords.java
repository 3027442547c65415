package dev.inorder.types;

import dev.inorder.types.internal.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** What the keywords of all drafts of JSON Schema hold. */
final class SchemaKeywords {
  /** These hold a schema or a list of schemas. */
  static final Set<String> NESTING =
      words(
          "additionalItems additionalProperties allOf anyOf contains contentSchema else if items not oneOf prefixItems propertyNames then unevaluatedItems unevaluatedProperties");

  /** These hold schemas by name. */
  static final Set<String> NAMING =
      words("$defs definitions dependencies dependentSchemas patternProperties properties");

  /** These hold schemas only for references to find. */
  static final Set<String> CONTAINERS = words("$defs definitions");

  /** These and {@code x-} keywords never decide whether a payload is valid. */
  private static final Set<String> ANNOTATIONS =
      words(
          "$comment contentEncoding contentMediaType contentSchema default deprecated description examples format readOnly title writeOnly");

  /** Annotations of OpenAPI, editors and code generators. */
  static final Set<String> OF_TOOLS =
      words(
          "discriminator example externalDocs xml allowComments allowTrailingCommas defaultSnippets deprecationMessage doNotSuggest enumDescriptions enumNames errorMessage existingJavaType javaEnumNames javaInterfaces javaName javaType markdownDeprecationMessage markdownDescription markdownEnumDescriptions meta:enum patternErrorMessage propertyOrder tsEnumNames tsType");

  private SchemaKeywords() {}

  static Set<String> words(String text) {
    return Set.of(text.split(" "));
  }

  static boolean isAnnotation(String keyword) {
    return ANNOTATIONS.contains(keyword) || keyword.startsWith("x-");
  }

  /** The schemas directly inside a schema, apart from {@code true} and {@code false}. */
  static List<Element> subschemas(Element schema) {
    return !schema.node().isObject()
        ? List.of()
        : schema.members().stream()
            .flatMap(SchemaKeywords::held)
            .filter(each -> each.node().isObject())
            .toList();
  }

  private static Stream<Element> held(Element keyword) {
    if (NAMING.contains(keyword.key())) {
      return keyword.children();
    }
    if (NESTING.contains(keyword.key())) {
      return keyword.node().isArray() ? keyword.children() : Stream.of(keyword);
    }
    return Stream.empty();
  }

  /** A schema and all schemas inside it. */
  static Stream<Element> all(Element schema) {
    return Stream.concat(
        Stream.of(schema), subschemas(schema).stream().flatMap(SchemaKeywords::all));
  }

  /** An error that names the place where a value was written. */
  static InvalidFlowType invalid(Element value, String reason) {
    var origin = value.origin();
    return origin.invalid(
        "invalid schema%s: %s"
            .formatted(origin.pointer().matches() ? "" : " at " + origin.pointer(), reason));
  }
}
