package dev.inorder.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Where a flow stood when its events up to a seq were deleted. It travels as an event at that seq.
 *
 * @param type as {@link Kind#type}
 * @param isErased whether an erasure follows, so that a consumer may skip the deleted events
 */
public record Base(
    FlowId flowId,
    Optional<String> type,
    long seq,
    Standing standing,
    History history,
    boolean isErased) {
  private static final String ID_PREFIX = "inorder-base-";
  private static final int ID_DIGITS = 32;
  private static final Pattern STATE = Pattern.compile("\\P{Cc}{1,64}");

  /** Empty unless the event is exactly what {@link #event} returns for some base. */
  public static Optional<Base> of(Event event) {
    if (!event.kind().isBase()) {
      return Optional.empty();
    }
    return StrictJson.read(
            event.data().text().getBytes(UTF_8),
            payload -> read(event, Fields.ofAnswer(payload)),
            fault -> Optional.<Base>empty())
        .filter(base -> base.event().equals(event));
  }

  /** Whether an ID looks like that of a base, which can be told without its body. */
  public static boolean isId(EventId id) {
    return id.value().length() == ID_PREFIX.length() + ID_DIGITS
        && id.value().startsWith(ID_PREFIX);
  }

  /** The ID is derived from the content, so every copy of a base is the same event. */
  public Event event() {
    var payload = new StringBuilder("{\"amount\":").append(standing.amount());
    payload.append(isErased ? ",\"erased\":true" : "");
    history
        .digest()
        .flatMap(Digest::parse)
        .ifPresent(digest -> payload.append(",\"history\":\"").append(digest).append('"'));
    CanonicalForm.quote(payload.append(",\"state\":"), standing.state());
    payload.append('}');
    var kind = new Kind(type.map(name -> name + ".").orElse("") + Kind.BASE);
    var digest = Digest.of(kind + " " + seq + payload + flowId).value();
    var id = new EventId(ID_PREFIX + digest.substring(digest.length() - ID_DIGITS));
    return new Event(id, flowId, seq, kind, 1, Data.of(payload.toString()));
  }

  private static Optional<Base> read(Event event, Fields payload) {
    var amount =
        payload.whole(
            "amount",
            "must be an amount",
            number -> number >= 0 && number <= Limits.LARGEST_INTEGER);
    var history =
        History.of(
            payload.has("history")
                ? payload.digest("history").map(Digest::value)
                : Optional.empty());
    return payload
        .spelled(
            "state", "must be a state", text -> Optional.of(text).filter(STATE.asMatchPredicate()))
        .flatMap(state -> amount.map(number -> new Standing(state, number)))
        .map(standing ->
            new Base(
                event.flowId(),
                event.kind().type(),
                event.seq(),
                standing,
                history,
                payload.has("erased")));
  }
}
