package dev.inorder.flowtypes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.EventId;
import dev.inorder.event.Fields;
import dev.inorder.event.FlowId;
import dev.inorder.event.Limits;
import dev.inorder.event.Word;
import dev.inorder.kit.http.Timestamp;
import java.time.Instant;
import java.util.Optional;

/**
 * A flow that a reader has fetched further than it has come with it.
 *
 * @param seq the event that it waits at
 * @param accepted the reader has accepted no later seq
 * @param applied the reader has applied no later seq
 * @param reason a code, of which a newer reader may have more
 */
public record BehindFlow(
    FlowId flow,
    long seq,
    long accepted,
    long applied,
    Cause cause,
    String reason,
    Optional<EventId> event,
    Optional<String> detail,
    Instant since) {
  /** For a ledger that the cause does not hold back. */
  public static final long UNBOUNDED = Limits.LARGEST_INTEGER;

  private static final String REASON = "[a-z][a-z_]{0,63}";

  /** Why the flow is behind. */
  public enum Cause implements Word {
    /** It needs nobody's help. */
    APPLYING,
    PARKED,
    BLOCKED,
    GAP,
    UNHANDLED
  }

  public boolean isStalled() {
    return cause != Cause.APPLYING;
  }

  /** Empty if the fields have a fault. A cause that only a newer reader knows counts as parked. */
  public static Optional<BehindFlow> read(Fields fields) {
    var flow = fields.flowId("flow_id");
    var seq = fields.seq("seq");
    var cause = JsonRequests.text(fields, "cause", "must be a code", text -> text.matches(REASON));
    var reason =
        JsonRequests.text(fields, "reason", "must be a code", text -> text.matches(REASON));
    var since = fields.spelled("since", "must be an RFC 3339 timestamp", Timestamp::parse);
    long accepted = bound(fields, "accepted");
    long applied = bound(fields, "applied");
    var event = fields.has("event_id") ? fields.eventId("event_id") : Optional.<EventId>empty();
    var detail =
        JsonRequests.optionalText(
            fields,
            "detail",
            "must have at most " + FeedLimits.DETAIL_CHARACTERS + " characters",
            text -> text.length() <= FeedLimits.DETAIL_CHARACTERS);
    return Optional.of(fields)
        .filter(all -> all.faults().isEmpty())
        .map(_ ->
            new BehindFlow(
                flow.orElseThrow(),
                seq.orElseThrow(),
                accepted,
                applied,
                Word.parse(Cause.class, cause.orElseThrow()).orElse(Cause.PARKED),
                reason.orElseThrow(),
                event,
                // It may repeat what a handler said, and PostgreSQL stores no NUL.
                detail.map(text -> text.replace('\0', '\uFFFD')),
                since.orElseThrow()));
  }

  /** As operators see it. */
  public ObjectNode json() {
    var body = JsonNodeFactory.instance.objectNode().put("flow_id", flow.value()).put("seq", seq);
    body.put("cause", cause.word()).put("reason", reason).put("since", Timestamp.of(since));
    event.ifPresent(id -> body.put("event_id", id.value()));
    detail.ifPresent(text -> body.put("detail", text));
    return body;
  }

  /** As {@link #read} takes it. */
  public ObjectNode report() {
    return json().put("accepted", accepted).put("applied", applied);
  }

  private static long bound(Fields fields, String name) {
    return fields.whole(name, "must be a seq or 0", seq -> seq >= 0 && seq <= UNBOUNDED).orElse(0L);
  }
}
