package dev.inorder.types.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.inorder.event.ExactNumber;
import dev.inorder.event.Limits;
import dev.inorder.types.InvalidFlowType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** Gives YAML's single values their JSON types, with exact decimal numbers. */
public final class YamlScalars {
  private static final String STANDARD_TAG = "tag:yaml.org,2002:";
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?(\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?");

  private static final List<String> TAGS = List.of("str", "int", "float", "bool", "null");

  private YamlScalars() {}

  /** The text as it is written, unless YAML takes it for null. */
  static JsonNode verbatim(ScalarEvent scalar, int line) {
    var text = scalar.getValue();
    if (tag(scalar.getTag(), TAGS, line).map("str"::equals).orElse(!scalar.isPlain())) {
      return NODES.textNode(text);
    }
    return switch (text) {
      case "", "~" -> NODES.nullNode();
      case "null", "Null", "NULL" -> new NullWord(text);
      default -> NODES.textNode(text);
    };
  }

  static JsonNode read(ScalarEvent scalar, int line) {
    var text = scalar.getValue();
    var tag = tag(scalar.getTag(), TAGS, line);
    if (tag.map("str"::equals).orElse(!scalar.isPlain())) {
      return NODES.textNode(text);
    }
    var value =
        switch (text) {
          case "", "~", "null", "Null", "NULL" -> NODES.nullNode();
          case "true", "True", "TRUE" -> NODES.booleanNode(true);
          case "false", "False", "FALSE" -> NODES.booleanNode(false);
          default -> NUMBER.matcher(text).matches() ? number(text, line) : NODES.textNode(text);
        };
    if (tag.isPresent() && value.isTextual()) {
      throw new InvalidFlowType(line, "the value does not fit its tag !!" + tag.get());
    }
    return value;
  }

  /** The short name of a tag, which must be one of the allowed standard ones. */
  static Optional<String> tag(Optional<String> tag, List<String> allowed, int line) {
    var name = tag.map(full -> full.replace(STANDARD_TAG, ""));
    if (name.isPresent() && !allowed.contains(name.get())) {
      throw new InvalidFlowType(
          line,
          "YAML tags such as !include are not supported; write the value itself, and quote text that starts with !");
    }
    return name;
  }

  static JsonNode number(String text, int line) {
    if (text.matches("0[0-9]+")) {
      throw new InvalidFlowType(line, "put " + text + " in quotes, or remove its leading zero");
    }
    return NODES.numberNode(
        ExactNumber.parse(text)
            .orElseThrow(() ->
                new InvalidFlowType(
                    line, "a number may have at most " + Limits.NUMBER_DIGITS + " digits")));
  }

  /**
   * An unquoted {@code null} in YAML that keeps its spelling, for places where it can only be text.
   */
  public static final class NullWord extends NullNode {
    private final String spelling;

    NullWord(String spelling) {
      this.spelling = spelling;
    }

    @Override
    public String asText() {
      return spelling;
    }
  }
}
