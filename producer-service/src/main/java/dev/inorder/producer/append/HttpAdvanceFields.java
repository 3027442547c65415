package dev.inorder.producer.append;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.inorder.event.EventId;
import dev.inorder.event.Fields;
import dev.inorder.event.StrictJson;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Request;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * What a request says of its advance beside the body: HTTP has spellings of its own for two of the
 * fields, and the server gives an event_id where it is asked for one.
 *
 * @param trace where the request stands in a trace, if it says so
 */
public record HttpAdvanceFields(
    Optional<Said<EventId>> eventId,
    Optional<Said<Long>> expectedSeq,
    Optional<TraceParent> trace) {

  /** The parameter of the query that asks for an id. */
  static final String EVENT_ID = "event_id";

  private static final String KEY = "Idempotency-Key";
  private static final String MATCH = "If-Match";
  private static final String NONE_MATCH = "If-None-Match";

  /**
   * A value of a field.
   *
   * @param where it was said
   */
  record Said<T>(String where, T value) {
    /** The field, which the body may leave out; said in both places it must be the same. */
    static <T> Optional<T> orIn(
        Fields body, String name, Optional<Said<T>> said, Function<String, Optional<T>> read) {
      if (said.isEmpty()) {
        return read.apply(name);
      }
      var value = said.map(Said::value);
      if (body.has(name) && read.apply(name).filter(own -> !own.equals(value.get())).isPresent()) {
        body.fault(name, "does not match " + said.get().where());
      }
      return value;
    }
  }

  /**
   * Reads the headers and the query.
   *
   * @throws dev.inorder.kit.http.RequestRejected if one of them cannot be understood, or
   *     contradicts another
   */
  static HttpAdvanceFields of(Request request, InstantSource clock) {
    var key = request.header(KEY).map(HttpAdvanceFields::key);
    var asked = Optional.ofNullable(request.query().get(EVENT_ID));
    if (asked.isPresent() && key.isPresent()) {
      throw Request.invalid(EVENT_ID, "must not be given together with " + KEY);
    }
    return new HttpAdvanceFields(
        key.or(() -> asked.map(word -> given(word, clock))), expectedSeq(request), trace(request));
  }

  /**
   * What a request says of each of its many advances: the trace alone.
   *
   * @throws dev.inorder.kit.http.RequestRejected if it says more, which cannot be meant for all of
   *     them
   */
  static HttpAdvanceFields ofMany(Request request) {
    for (var header : List.of(KEY, MATCH, NONE_MATCH)) {
      if (request.header(header).isPresent()) {
        throw Request.invalid(
            header,
            "is only valid for a single advance; in a batch, put the value in each advance");
      }
    }
    return new HttpAdvanceFields(Optional.empty(), Optional.empty(), trace(request));
  }

  private static Optional<TraceParent> trace(Request request) {
    return request.header(TraceParent.NAME).flatMap(TraceParent::parse);
  }

  /** A key may be quoted, as structured fields are, or not. */
  private static Said<EventId> key(String value) {
    boolean isQuoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
    var key = isQuoted ? value.substring(1, value.length() - 1) : value;
    // A header arrives as one character per byte, and a repeated one joined by a comma.
    return StrictJson.decode(key.getBytes(ISO_8859_1))
        .filter(text -> !text.contains(isQuoted ? "\"" : ","))
        .flatMap(EventId::parse)
        .map(id -> new Said<>(KEY, id))
        .orElseThrow(() ->
            Request.invalid(
                KEY, EventId.RULE + "; send it once, in UTF-8, quoted if it has a comma"));
  }

  private static Said<EventId> given(String word, InstantSource clock) {
    if (!word.equals("new")) {
      throw Request.invalid(EVENT_ID, "must be \"new\"; to choose your own id, put it in the body");
    }
    return new Said<>("?event_id=new", EventId.timeOrdered(clock.instant()));
  }

  private static Optional<Said<Long>> expectedSeq(Request request) {
    var match = request.header(MATCH).map(HttpAdvanceFields::match);
    var noneMatch = request.header(NONE_MATCH).map(HttpAdvanceFields::noneMatch);
    if (match.isPresent() && noneMatch.isPresent()) {
      throw Request.invalid(NONE_MATCH, "must not be given together with " + MATCH);
    }
    return match.or(() -> noneMatch);
  }

  private static Said<Long> match(String value) {
    return HttpSeqTag.parse(value)
        .map(seq -> new Said<>(MATCH, seq))
        .orElseThrow(() -> Request.invalid(MATCH, "must be one seq in quotes, like \"2\""));
  }

  /** Only where there is no flow yet. */
  private static Said<Long> noneMatch(String value) {
    if (!value.equals("*")) {
      throw Request.invalid(NONE_MATCH, "must be *, which requires a flow with no events");
    }
    return new Said<>(NONE_MATCH, 0L);
  }
}
