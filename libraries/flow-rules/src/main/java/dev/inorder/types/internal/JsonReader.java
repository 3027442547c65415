package dev.inorder.types.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.inorder.event.Limits;
import dev.inorder.types.InvalidFlowType;
import dev.inorder.types.internal.YamlReader.Rules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;

/** Reads a JSON document with comments into a tree that knows its lines. */
record JsonReader(JsonParser parser, Rules rules, Element.Source source) {
  private static final Pattern START = Pattern.compile("\\s*+(/[/*]|\\{\\s*+[\"}/])");
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
          .enable(
              JsonReadFeature.ALLOW_JAVA_COMMENTS,
              JsonReadFeature.ALLOW_YAML_COMMENTS,
              JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  /** YAML's flow style starts with a brace too, but its keys are not in double quotes. */
  static boolean isJson(String text) {
    return START.matcher(text).lookingAt();
  }

  static Element read(String text, Rules rules) {
    try (var parser = FACTORY.createParser(text)) {
      return new JsonReader(parser, rules, new Element.Source()).document();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Element document() throws IOException {
    try {
      var root = parser.nextToken() == null ? NODES.nullNode() : value(JsonPointer.empty(), 1);
      if (parser.nextToken() != null) {
        throw new InvalidFlowType(
            line(), "a second document starts here; give each one a file of its own");
      }
      return new Element(root, JsonPointer.empty(), source);
    } catch (JsonProcessingException e) {
      throw new InvalidFlowType(
          parser.currentLocation().getLineNr(),
          "syntax error: %s; a file that starts with {\" or a // comment is read as JSON"
              .formatted(problem(e.getOriginalMessage())));
    }
  }

  /** The library quotes an unquoted word, which in settings may be a secret. */
  private String problem(String message) {
    var text =
        message.replaceFirst("(?s)(: enable `| \\((start marker at|for \\w+ starting)).*", "");
    return rules == Rules.CONFIGURATION ? text.replaceFirst("(?<=token )'[^']*'", "…") : text;
  }

  private JsonNode value(JsonPointer at, int depth) throws IOException {
    source.lines.putIfAbsent(at.toString(), line());
    var token = parser.currentToken();
    if (token.isStructStart()) {
      if (depth > Limits.PAYLOAD_DEPTH) {
        throw YamlReader.tooDeep(line());
      }
      return token == JsonToken.START_OBJECT ? object(at, depth) : array(at, depth);
    }
    if (token == JsonToken.VALUE_NULL) {
      return NODES.nullNode();
    }
    if (token == JsonToken.VALUE_STRING || rules == Rules.CONFIGURATION) {
      return NODES.textNode(parser.getText());
    }
    return token.isBoolean()
        ? NODES.booleanNode(parser.getBooleanValue())
        : YamlScalars.number(parser.getText(), line());
  }

  private JsonNode object(JsonPointer at, int depth) throws IOException {
    var object = NODES.objectNode();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      var key = parser.currentName();
      var member = rules.member(object, at, key, line());
      source.lines.put(member.toString(), line());
      parser.nextToken();
      object.set(key, value(member, depth + 1));
    }
    return object;
  }

  private JsonNode array(JsonPointer at, int depth) throws IOException {
    var array = NODES.arrayNode();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      array.add(value(at.appendIndex(array.size()), depth + 1));
    }
    return array;
  }

  private int line() {
    return parser.currentTokenLocation().getLineNr();
  }
}
