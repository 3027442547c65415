package dev.inorder.types.internal;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.event.ExactNumber;
import dev.inorder.event.Limits;
import dev.inorder.event.StrictJson;
import dev.inorder.types.FlowType;
import dev.inorder.types.InvalidFlowType;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads one YAML 1.2 or JSON document into a tree, within limits of size, depth and aliases. */
public final class YamlReader {
  public static final String SIZE_RULE =
      "a definition may be at most "
          + FlowType.DEFINITION_BYTES
          + " bytes, before and after its aliases are expanded";

  private static final int ALIASES = 50;
  private static final int PATH_CHARACTERS = 1024;
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");
  private static final LoadSettings SETTINGS =
      LoadSettings.builder().setBufferSize(FlowType.DEFINITION_BYTES + 1).build();

  private final Iterator<Event> events;
  private final Map<String, Integer> lines = new HashMap<>();
  private final Map<Anchor, JsonNode> anchors = new HashMap<>();
  private int line = 1;
  private int aliases;
  private int aliasedCharacters;

  private YamlReader(String text) {
    this.events = new Parse(SETTINGS).parseString(text).iterator();
  }

  public static Element read(byte[] bytes) {
    return read(bytes, UnaryOperator.identity());
  }

  /** Reads the document after a change to its text, which must keep the lines. */
  public static Element read(byte[] bytes, UnaryOperator<String> prepare) {
    if (bytes.length > FlowType.DEFINITION_BYTES) {
      throw new InvalidFlowType(1, SIZE_RULE);
    }
    var text = prepare.apply(decode(bytes));
    // JSON allows tabs only as white space, where YAML does not.
    var reader = new YamlReader(text.strip().startsWith("{") ? text.replace('\t', ' ') : text);
    try {
      return reader.document();
    } catch (MarkedYamlEngineException e) {
      var start =
          e.getContextMark()
              .map(mark -> " (%s from line %d)".formatted(e.getContext(), line(mark)))
              .orElse("");
      throw new InvalidFlowType(
          e.getProblemMark().map(YamlReader::line).orElse(reader.line),
          "syntax error: " + e.getProblem() + start + hint(text));
    } catch (ReaderException e) {
      throw new InvalidFlowType(
          lineOf(text, e.getCodePoint()),
          "the character U+%04X is not allowed".formatted(e.getCodePoint()));
    } catch (YamlEngineException | IllegalArgumentException e) {
      throw reader.invalid("syntax error: " + e.getMessage());
    }
  }

  private static String hint(String text) {
    if (text.contains("\u00A0")) {
      return "; line " + lineOf(text, 0xA0) + " has a no-break space";
    }
    return text.lines().anyMatch(each -> each.strip().startsWith("//"))
        ? "; comments start with #"
        : "";
  }

  private static String decode(byte[] bytes) {
    if (bytes.length > 1 && (bytes[0] & 0xFE) == 0xFE && (bytes[0] ^ bytes[1]) == 1) {
      return new String(bytes, UTF_16); // It starts with the byte order mark of UTF-16.
    }
    return StrictJson.decode(bytes)
        .orElseThrow(() ->
            new InvalidFlowType(
                lineOf(new String(bytes, UTF_8), 0xFFFD), "the text is not valid UTF-8"))
        .replaceFirst("^\uFEFF", "");
  }

  private Element document() {
    next();
    if (next().getEventId() == Event.ID.StreamEnd) {
      return new Element(NODES.nullNode(), JsonPointer.empty(), lines);
    }
    var root = value(next(), JsonPointer.empty(), 1);
    next();
    if (next().getEventId() != Event.ID.StreamEnd) {
      throw invalid("a second document starts here; a file can hold only one");
    }
    return new Element(root, JsonPointer.empty(), lines);
  }

  private JsonNode value(Event event, JsonPointer at, int depth) {
    lines.putIfAbsent(at.toString(), line);
    if (event instanceof AliasEvent alias) {
      return resolve(alias.getAlias());
    }
    var value = event instanceof ScalarEvent scalar ? scalar(scalar) : collection(event, at, depth);
    ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor, value));
    return value;
  }

  private JsonNode collection(Event start, JsonPointer at, int depth) {
    if (depth > Limits.PAYLOAD_DEPTH) {
      throw tooDeep();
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
    for (var event = next(); event.getEventId() != Event.ID.MappingEnd; event = next()) {
      if (!(event instanceof ScalarEvent key)) {
        throw invalid("a key must be a string");
      }
      if (object.has(key.getValue())) {
        throw invalid("the key \"%s\" is given twice".formatted(key.getValue()));
      }
      var member = at.appendProperty(key.getValue());
      if (member.length() > PATH_CHARACTERS) {
        throw invalid(
            "the keys on the path to a value may have at most "
                + PATH_CHARACTERS
                + " characters in total");
      }
      lines.put(member.toString(), line);
      object.set(key.getValue(), value(next(), member, depth + 1));
    }
    return object;
  }

  private JsonNode resolve(Anchor alias) {
    var value = anchors.get(alias);
    if (value == null) {
      throw invalid("the alias *%s has no complete anchor before it".formatted(alias.getValue()));
    }
    if (++aliases > ALIASES) {
      throw invalid("a definition may use at most " + ALIASES + " aliases");
    }
    if (depth(value) > Limits.PAYLOAD_DEPTH) {
      throw tooDeep();
    }
    aliasedCharacters += JsonTrees.write(value).length();
    if (aliasedCharacters > FlowType.DEFINITION_BYTES) {
      throw invalid(SIZE_RULE);
    }
    return value;
  }

  private static int depth(JsonNode node) {
    return node.valueStream().mapToInt(child -> 1 + depth(child)).max().orElse(0);
  }

  private JsonNode scalar(ScalarEvent scalar) {
    var text = scalar.getValue();
    if (scalar.getTag().filter(tag -> !tag.endsWith(":str")).isPresent()) {
      throw invalid("YAML tags other than !!str are not supported");
    }
    if (!scalar.isPlain() || scalar.getTag().isPresent()) {
      return NODES.textNode(text);
    }
    return switch (text) {
      case "", "~", "null", "Null", "NULL" -> NODES.nullNode();
      case "true", "True", "TRUE" -> NODES.booleanNode(true);
      case "false", "False", "FALSE" -> NODES.booleanNode(false);
      default -> NUMBER.matcher(text).matches() ? number(text) : NODES.textNode(text);
    };
  }

  private JsonNode number(String text) {
    if (text.matches("0[0-9]+")) {
      throw invalid("put " + text + " in quotes, or remove its leading zero");
    }
    return NODES.numberNode(
        ExactNumber.parse(text)
            .orElseThrow(
                () -> invalid("a number may have at most " + Limits.NUMBER_DIGITS + " digits")));
  }

  private Event next() {
    var event = events.next();
    line = event.getStartMark().map(YamlReader::line).orElse(line);
    return event;
  }

  private static int line(Mark mark) {
    return mark.getLine() + 1;
  }

  private static int lineOf(String text, int character) {
    return Math.toIntExact(text.substring(0, text.indexOf(character) + 1).lines().count());
  }

  private InvalidFlowType tooDeep() {
    return invalid("a definition may be nested at most " + Limits.PAYLOAD_DEPTH + " levels deep");
  }

  private InvalidFlowType invalid(String reason) {
    return new InvalidFlowType(line, reason);
  }
}
