package dev.inorder.producer.relay;

import dev.inorder.event.Digest;
import dev.inorder.event.Fields;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Json;
import dev.inorder.event.Mark;
import dev.inorder.event.Progress;
import dev.inorder.event.Signature;
import dev.inorder.event.SourceId;
import dev.inorder.event.Word;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.producer.continuity.FetchCaller;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.producer.model.ConsumerChanges.AppliedPrefix;
import dev.inorder.producer.model.Stall;
import dev.inorder.producer.model.UnhandledEvent;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads what the consumer says of its changes (protocol.md, Progress updates), as a relay brings
 * it.
 */
final class ChangesJson {
  private static final int MOST = 500;
  private static final int LONGEST_TEXT = 1_000;
  private static final String POSITION = "[A-Za-z0-9._:-]{0,200}";
  private static final String POSITION_RULE =
      "must be a position: at most 200 characters of A-Z a-z 0-9 . _ : -";
  private static final String REASON = "[a-z][a-z_]{0,63}";

  private ChangesJson() {}

  /**
   * @throws dev.inorder.kit.http.RequestRejected if the body is not this, or is another source's
   */
  static ConsumerChanges read(byte[] body, SourceId source) {
    // A newer consumer may say more than is known here.
    var fields = Fields.ofAnswer(JsonRequests.parse(body));
    RelayRoutes.requireOwn(fields, source);
    // At first only the lists themselves are checked. Their elements follow if the rest is valid.
    fields.elements("applied", 0, MOST);
    fields.elements("stalls", 0, MOST);
    var next = JsonRequests.text(fields, "next", POSITION_RULE, text -> text.matches(POSITION));
    var fromStart = fields.flag("from_start");
    boolean hasMore = JsonRequests.isSet(fields, "more");
    var latest =
        fields.has("mark")
            ? fields.spelled("mark", Mark.RULE, Mark::parse)
            : Optional.<Mark>empty();
    optionalList(fields, "interventions");
    boolean hasUnhandled = optionalList(fields, "unhandled").isPresent();
    var bookmark =
        JsonRequests.optionalText(
            fields, "bookmark", FetchCaller.BOOKMARK_RULE, FetchCaller.IS_BOOKMARK);
    JsonRequests.requireNone(fields.faults());
    var applied = byFlow(fields, "applied", ChangesJson::applied);
    var stalls = byFlow(fields, "stalls", ChangesJson::stall);
    var unhandled = byFlow(fields, "unhandled", ChangesJson::unhandled);
    var intervened =
        JsonRequests.objects(
            fields,
            "interventions",
            MOST,
            each -> action(each).flatMap(action -> intervened(action, each)));
    JsonRequests.requireNone(fields.faults());
    return new ConsumerChanges(
        applied,
        stalls,
        hasMore,
        next.orElseThrow(),
        fromStart.orElseThrow(),
        latest,
        intervened,
        hasUnhandled ? Optional.of(unhandled) : Optional.empty(),
        bookmark);
  }

  /** Empty for an action that only a newer consumer knows. */
  private static Optional<ConsumerChanges.ConsumerAction> action(Fields fields) {
    return fields
        .spelled("act", "must be an action", Optional::of)
        .flatMap(word -> Word.parse(ConsumerChanges.ConsumerAction.class, word));
  }

  private static Optional<ConsumerChanges.Intervened> intervened(
      ConsumerChanges.ConsumerAction action, Fields fields) {
    var flow = fields.flowId("flow_id");
    var seq = fields.seq("seq");
    var event = fields.eventId("event_id");
    var digest = fields.digest("digest");
    var by = Signature.read(fields);
    return fields
        .flag("stalled")
        .filter(ignored -> fields.faults().isEmpty())
        .map(isStalled ->
            new ConsumerChanges.Intervened(
                action,
                flow.orElseThrow(),
                seq.orElseThrow(),
                event.orElseThrow(),
                digest.orElseThrow(),
                by.orElseThrow(),
                isStalled));
  }

  private static Optional<List<Json>> optionalList(Fields fields, String name) {
    return fields.has(name) ? fields.elements(name, 0, MOST) : Optional.empty();
  }

  /** Reads a list whose elements each name a flow. */
  private static <T> Map<FlowId, T> byFlow(
      Fields fields, String name, Function<Fields, Optional<T>> read) {
    Function<Fields, Optional<Map.Entry<FlowId, T>>> entry =
        each -> {
          var flow = each.flowId("flow_id");
          return read.apply(each).flatMap(value -> flow.map(id -> Map.entry(id, value)));
        };
    Map<FlowId, T> flows = new HashMap<>();
    JsonRequests.objects(fields, name, MOST, entry)
        .forEach(each -> flows.put(each.getKey(), each.getValue()));
    return flows;
  }

  private static Optional<AppliedPrefix> applied(Fields fields) {
    var seq = fields.seq("seq");
    var history =
        fields.has("history")
            ? fields.digest("history").map(Digest::value)
            : Optional.<String>empty();
    return seq.map(last -> new AppliedPrefix(last, History.of(history)));
  }

  private static Optional<Stall> stall(Fields fields) {
    var progress = fields.spelled("progress", "must be a progress code", Optional::of);
    // A newer consumer may stand still in ways that are not known here.
    return progress
        .flatMap(word -> Word.parse(Progress.class, word))
        .flatMap(word ->
            switch (word) {
              case GAP -> gap(fields);
              case BLOCKED -> blocked(fields);
              case IDLE, READY -> Optional.<Stall>empty();
            });
  }

  private static Optional<UnhandledEvent> unhandled(Fields fields) {
    var seq = fields.seq("seq");
    var subscription = text(fields, "subscription");
    var cause = text(fields, "cause").map(UnhandledEvent.Cause::of);
    var since = since(fields);
    var reason = fields.has("reason") ? text(fields, "reason") : Optional.<String>empty();
    return since
        .filter(ignored -> fields.faults().isEmpty())
        .map(at ->
            new UnhandledEvent(
                seq.orElseThrow(), subscription.orElseThrow(), cause.orElseThrow(), at, reason));
  }

  /** It may repeat what a handler said, and PostgreSQL stores no NUL. */
  private static Optional<String> text(Fields fields, String name) {
    var rule = "must be a text of at most " + LONGEST_TEXT + " characters";
    return JsonRequests.text(fields, name, rule, text -> text.length() <= LONGEST_TEXT)
        .map(text -> text.replace('\0', '\uFFFD'));
  }

  private static Optional<Stall> gap(Fields fields) {
    var seq = fields.seq("seq");
    return since(fields).flatMap(since -> seq.map(at -> new Stall.Gap(at, since, false)));
  }

  private static Optional<Stall> blocked(Fields fields) {
    var seq = fields.seq("seq");
    var since = since(fields);
    var event = fields.eventId("event_id");
    var reason =
        JsonRequests.text(fields, "reason", "must be a reason code", word -> word.matches(REASON));
    return fields.faults().isEmpty()
        ? Optional.of(
            new Stall.Blocked(
                seq.orElseThrow(), since.orElseThrow(), event.orElseThrow(), reason.orElseThrow()))
        : Optional.empty();
  }

  private static Optional<Instant> since(Fields fields) {
    return fields.spelled("since", "must be an ISO 8601 timestamp", ChangesJson::instant);
  }

  private static Optional<Instant> instant(String text) {
    try {
      return Optional.of(Instant.parse(text));
    } catch (DateTimeParseException e) {
      return Optional.empty();
    }
  }
}
