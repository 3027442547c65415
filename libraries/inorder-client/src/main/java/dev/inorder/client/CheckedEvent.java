package dev.inorder.client;

import static java.util.stream.Collectors.joining;

import dev.inorder.client.AppendRefusedException.Reason;
import dev.inorder.client.internal.FastAppend;
import dev.inorder.event.Data;
import dev.inorder.event.EventId;
import dev.inorder.event.Fault;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.event.TraceParent;
import dev.inorder.types.FlowType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An event whose text can be sent unchanged, with its payload in canonical form. */
record CheckedEvent(FlowId flowId, Kind kind, Data payload, Optional<String> traceparent) {
  private static final Pattern MISSING_PART = Pattern.compile("(^|[:/_.#-])null($|[:/_-])");

  static CheckedEvent of(NewEvent event) throws AppendRefusedException {
    var flowId = FlowId.parse(event.flowId()).orElseThrow(() -> invalid("/flow_id", FlowId.RULE));
    if (event.eventId() != null && EventId.parse(event.eventId()).isEmpty()) {
      throw invalid("/event_id", EventId.RULE);
    }
    refuseMissingPart("/flow_id", event.flowId());
    refuseMissingPart("/event_id", event.eventId());
    var traceparent =
        Optional.ofNullable(event.traceparent())
            .flatMap(TraceParent::parse)
            .map(TraceParent::value);
    return new CheckedEvent(flowId, kind(event.kind()), payload(event.payload()), traceparent);
  }

  FastAppend.Validated validated(String outbox, FlowType type, NewEvent event) {
    return new FastAppend.Validated(
        outbox,
        type,
        event.flowId(),
        event.kind(),
        payload.text(),
        event.eventId(),
        event.expectedSeq(),
        event.schema(),
        traceparent.orElse(null));
  }

  /** Unrelated events would meet under an ID that was made from a missing value. */
  private static void refuseMissingPart(String pointer, @Nullable String id)
      throws AppendRefusedException {
    if (id != null && id.contains("null") && MISSING_PART.matcher(id).find()) {
      throw invalid(
          pointer,
          "is \"%s\", so a part of it is missing; for a generated ID, save or flush first"
              .formatted(id));
    }
  }

  private static Kind kind(String kind) throws AppendRefusedException {
    try {
      var parsed = new Kind(kind);
      if (parsed.isReserved()) {
        throw invalid("/kind", "is reserved for Inorder's own events; to erase a flow, call erase");
      }
      return parsed;
    } catch (IllegalArgumentException e) {
      throw invalid("/kind", String.valueOf(e.getMessage()).replaceFirst("^kind ", ""));
    }
  }

  private static Data payload(String json) throws AppendRefusedException {
    try {
      return Data.of(json);
    } catch (IllegalArgumentException e) {
      throw invalid(List.of(Data.fault(json).orElseThrow().within("/payload")));
    }
  }

  static AppendRefusedException invalid(String pointer, String detail) {
    return invalid(List.of(new Fault(pointer, detail)));
  }

  static AppendRefusedException invalid(List<Fault> faults) {
    var violations =
        faults.stream().map(fault -> new Violation(fault.pointer(), fault.detail())).toList();
    var message =
        violations.stream()
            .map(Violation::toString)
            .collect(joining("; ", "The event is invalid: ", ""));
    return new AppendRefusedException(Reason.INVALID_REQUEST, message, violations, null);
  }
}
