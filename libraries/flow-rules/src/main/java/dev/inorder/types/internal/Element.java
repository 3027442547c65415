package dev.inorder.types.internal;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.types.InvalidFlowType;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A value in a definition, which knows its line for error messages.
 *
 * @param pointer its place in the document
 */
public record Element(JsonNode node, JsonPointer pointer, Source source) {
  /** What is known of a document's values, by JSON pointer. */
  public static final class Source {
    final Map<String, Integer> lines = new HashMap<>();
    final Set<String> anchored = new HashSet<>();
    private final Map<String, Element> origins = new HashMap<>();
    private Optional<Path> file = Optional.empty();
  }

  /** A document without lines. */
  public static Element of(JsonNode root) {
    return new Element(root, JsonPointer.empty(), new Source());
  }

  /** Makes the errors of this document name its file. */
  public Element in(Path file) {
    source.file = Optional.of(file);
    return this;
  }

  /** Another value in this one's place. */
  public Element with(JsonNode other) {
    return new Element(other, pointer, source);
  }

  /** Records that this place was filled from another, to which its errors then point. */
  public void comesFrom(Element origin) {
    source.origins.put(pointer.toString(), origin);
  }

  /** This value where its author wrote it. */
  public Element origin() {
    for (var known = pointer; known != null; known = known.head()) {
      var origin = source.origins.get(known.toString());
      if (origin != null) {
        return origin.at(pointer.toString().substring(known.toString().length()));
      }
    }
    return this;
  }

  /** Whether this value or one inside it has a YAML anchor. */
  public boolean holdsAnchor() {
    return source.anchored.stream().anyMatch(at -> (at + "/").startsWith(pointer + "/"));
  }

  public Element get(String key) {
    return new Element(node.path(key), pointer.appendProperty(key), source);
  }

  public Element at(String relative) {
    var path = JsonPointer.compile(relative);
    return new Element(node.at(path), pointer.append(path), source);
  }

  /** Finds a mapping by identity, here or below. */
  @SuppressWarnings("ReferenceEquality")
  public Optional<Element> find(JsonNode wanted) {
    return descendants().filter(element -> element.node == wanted).findFirst();
  }

  private Stream<Element> descendants() {
    return Stream.concat(Stream.of(this), children().flatMap(Element::descendants));
  }

  /** The elements of a list, or the members of a mapping. */
  public Stream<Element> children() {
    return node.isArray()
        ? IntStream.range(0, node.size()).mapToObj(i -> at("/" + i))
        : node.propertyStream().map(member -> get(member.getKey()));
  }

  /** The name of the document's file; empty if its errors name none. */
  public String fileName() {
    return source.file.map(Path::getFileName).map(Path::toString).orElse("");
  }

  public String key() {
    return pointer.matches() ? "the definition" : pointer.last().getMatchingProperty();
  }

  public boolean isPresent() {
    return !node.isMissingNode() && !node.isNull();
  }

  /** The members of a mapping; none if it is absent. */
  public List<Element> members() {
    if (isPresent() && !node.isObject()) {
      throw invalid(key() + " must be a mapping of keys to values" + butIs());
    }
    return node.propertyStream().map(member -> get(member.getKey())).toList();
  }

  public void allowKeys(String... keys) {
    for (var member : members()) {
      if (!List.of(keys).contains(member.key())) {
        var unknown =
            "unknown key \"%s\"; expected one of %s"
                .formatted(member.key(), String.join(", ", keys));
        throw member.invalid(member.commentFault().orElse(unknown));
      }
    }
  }

  /** Names the cause of an unknown key that is really a comment in another syntax. */
  public Optional<String> commentFault() {
    return key().startsWith("//") || key().startsWith("/*")
        ? Optional.of(
            "this comment is read as a key; comments start with # in YAML, and with an unquoted // or /* in JSON whose keys are in double quotes")
        : Optional.empty();
  }

  /** Ends a rule that this value breaks by its type. */
  public String butIs() {
    return ", but is "
        + switch (node.getNodeType()) {
          case OBJECT -> "a mapping";
          case ARRAY -> "a list";
          case NUMBER -> "a number";
          case BOOLEAN -> "a boolean";
          case NULL, MISSING -> "empty";
          case STRING, BINARY, POJO -> "a string";
        };
  }

  public String text() {
    if (!isPresent() || !node.isValueNode()) {
      throw invalid(
          key() + (node.isMissingNode() ? " is missing" : " must be followed by a name" + butIs()));
    }
    return node.asText();
  }

  public InvalidFlowType invalid(String reason) {
    var known = pointer;
    while (!known.matches() && !source.lines.containsKey(known.toString())) {
      known = known.head();
    }
    var fault = new InvalidFlowType(source.lines.getOrDefault(known.toString(), 1), reason);
    return source.file.map(fault::in).orElse(fault);
  }
}
