package dev.inorder.event;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;

/**
 * Where a stored event is, and how another event with its ID differs. It has no value of the stored
 * payload.
 *
 * @param member the first that differs, as a JSON pointer; empty if the stored body was not read
 */
public record Difference(FlowId flowId, long seq, Optional<String> member) {
  /**
   * Compares the flow, the seq, the kind, the schema and the payload, in this order.
   *
   * @param seqMember what the request calls its seq; empty if it has none
   */
  public static Difference of(Event stored, Event requested, Optional<String> seqMember) {
    var place = ofPlace(stored.flowId(), stored.seq(), requested, seqMember);
    return place.member.isPresent()
        ? place
        : new Difference(stored.flowId(), stored.seq(), Optional.of(content(stored, requested)));
  }

  /** The same for a stored event of which only the flow and the seq are known. */
  public static Difference ofPlace(
      FlowId flowId, long seq, Event requested, Optional<String> seqMember) {
    return new Difference(
        flowId,
        seq,
        flowId.equals(requested.flowId())
            ? seqMember.filter(name -> seq != requested.seq()).map("/"::concat)
            : Optional.of("/flow_id"));
  }

  /** Continues a sentence such as "event A1 was already committed". */
  public String describe() {
    return "at seq %d of flow %s with a different %s"
        .formatted(seq, flowId, member.map(pointer -> pointer.substring(1)).orElse("body"));
  }

  private static String content(Event stored, Event requested) {
    if (!stored.kind().equals(requested.kind())) {
      return "/kind";
    }
    return stored.schema() == requested.schema()
        ? "/payload" + pointer(stored.data(), requested.data())
        : "/schema";
  }

  /** Canonical forms have their members sorted, so they can be read side by side. */
  private static String pointer(Data stored, Data requested) {
    try (var one = StrictJson.FACTORY.createParser(stored.text());
        var other = StrictJson.FACTORY.createParser(requested.text())) {
      while (one.nextToken() != null) {
        if (other.nextToken() != one.currentToken() || !other.getText().equals(one.getText())) {
          return DataReader.pointer(place(isBefore(one, other) ? one : other));
        }
      }
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Whether the first parser is at a member or element that the second lacks. */
  private static boolean isBefore(JsonParser one, JsonParser other) throws IOException {
    return other.currentToken().isStructEnd()
        || (one.hasToken(JsonToken.FIELD_NAME) && one.getText().compareTo(other.getText()) < 0);
  }

  private static JsonStreamContext place(JsonParser parser) {
    var context = parser.getParsingContext();
    return parser.currentToken().isStructStart() ? context.getParent() : context;
  }
}
