package dev.inorder.types;

import dev.inorder.types.internal.Element;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A version of JSON Schema. */
enum Draft {
  DRAFT_04("draft-04", ""),
  DRAFT_06("draft-06", "const contains propertyNames"),
  DRAFT_07("draft-07", "if then else"),
  DRAFT_2019(
      "2019-09",
      "dependentRequired dependentSchemas maxContains minContains unevaluatedItems unevaluatedProperties $recursiveRef"),
  DRAFT_2020("2020-12", "prefixItems $dynamicRef");

  private static final Pattern ADDRESS =
      Pattern.compile("https?://json-schema\\.org/(?:draft/)?([^/]+)/schema[#/]*");
  private static final Pattern LATEST =
      Pattern.compile(
          "https?://(json-schema\\.org/schema|spec\\.openapis\\.org/oas/3\\.[12]/dialect/.*)#?");

  private final String title;
  private final String newKeywords;

  Draft(String title, String newKeywords) {
    this.title = title;
    this.newKeywords = newKeywords;
  }

  /** The draft that a {@code $schema} names. */
  static Draft of(Element declared) {
    var text = declared.node().asText();
    var address = ADDRESS.matcher(text);
    var title = address.matches() ? address.group(1) : "";
    return Stream.of(values())
        .filter(draft -> draft.title.equals(title))
        .findFirst()
        .or(() -> Optional.of(DRAFT_2020).filter(unused -> LATEST.matcher(text).matches()))
        .orElseThrow(() ->
            SchemaKeywords.invalid(
                declared,
                "%s is not supported; name draft-04, draft-06, draft-07, 2019-09 or 2020-12, as in https://json-schema.org/draft/2020-12/schema"
                    .formatted(declared.node())));
  }

  /** Whether the keywords beside a {@code $ref} are ignored. */
  boolean isReferenceExclusive() {
    return compareTo(DRAFT_07) <= 0;
  }

  /** Refuses a keyword of a later draft, which this one would ignore. */
  void check(Element keyword) {
    for (var later : values()) {
      if (later.compareTo(this) > 0
          && SchemaKeywords.words(later.newKeywords).contains(keyword.key())) {
        throw SchemaKeywords.invalid(
            keyword,
            "%s has no effect in %s; remove it, or change $schema to %s"
                .formatted(keyword.key(), title, later.title));
      }
    }
  }
}
