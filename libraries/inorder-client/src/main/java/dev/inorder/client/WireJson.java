package dev.inorder.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Reads and writes the JSON of HTTP messages. Payloads stay text, so no number is rounded. */
final class WireJson {
  private static final ObjectMapper MAPPER =
      new ObjectMapper(
          JsonFactory.builder()
              .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxNameLength(Limits.TYPED_EVENT_BYTES).build())
              .build());

  private WireJson() {}

  static ObjectNode object() {
    return MAPPER.createObjectNode();
  }

  /** A missing node if the text is not JSON. */
  static JsonNode read(String text) {
    try {
      return MAPPER.readTree(text);
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }

  /** The texts of the objects whose JSON pointers match a regular expression. */
  static List<String> cutAll(String text, String pointers) {
    var wanted = Pattern.compile(pointers).asMatchPredicate();
    List<String> objects = new ArrayList<>();
    try (var parser = MAPPER.createParser(text)) {
      for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.START_OBJECT
            && wanted.test(parser.getParsingContext().pathAsPointer().toString())) {
          int from = offset(parser);
          parser.skipChildren();
          objects.add(text.substring(from, offset(parser) + 1));
        }
      }
      return List.copyOf(objects);
    } catch (IOException e) {
      return List.of();
    }
  }

  private static int offset(JsonParser parser) {
    return Math.toIntExact(parser.currentTokenLocation().getCharOffset());
  }
}
