package dev.inorder.types;

import static dev.inorder.types.SchemaKeywords.invalid;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.inorder.types.internal.Element;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the schema that a reference names: by pointer, anchor or ID, or in a file. */
final class SchemaIndex {
  private static final URI WITHOUT_FILE = URI.create("inorder:/definition");
  private static final String RECURSIVE = "$recursiveAnchor";

  private final Optional<FlowFolder> folder;
  private final Map<Location, Scope> scopes = new HashMap<>();
  private final Map<URI, Element> resources = new HashMap<>();
  private final Map<Anchor, Element> anchors = new HashMap<>();
  private final List<String> dynamicAnchors = new ArrayList<>();

  /** Identifies a value; two YAML aliases of one value are two places. */
  record Location(Element.Source document, String pointer) {
    static Location of(Element value) {
      return new Location(value.source(), value.pointer().toString());
    }
  }

  private record Anchor(Location resource, String name) {}

  /**
   * What a schema inherits.
   *
   * @param resource what {@code #} means
   */
  private record Scope(Element resource, URI base, Draft draft, Optional<Path> file) {}

  /** Without a folder, no file can be referred to. */
  SchemaIndex(Element root, Optional<Path> file, Optional<FlowFolder> folder) {
    this.folder = folder;
    add(root, new Scope(root, file.map(Path::toUri).orElse(WITHOUT_FILE), Draft.DRAFT_2020, file));
  }

  Draft draft(Element schema) {
    return scope(schema).draft;
  }

  /** The target of the reference that a keyword of a schema holds. */
  Element resolve(Element schema, String keyword) {
    var reference = schema.get(keyword);
    if (!reference.node().isTextual()) {
      throw invalid(reference, "it must be text; in YAML, quote a value that starts with #");
    }
    var parts = reference.text().split("#", 2);
    var resource = parts[0].isEmpty() ? scope(schema).resource : resource(reference, parts[0]);
    var fragment = parts.length == 1 ? "" : decode(parts[1]);
    var target =
        fragment.isEmpty() || fragment.startsWith("/")
            ? resource.at(fragment)
            : anchors.get(new Anchor(Location.of(resource), fragment));
    if (target == null || !target.isPresent()) {
      throw invalid(
          reference,
          reference.node()
              + " does not exist"
              + (parts[0].isEmpty() ? "; # is the schema that contains the reference" : ""));
    }
    add(target, scope(target)); // It may lie outside any schema, as in an OpenAPI document.
    return target;
  }

  /** Whether the target of a dynamic reference depends on the way that led to it. */
  boolean isOverridden(Element schema, String keyword) {
    var target = resolve(schema, keyword).node();
    var name =
        target.path(RECURSIVE).asBoolean() ? RECURSIVE : target.path("$dynamicAnchor").asText();
    return Collections.frequency(dynamicAnchors, name) > 1;
  }

  private Scope scope(Element value) {
    var at = value.pointer();
    while (!scopes.containsKey(new Location(value.source(), at.toString()))) {
      at = at.head();
    }
    return requireNonNull(scopes.get(new Location(value.source(), at.toString())));
  }

  private void add(Element schema, Scope outer) {
    if (scopes.containsKey(Location.of(schema))) {
      return;
    }
    var scope = enter(schema, outer);
    scopes.put(Location.of(schema), scope);
    for (var keyword : List.of("$anchor", "$dynamicAnchor")) {
      if (schema.node().path(keyword).isTextual()) {
        anchors.put(new Anchor(Location.of(scope.resource), schema.get(keyword).text()), schema);
      }
    }
    if (schema.node().has("$dynamicAnchor") || schema.node().path(RECURSIVE).asBoolean()) {
      dynamicAnchors.add(schema.node().path("$dynamicAnchor").asText(RECURSIVE));
    }
    SchemaKeywords.subschemas(schema).forEach(inner -> add(inner, scope));
  }

  private Scope enter(Element schema, Scope outer) {
    var draft = schema.node().has("$schema") ? Draft.of(schema.get("$schema")) : outer.draft;
    var id = schema.get(draft == Draft.DRAFT_04 && schema.node().has("id") ? "id" : "$id");
    boolean isRoot = Location.of(schema).equals(Location.of(outer.resource));
    if (!id.node().isTextual()
        || (draft.isReferenceExclusive() && schema.node().has("$ref") && !isRoot)) {
      return new Scope(outer.resource, outer.base, draft, outer.file);
    }
    var parts = id.text().split("#", 2);
    var scope = new Scope(outer.resource, outer.base, draft, outer.file);
    if (!parts[0].isEmpty()) {
      scope = new Scope(schema, outer.base.resolve(address(id, parts[0])), draft, outer.file);
      resources.putIfAbsent(scope.base, schema);
    }
    if (parts.length == 2) {
      anchors.put(new Anchor(Location.of(scope.resource), parts[1]), schema);
    }
    return scope;
  }

  private Element resource(Element reference, String text) {
    var scope = scope(reference);
    var written = address(reference, text);
    var full = scope.base.resolve(written);
    if (resources.containsKey(full)) {
      return resources.get(full);
    }
    if (!written.isAbsolute() && written.getAuthority() == null) {
      return load(reference, written.getPath());
    }
    // Published schemas refer to their neighbours by ID.
    var name = text.substring(text.lastIndexOf('/') + 1);
    if (folder.isPresent()
        && name.matches("[\\w.-]+")
        && scope
            .file
            .map(file -> file.resolveSibling(name))
            .filter(Files::isRegularFile)
            .isPresent()) {
      load(reference, name);
    }
    return Optional.ofNullable(resources.get(full))
        .orElseThrow(() ->
            invalid(
                reference,
                "%s is a network address, which is never fetched; copy the schema into the flows folder and write its relative path"
                    .formatted(reference.node())));
  }

  private Element load(Element reference, String path) {
    var scope = scope(reference);
    if (folder.isEmpty() || scope.file.isEmpty()) {
      throw invalid(
          reference,
          "%s is a file, which a request cannot bring along; use inorder types register or the flows folder, which bundle it"
              .formatted(reference.node()));
    }
    var file = folder.get().locate(scope.file.get(), path, reason -> invalid(reference, reason));
    var root = folder.get().schemaFile(file);
    add(root, new Scope(root, file.toUri(), scope.draft, Optional.of(file)));
    return root;
  }

  private static URI address(Element at, String text) {
    try {
      return new URI(text.replace(" ", "%20").replace('\\', '/'));
    } catch (URISyntaxException e) {
      throw invalid(at, "%s is not a path or a URI: %s".formatted(at.node(), e.getReason()));
    }
  }

  /** Undoes percent-encoding; a stray % stands for itself. */
  static String decode(String fragment) {
    return URLDecoder.decode(
        fragment.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }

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
          .or(() -> Optional.of(DRAFT_2020).filter(_ -> LATEST.matcher(text).matches()))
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
}
