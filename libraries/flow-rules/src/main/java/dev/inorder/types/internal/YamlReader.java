package dev.inorder.types.internal;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Limits;
import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads one YAML 1.2 or JSON document into a tree, within limits of size and depth. */
public final class YamlReader {
  public static final String SIZE_RULE =
      "a definition may be at most "
          + FlowType.DEFINITION_BYTES
          + " bytes, also with its aliases expanded and its schema files bundled";

  private static final int PATH_CHARACTERS = 1024;
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final Iterator<Event> events;
  private final Rules rules;
  private final Element.Source source = new Element.Source();
  private final Map<Anchor, JsonNode> anchors = new HashMap<>();
  private int line = 1;
  private int aliasedCharacters;

  /** The size limit of a document, and the meaning of unquoted text. */
  public enum Rules {
    DEFINITION(FlowType.DEFINITION_BYTES, SIZE_RULE),

    /** For definitions that were stored when {@code <<} was a key like any other. */
    WITHOUT_MERGE_KEYS(FlowType.DEFINITION_BYTES, SIZE_RULE),

    /** For settings: numbers and booleans stay text, because a token may look like one. */
    CONFIGURATION(FlowType.DEFINITION_BYTES, SIZE_RULE),

    /** Only the parts of such a file that a definition refers to are stored. */
    SCHEMA_FILE(4 << 20, "a schema file may be at most 4 MiB, also with its aliases expanded");

    private final int bytes;
    private final String sizeRule;

    Rules(int bytes, String sizeRule) {
      this.bytes = bytes;
      this.sizeRule = sizeRule;
    }

    public int bytes() {
      return bytes;
    }

    /** In settings, a long word in the wrong place may be a secret. */
    private String shown(String word) {
      return this == CONFIGURATION && word.matches("(?s)(?=.*[^a-z_-]).{6,}|.{16,}") ? "…" : word;
    }

    /** The place of a key that is about to be added to an object. */
    JsonPointer member(ObjectNode object, JsonPointer at, String key, int line) {
      if (object.has(key)) {
        throw new InvalidFlowType(line, "the key \"%s\" is given twice".formatted(shown(key)));
      }
      var member = at.appendProperty(key);
      if (member.length() > PATH_CHARACTERS) {
        throw new InvalidFlowType(
            line,
            "the keys on the path to a value may have at most %d characters in total"
                .formatted(PATH_CHARACTERS));
      }
      return member;
    }
  }

  private YamlReader(String text, Rules rules) {
    // The library fails on a surrogate pair that its buffer splits.
    var settings =
        LoadSettings.builder()
            .setBufferSize(text.length() + 1)
            .setCodePointLimit(Integer.MAX_VALUE)
            .build();
    this.events = new Parse(settings).parseString(text).iterator();
    this.rules = rules;
  }

  public static Element read(byte[] bytes, Rules rules) {
    return read(bytes, rules, UnaryOperator.identity());
  }

  /** Reads the document after a change to its text, which must keep the lines. */
  public static Element read(byte[] bytes, Rules rules, UnaryOperator<String> prepare) {
    if (bytes.length > rules.bytes) {
      throw new InvalidFlowType(1, rules.sizeRule);
    }
    var text = prepare.apply(YamlText.decode(bytes));
    if (JsonReader.isJson(text)) {
      return JsonReader.read(text, rules);
    }
    var reader = new YamlReader(text, rules);
    try {
      return reader.document();
    } catch (MarkedYamlEngineException e) {
      var start =
          e.getContextMark()
              .map(mark -> " (%s from line %d)".formatted(e.getContext(), line(mark)))
              .orElse("");
      int line = e.getProblemMark().map(YamlReader::line).orElse(reader.line);
      throw new InvalidFlowType(
          line,
          "syntax error: " + reader.problem(e.getProblem()) + start + YamlText.hint(text, line));
    } catch (ReaderException e) {
      throw new InvalidFlowType(
          YamlText.lineOf(text, e.getCodePoint()),
          "the character U+%04X is not allowed".formatted(e.getCodePoint()));
    } catch (YamlEngineException | IllegalArgumentException e) {
      throw reader.invalid("syntax error: " + reader.problem(e.getMessage()));
    }
  }

  /** The library quotes a tag or an escape sequence, which in settings may be part of a secret. */
  private String problem(@Nullable String message) {
    var text = String.valueOf(message);
    return rules == Rules.CONFIGURATION
        ? text.replaceFirst("(?s)(?<=tag handle|but found:|input string:) .*", " …")
        : text;
  }

  /** Templates leave empty documents before and after the real one. */
  private Element document() {
    JsonNode root = NODES.nullNode();
    next();
    while (next().getEventId() != Event.ID.StreamEnd) {
      int start = line;
      var first = next();
      if (!(first instanceof ScalarEvent scalar && scalar.getValue().isEmpty())) {
        if (!root.isNull()) {
          throw new InvalidFlowType(
              start, "a second document starts here; give each one a file of its own");
        }
        root = value(first, JsonPointer.empty(), 1);
      }
      next();
    }
    return new Element(root, JsonPointer.empty(), source);
  }

  private JsonNode value(Event event, JsonPointer at, int depth) {
    source.lines.putIfAbsent(at.toString(), line);
    if (event instanceof AliasEvent alias) {
      return resolve(alias.getAlias());
    }
    var value =
        event instanceof ScalarEvent scalar
            ? scalar(scalar)
            : collection((CollectionStartEvent) event, at, depth);
    ((NodeEvent) event)
        .getAnchor()
        .ifPresent(anchor -> {
          anchors.put(anchor, value);
          source.anchored.add(at.toString());
        });
    return value;
  }

  private JsonNode scalar(ScalarEvent scalar) {
    return rules == Rules.CONFIGURATION
        ? YamlScalars.verbatim(scalar, line)
        : YamlScalars.read(scalar, line);
  }

  private JsonNode collection(CollectionStartEvent start, JsonPointer at, int depth) {
    YamlScalars.tag(start.getTag(), List.of("map", "seq"), line);
    if (depth > Limits.PAYLOAD_DEPTH) {
      throw tooDeep(line);
    }
    if (start instanceof MappingStartEvent) {
      return mapping(at, depth);
    }
    var array = NODES.arrayNode();
    for (var event = next(); event.getEventId() != Event.ID.SequenceEnd; event = next()) {
      array.add(value(event, at.appendIndex(array.size()), depth + 1));
    }
    return array;
  }

  private JsonNode mapping(JsonPointer at, int depth) {
    var object = NODES.objectNode();
    var merged = NODES.objectNode();
    for (var event = next(); event.getEventId() != Event.ID.MappingEnd; event = next()) {
      if (!(event instanceof ScalarEvent key)) {
        throw invalid(
            "a key must be text; quote it, and fill in any template such as {{ name }} first");
      }
      if (isMergeKey(key)) {
        merge(value(next(), at.appendProperty("<<"), depth + 1), merged);
        continue;
      }
      var member = rules.member(object, at, key.getValue(), line);
      source.lines.put(member.toString(), line);
      key.getAnchor().ifPresent(anchor -> anchors.put(anchor, NODES.textNode(key.getValue())));
      object.set(key.getValue(), value(next(), member, depth + 1));
    }
    return merged.setAll(object);
  }

  private boolean isMergeKey(ScalarEvent key) {
    return rules != Rules.WITHOUT_MERGE_KEYS
        && key.getValue().equals("<<")
        && key.getTag().map(tag -> tag.endsWith(":merge")).orElse(key.isPlain());
  }

  /** Of several mappings, the first that has a key decides its value. */
  private void merge(JsonNode value, ObjectNode into) {
    for (var mapping : value.isArray() ? value : List.of(value)) {
      if (!mapping.isObject()) {
        throw invalid("the merge key << needs a mapping, as in <<: *name or <<: [*one, *two]");
      }
      mapping.properties().forEach(member -> into.putIfAbsent(member.getKey(), member.getValue()));
    }
  }

  private JsonNode resolve(Anchor alias) {
    var value = anchors.get(alias);
    if (value == null) {
      throw invalid(
          "the alias *%s has no complete anchor before it; quote text that starts with *"
              .formatted(rules.shown(alias.getValue())));
    }
    if (depth(value) > Limits.PAYLOAD_DEPTH) {
      throw tooDeep(line);
    }
    aliasedCharacters += JsonTrees.write(value).length();
    if (aliasedCharacters > rules.bytes) {
      throw invalid(rules.sizeRule);
    }
    return value;
  }

  private static int depth(JsonNode node) {
    return node.valueStream().mapToInt(child -> 1 + depth(child)).max().orElse(0);
  }

  private Event next() {
    var event = events.next();
    line = event.getStartMark().map(YamlReader::line).orElse(line);
    return event;
  }

  private static int line(Mark mark) {
    return mark.getLine() + 1;
  }

  static InvalidFlowType tooDeep(int line) {
    return new InvalidFlowType(
        line, "a definition may be nested at most " + Limits.PAYLOAD_DEPTH + " levels deep");
  }

  private InvalidFlowType invalid(String reason) {
    return new InvalidFlowType(line, reason);
  }
}
