package dev.inorder.event;

import java.util.HexFormat;

/**
 * The one spelling of an event (protocol.md, Events): members sorted by name by UTF-16 code unit,
 * no white space, nothing escaped that JSON lets stand.
 */
final class CanonicalForm {
  private static final HexFormat HEX = HexFormat.of();
  private static final String BEFORE_PAYLOAD = ",\"payload\":";
  private static final String AFTER_PAYLOAD = ",\"schema\":";

  private final StringBuilder out = new StringBuilder(32);

  private CanonicalForm() {}

  static String of(EventId eventId, FlowId flowId, long seq, Kind kind, int schema, Data data) {
    var out = ids(new StringBuilder(192 + data.text().length()), eventId, flowId);
    out.append(",\"kind\":\"").append(kind.value()).append('"');
    out.append(BEFORE_PAYLOAD).append(data.text()).append(AFTER_PAYLOAD).append(schema);
    return out.append(",\"seq\":").append(seq).append('}').toString();
  }

  /** Whether a text begins and ends like the canonical form of this event. */
  static boolean isFramed(String body, EventId eventId, FlowId flowId, long seq) {
    return body.startsWith(ids(new StringBuilder(128), eventId, flowId).toString())
        && body.endsWith(",\"seq\":" + seq + "}");
  }

  private static StringBuilder ids(StringBuilder out, EventId eventId, FlowId flowId) {
    quote(out.append("{\"event_id\":"), eventId.value());
    quote(out.append(",\"flow_id\":"), flowId.value());
    return out;
  }

  /** Cuts the payload out of an event. The ids before it contain no unescaped quote. */
  static String payloadOf(String body) {
    return body.substring(
        body.indexOf(BEFORE_PAYLOAD) + BEFORE_PAYLOAD.length(), body.lastIndexOf(AFTER_PAYLOAD));
  }

  /** That of a payload by itself. */
  static String of(Payload payload) {
    var form = new CanonicalForm();
    form.write(payload);
    return form.out.toString();
  }

  private void write(Payload payload) {
    char separator = '{';
    for (var member : payload.members().entrySet()) {
      out.append(separator);
      quote(out, member.getKey());
      out.append(':');
      write(member.getValue());
      separator = ',';
    }
    out.append(separator == '{' ? "{}" : "}");
  }

  private void write(Scalar scalar) {
    switch (scalar) {
      case Scalar.Text text -> quote(out, text.value());
      case Scalar.Whole whole -> out.append(whole.value());
      case Scalar.Flag flag -> out.append(flag.value());
      case Scalar.Nothing _ -> out.append("null");
    }
  }

  static void quote(StringBuilder out, String text) {
    out.append('"');
    int written = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c < ' ' || c == '"' || c == '\\') {
        out.append(text, written, i).append(escaped(c));
        written = i + 1;
      }
    }
    out.append(text.substring(written)).append('"');
  }

  private static String escaped(char c) {
    return switch (c) {
      case '"' -> "\\\"";
      case '\\' -> "\\\\";
      case '\b' -> "\\b";
      case '\t' -> "\\t";
      case '\n' -> "\\n";
      case '\f' -> "\\f";
      case '\r' -> "\\r";
      default -> "\\u" + HEX.toHexDigits(c);
    };
  }

  /** How many bytes of UTF-8 a form takes. */
  static int bytes(String text) {
    int bytes = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      // Either half of a surrogate pair counts two of the pair's four bytes.
      bytes += c < 0x80 ? 1 : c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }
    return bytes;
  }
}
