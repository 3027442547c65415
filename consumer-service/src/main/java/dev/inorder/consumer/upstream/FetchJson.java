package dev.inorder.consumer.upstream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.consumer.api.ConsumerJson;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.ParkedFlow;
import dev.inorder.event.DeliveredEvent;
import dev.inorder.event.Fields;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Limits;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.BehindFlowJson;
import dev.inorder.flowtypes.FeedLimits;
import dev.inorder.flowtypes.JsonRequests;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.kit.service.Version;
import dev.inorder.peer.PeerFailed;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Writes a fetch and reads its page (network.md, The fetch). */
final class FetchJson {
  private FetchJson() {}

  static ObjectNode write(HttpFeed.Caller caller, Feed.Fetch request, Feed.Replica from) {
    var upstream = caller.upstream();
    var state = request.state();
    var body = ConsumerJson.object().put("consumer", state.consumer());
    upstream.source().or(state::source).ifPresent(source -> body.put("source", source.value()));
    if (upstream.source().isEmpty()) {
      body.put("producer", upstream.name());
    }
    if (caller.port() != 0) {
      body.put("port", caller.port()).put("tls", caller.hasTls());
    }
    body.put("from", state.from().orElse(upstream.from()).word()).put("cursor", state.cursor());
    body.put("wait_ms", request.longestWait().toMillis());
    upstream.types().forEach(body.putArray("types")::add);
    from.otherTypes().forEach(type -> body.withArrayProperty("replica_types").add(type));
    from.storedTypes().forEach(type -> body.withArrayProperty("stored_types").add(type));
    var database = from.database();
    body.put(
        "instance", upstream.remote().isPresent() ? database.instance() : database.ownInstance());
    database.bookmark().ifPresent(text -> body.put("bookmark", text));
    request.definitions().forEach(body.putArray("definitions")::add);
    body.putArray("flows").addAll(request.flows().stream().map(FetchJson::bySeq).toList());
    var report = request.report();
    body.put("complete", report.isComplete()).put("stalled_flows", report.stalledFlows());
    report.behind().stream().map(BehindFlowJson::reported).forEach(body.putArray("behind")::add);
    report.part().ifPresent(part -> body.set("part", part(part)));
    body.putArray("decisions").addAll(state.actions().stream().map(FetchJson::decision).toList());
    return body;
  }

  private static ObjectNode flow(FlowId flow) {
    return ConsumerJson.object().put("flow_id", flow.value());
  }

  private static ObjectNode bySeq(ParkedFlow parked) {
    return flow(parked.flow()).put("after_seq", parked.seq() - 1);
  }

  private static ObjectNode decision(OperatorAction action) {
    var target = action.target().orElseThrow();
    return flow(action.flow().orElseThrow())
        .put("act", action.what().word())
        .put("seq", target.seq())
        .put("digest", target.digest().value())
        .put("actor", action.by().actor())
        .put("reason", action.by().reason());
  }

  /** The bytes of an object, with the comma after it. */
  static int bytes(ObjectNode object) {
    return object.toString().getBytes(UTF_8).length + 1;
  }

  static Feed.Spare spare(int bytes) {
    return new Feed.Spare(
        bytes,
        action -> bytes(decision(action)),
        parked -> bytes(bySeq(parked)),
        id -> bytes(flow(id)),
        behind -> bytes(BehindFlowJson.reported(behind)));
  }

  private static ObjectNode part(Feed.ReportRange part) {
    var body = ConsumerJson.object().put("all_new", part.hasAllNew());
    part.after().ifPresent(flow -> body.put("after", flow.value()));
    part.through().ifPresent(flow -> body.put("through", flow.value()));
    part.receipt().ifPresent(receipt -> body.put("receipt", receipt));
    body.putArray("settled").addAll(part.settled().stream().map(FetchJson::flow).toList());
    return body;
  }

  /**
   * Reads a page.
   *
   * @throws PeerFailed if it is none
   */
  static Feed.Page read(Fields fields, String from) {
    var source = fields.spelled("source", SourceId.RULE, SourceId::parse);
    var cursor =
        JsonRequests.text(
            fields, "cursor", "must be a cursor", text -> text.matches("[!-~]{1,16384}"));
    var lag = fields.whole("lag", "must not be negative", number -> number >= 0);
    var isReread = fields.flag("rewound");
    var hasForgotten = fields.flag("forgotten");
    // A page without its events must not move the cursor.
    fields.value("events");
    var definitions =
        JsonRequests.objects(fields, "definitions", Limits.BATCH_EVENTS, FetchJson::definition);
    var entries =
        JsonRequests.objects(fields, "events", FeedLimits.PAGE_EVENTS, each -> entry(each, false));
    var erasures =
        JsonRequests.objects(fields, "erasures", FeedLimits.PAGE_EVENTS, each -> entry(each, true));
    var bookmark = fields.has("bookmark") ? text(fields, "bookmark") : Optional.<String>empty();
    var ends = JsonRequests.objects(fields, "ends", FeedLimits.FLOWS_BY_SEQ, FetchJson::end);
    if (!fields.faults().isEmpty()) {
      var fault = fields.faults().getFirst();
      throw new PeerFailed(
          "the response from %s is not a page of a feed: %s %s"
              .formatted(from, fault.pointer(), fault.detail()));
    }
    return new Feed.Page(
        source.orElseThrow(),
        cursor.orElseThrow(),
        lag.orElseThrow(),
        isReread.orElseThrow(),
        hasForgotten.orElseThrow(),
        definitions,
        Stream.concat(entries.stream(), erasures.stream().flatMap(Feed.Entry::withBase)).toList(),
        ends.stream().collect(toMap(Map.Entry::getKey, Map.Entry::getValue, Math::max)),
        fields.has("part")
            ? fields.value("part").map(Fields::ofAnswer).flatMap(FetchJson::receipt)
            : Optional.empty(),
        bookmark.orElseThrow(() -> new PeerFailed(Version.tooOld("the producer at " + from))),
        JsonRequests.isSet(fields, "covers_stored_types"));
  }

  private static Optional<Feed.Receipt> receipt(Fields fields) {
    return JsonRequests.text(
            fields, "receipt", "must be a receipt", text -> text.matches("[!-~]{1,200}"))
        .map(text ->
            new Feed.Receipt(
                text, fields.flag("current").orElse(true), fields.flag("restart").orElse(false)));
  }

  private static Optional<Feed.Definition> definition(Fields fields) {
    var type = text(fields, "type");
    var digest = text(fields, "digest");
    return text(fields, "definition")
        .filter(ignored -> fields.faults().isEmpty())
        .map(json -> new Feed.Definition(type.orElseThrow(), digest.orElseThrow(), json));
  }

  private static Optional<Feed.Entry> entry(Fields fields, boolean isOnlyIfStored) {
    var flow = fields.flowId("flow_id");
    var seq = fields.whole("seq", "must be an integer", ignored -> true);
    var delivered =
        fields.has("damaged")
            ? Optional.<DeliveredEvent>empty()
            : text(fields, "body").map(body -> DeliveredEvent.read(body.getBytes(UTF_8)));
    var history = History.of(fields.has("history") ? text(fields, "history") : Optional.empty());
    var committedAt = time(fields, "committed_at");
    return flow.flatMap(id ->
        seq.map(at ->
            new Feed.Entry(
                id,
                at,
                delivered
                    .flatMap(DeliveredEvent::event)
                    .filter(event -> event.flowId().equals(id) && event.seq() == at),
                delivered.flatMap(DeliveredEvent::voided),
                history,
                new EventContext(fields.trace(TraceParent.NAME), committedAt),
                time(fields, "conflicts_before"),
                isOnlyIfStored)));
  }

  private static Optional<Map.Entry<FlowId, Long>> end(Fields fields) {
    var seq = fields.whole("seq", "must not be negative", number -> number >= 0);
    return fields.flowId("flow_id").flatMap(flow -> seq.map(last -> Map.entry(flow, last)));
  }

  private static Optional<String> text(Fields fields, String name) {
    return fields.spelled(name, "must be a string", Optional::of);
  }

  private static Optional<Instant> time(Fields fields, String name) {
    return fields.has(name) ? text(fields, name).flatMap(Timestamp::parse) : Optional.empty();
  }
}
