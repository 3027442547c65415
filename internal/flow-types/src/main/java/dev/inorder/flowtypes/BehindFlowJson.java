package dev.inorder.flowtypes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.EventId;
import dev.inorder.event.Fields;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.BehindFlow.Cause;
import dev.inorder.kit.http.Timestamp;
import java.util.Optional;

/** A reader's flow in a fetch, and as operators see it. */
public final class BehindFlowJson {
  private static final String REASON = "[a-z][a-z_]{0,63}";

  private BehindFlowJson() {}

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
        .map(ignored ->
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
  public static ObjectNode shown(BehindFlow flow) {
    var body =
        JsonNodeFactory.instance
            .objectNode()
            .put("flow_id", flow.flow().value())
            .put("seq", flow.seq());
    body.put("cause", flow.cause().word())
        .put("reason", flow.reason())
        .put("since", Timestamp.of(flow.since()));
    flow.event().ifPresent(id -> body.put("event_id", id.value()));
    flow.detail().ifPresent(text -> body.put("detail", text));
    return body;
  }

  /** As {@link #read} takes it. */
  public static ObjectNode reported(BehindFlow flow) {
    return shown(flow).put("accepted", flow.accepted()).put("applied", flow.applied());
  }

  private static long bound(Fields fields, String name) {
    return fields
        .whole(name, "must be a seq or 0", seq -> seq >= 0 && seq <= BehindFlow.UNBOUNDED)
        .orElse(0L);
  }
}
