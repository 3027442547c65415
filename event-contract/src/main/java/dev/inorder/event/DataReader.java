package dev.inorder.event;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Rewrites a JSON object in canonical form in one pass, and stops at the first exceeded limit. */
final class DataReader {
  private static final String DIGITS_RULE =
      "must have at most " + Limits.NUMBER_DIGITS + " digits in plain notation";

  private final JsonParser parser;
  private final StringBuilder out;

  private DataReader(JsonParser parser, int length) {
    this.parser = parser;
    this.out = new StringBuilder(Math.min(length, Limits.TYPED_EVENT_BYTES));
  }

  /** The text is not a valid payload. */
  static final class Invalid extends IllegalArgumentException {
    final Fault fault;

    Invalid(String pointer, String detail) {
      super("payload" + pointer + " " + detail);
      this.fault = new Fault(pointer, detail);
    }
  }

  /** Where a member's name and value are in the output. */
  private record Member(String name, int from, int to) {}

  static Data read(String json) {
    try (var parser = StrictJson.FACTORY.createParser(json)) {
      var first = parser.nextToken();
      if (first != JsonToken.START_OBJECT) {
        var rule = "must be an object";
        throw new Invalid(
            "", first == null ? rule : JsonType.OBJECT.mismatch(rule, JsonType.of(first)));
      }
      var reader = new DataReader(parser, json.length());
      reader.value();
      if (parser.nextToken() != null) {
        throw new Invalid("", "has text after the end of the object");
      }
      return new Data(reader.out.toString());
    } catch (JsonProcessingException e) {
      throw new Invalid("", StrictJson.notJson(e));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void value() throws IOException {
    if (parser.getParsingContext().getNestingDepth() > Limits.PAYLOAD_DEPTH) {
      throw new Invalid("", "must be nested at most " + Limits.PAYLOAD_DEPTH + " levels deep");
    }
    switch (parser.currentToken()) {
      case START_OBJECT -> object();
      case START_ARRAY -> array();
      case VALUE_STRING -> string(parser.getText());
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> out.append(number(parser.getText()));
      default -> out.append(parser.getText());
    }
    requireCapacity(0);
  }

  private void object() throws IOException {
    List<Member> members = new ArrayList<>();
    boolean isSorted = true;
    out.append('{');
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      var name = parser.currentName();
      if (!members.isEmpty()) {
        isSorted &= members.getLast().name.compareTo(name) < 0;
        out.append(',');
      }
      int from = out.length();
      string(name);
      out.append(':');
      parser.nextToken();
      value();
      members.add(new Member(name, from, out.length()));
    }
    if (!isSorted) {
      sort(members);
    }
    out.append('}');
  }

  private void sort(List<Member> members) {
    int start = members.getFirst().from;
    var written = out.substring(start);
    out.setLength(start);
    members.sort(Comparator.comparing(Member::name));
    for (int i = 0; i < members.size(); i++) {
      var member = members.get(i);
      if (i > 0 && members.get(i - 1).name.equals(member.name)) {
        throw new Invalid(
            Fault.pointer(pointer(parser.getParsingContext()), member.name),
            "must not be given twice");
      }
      out.append(i > 0 ? "," : "").append(written, member.from - start, member.to - start);
    }
  }

  private void array() throws IOException {
    out.append('[');
    for (var separator = ""; parser.nextToken() != JsonToken.END_ARRAY; separator = ",") {
      out.append(separator);
      value();
    }
    out.append(']');
  }

  private void string(String text) {
    requireCapacity(text.length());
    if (PayloadRule.hasLoneSurrogate(text)) {
      throw invalid(PayloadRule.SURROGATE);
    }
    CanonicalForm.quote(out, text);
  }

  private String number(String spelling) {
    return ExactNumber.parse(spelling)
        .map(BigDecimal::toPlainString)
        .orElseThrow(() -> invalid(DIGITS_RULE));
  }

  private void requireCapacity(int characters) {
    if (out.length() + characters > Limits.TYPED_EVENT_BYTES) {
      throw new Invalid("", "is too large: the event " + Event.TYPED_SIZE_RULE);
    }
  }

  private Invalid invalid(String detail) {
    return new Invalid(pointer(parser.getParsingContext()), detail);
  }

  static String pointer(JsonStreamContext at) {
    if (at.inRoot()) {
      return "";
    }
    var name = at.inArray() ? Integer.toString(at.getCurrentIndex()) : at.getCurrentName();
    return Fault.pointer(pointer(at.getParent()), name);
  }
}
