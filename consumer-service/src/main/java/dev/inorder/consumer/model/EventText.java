package dev.inorder.consumer.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import java.io.IOException;
import java.util.Optional;

/**
 * An applied event's stored body. Like {@code take}, its reader checks only that it is well-formed
 * JSON for the right event, because validating the payload again costs more than publishing it.
 */
@SuppressWarnings("ArrayRecordComponent") // Bodies are sent, never compared.
public record EventText(
    byte[] utf8, EventId eventId, Kind kind, int schema, int payloadStart, int payloadEnd) {
  public String body() {
    return new String(utf8, UTF_8);
  }

  public String payload() {
    return new String(utf8, payloadStart, payloadEnd - payloadStart, UTF_8);
  }

  /** Use each for one batch, because it remembers the member names of all payloads. */
  public static final class Reader {
    private final JsonFactory parsers =
        JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .streamReadConstraints(
                StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).build())
            .build();

    /** Returns nothing if the body is damaged. */
    public Optional<EventText> read(String body, FlowId flow, long seq) {
      var utf8 = body.getBytes(UTF_8);
      try (var json = parsers.createParser(utf8)) {
        json.nextToken();
        var eventId = new EventId(next(json, "event_id", JsonToken.VALUE_STRING).getText());
        var flowId = next(json, "flow_id", JsonToken.VALUE_STRING).getText();
        var kind = new Kind(next(json, "kind", JsonToken.VALUE_STRING).getText());
        int start = offset(next(json, "payload", JsonToken.START_OBJECT));
        int end = offset(json.skipChildren()) + 1;
        int schema = next(json, "schema", JsonToken.VALUE_NUMBER_INT).getIntValue();
        var tail = new String(utf8, end, utf8.length - end, UTF_8);
        return flowId.equals(flow.value())
                && tail.equals(",\"schema\":" + schema + ",\"seq\":" + seq + "}")
            ? Optional.of(new EventText(utf8, eventId, kind, schema, start, end))
            : Optional.empty();
      } catch (IOException | IllegalArgumentException e) {
        return Optional.empty();
      }
    }

    private static JsonParser next(JsonParser json, String name, JsonToken type)
        throws IOException {
      if (!name.equals(json.nextFieldName()) || json.nextToken() != type) {
        throw new IOException(name + " is missing");
      }
      return json;
    }

    private static int offset(JsonParser json) {
      return (int) json.currentTokenLocation().getByteOffset();
    }
  }
}
