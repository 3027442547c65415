package dev.inorder.producer.relay;

import dev.inorder.event.Digest;
import dev.inorder.event.Fault;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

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

  private final List<Fault> faults = new ArrayList<>();

  private ChangesJson() {}

  /**
   * @throws dev.inorder.kit.http.RequestRejected if the body is not this, or is another source's
   */
  static ConsumerChanges read(byte[] body, SourceId source, List<String> relayCapabilities) {
    return new ChangesJson().changes(JsonRequests.parse(body), source, relayCapabilities);
  }

  private ConsumerChanges changes(Json value, SourceId source, List<String> relayCapabilities) {
    // A newer consumer may say more than is known here.
    var fields = Fields.ofAnswer(value);
    RelayRoutes.requireOwn(fields, source);
    var applied = fields.elements("applied", 0, MOST);
    var stalls = fields.elements("stalls", 0, MOST);
    var next = JsonRequests.text(fields, "next", POSITION_RULE, text -> text.matches(POSITION));
    var fromStart = fields.flag("from_start");
    boolean hasMore = fields.has("more") && fields.flag("more").orElse(true);
    var latest =
        fields.has("mark")
            ? fields.spelled("mark", Mark.RULE, Mark::parse)
            : Optional.<Mark>empty();
    var capabilities = optionalList(fields, "capabilities").orElse(List.of());
    var interventions = optionalList(fields, "interventions");
    var unhandled = optionalList(fields, "unhandled");
    var bookmark =
        JsonRequests.optionalText(
            fields, "bookmark", FetchCaller.BOOKMARK_RULE, FetchCaller.IS_BOOKMARK);
    note(fields, "");
    JsonRequests.requireNone(faults);
    Map<FlowId, AppliedPrefix> appliedFlows = new HashMap<>();
    Map<FlowId, Stall> stalledFlows = new HashMap<>();
    each(applied.orElseThrow(), "/applied/", each -> applied(each, appliedFlows));
    each(stalls.orElseThrow(), "/stalls/", each -> stall(each, stalledFlows));
    Map<FlowId, UnhandledEvent> unhandledFlows = new HashMap<>();
    each(unhandled.orElse(List.of()), "/unhandled/", each -> unhandled(each, unhandledFlows));
    List<ConsumerChanges.Intervened> intervened = new ArrayList<>();
    each(
        interventions.orElse(List.of()),
        "/interventions/",
        each ->
            action(each).flatMap(action -> intervened(action, each)).ifPresent(intervened::add));
    JsonRequests.requireNone(faults);
    return new ConsumerChanges(
        appliedFlows,
        stalledFlows,
        hasMore,
        next.orElseThrow(),
        fromStart.orElseThrow(),
        latest,
        capabilities.contains(new Json.Text("typed_events")),
        intervened,
        unhandled.map(ignored -> unhandledFlows),
        capabilities.contains(new Json.Text("deletion")) && relayCapabilities.contains("deletion"),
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

  /** Reads each element, and notes what is wrong with it at its place. */
  private void each(List<Json> elements, String pointer, Consumer<Fields> read) {
    for (int i = 0; i < elements.size(); i++) {
      var fields = Fields.ofAnswer(elements.get(i));
      read.accept(fields);
      note(fields, pointer + i);
    }
  }

  private static void applied(Fields fields, Map<FlowId, AppliedPrefix> into) {
    var flow = fields.flowId("flow_id");
    var seq = fields.seq("seq");
    var history =
        fields.has("history")
            ? fields.digest("history").map(Digest::value)
            : Optional.<String>empty();
    if (fields.faults().isEmpty()) {
      into.put(flow.orElseThrow(), new AppliedPrefix(seq.orElseThrow(), History.of(history)));
    }
  }

  private static void stall(Fields fields, Map<FlowId, Stall> into) {
    var flow = fields.flowId("flow_id");
    var progress = fields.spelled("progress", "must be a progress code", Optional::of);
    // A newer consumer may stand still in ways that are not known here.
    var stall =
        progress
            .flatMap(word -> Word.parse(Progress.class, word))
            .flatMap(word ->
                switch (word) {
                  case GAP -> gap(fields);
                  case BLOCKED -> blocked(fields);
                  case IDLE, READY -> Optional.<Stall>empty();
                });
    if (fields.faults().isEmpty()) {
      stall.ifPresent(known -> into.put(flow.orElseThrow(), known));
    }
  }

  private static void unhandled(Fields fields, Map<FlowId, UnhandledEvent> into) {
    var flow = fields.flowId("flow_id");
    var seq = fields.seq("seq");
    var subscription = text(fields, "subscription");
    var cause = text(fields, "cause").map(UnhandledEvent.Cause::of);
    var since = since(fields);
    var reason = fields.has("reason") ? text(fields, "reason") : Optional.<String>empty();
    if (fields.faults().isEmpty()) {
      into.put(
          flow.orElseThrow(),
          new UnhandledEvent(
              seq.orElseThrow(),
              subscription.orElseThrow(),
              cause.orElseThrow(),
              since.orElseThrow(),
              reason));
    }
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

  private void note(Fields fields, String pointer) {
    fields.faults().forEach(fault -> faults.add(fault.within(pointer)));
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
