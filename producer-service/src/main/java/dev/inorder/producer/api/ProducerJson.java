package dev.inorder.producer.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.BehindFlowJson;
import dev.inorder.flowtypes.HttpEventBodies;
import dev.inorder.flowtypes.retention.RetentionRoutes;
import dev.inorder.kit.http.Problem;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.model.FlowReport;
import dev.inorder.producer.model.FlowReport.Quarantined;
import dev.inorder.producer.model.Ledgers;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.ReaderProgress;
import dev.inorder.producer.model.Stall;
import java.util.List;

/** The JSON of the producer's responses (protocol.md, Producer). */
public final class ProducerJson {
  private ProducerJson() {}

  public static ObjectNode flow(Flow flow) {
    var body =
        object()
            .put("flow_id", flow.id().value())
            .put("seq", flow.seq())
            .put("state", flow.standing().state())
            .put("amount", flow.standing().amount());
    flow.type().ifPresent(type -> body.put("type", type));
    return body;
  }

  /** A flow with its ledgers. */
  public static ObjectNode report(FlowReport report) {
    var body = flow(report.flow());
    report.flow().dueAt().ifPresent(at -> body.put("due_at", Timestamp.of(at)));
    body.set("ledgers", ledgers(report.ledgers()));
    body.set("delivery", delivery(report));
    body.set("processing", processing(report));
    putSeqs(body, report.exceptions().voided(), report.exceptions().acknowledged());
    report.readers().forEach(reader -> body.withArrayProperty("readers").add(reader(reader)));
    var deleted = report.deleted();
    deleted.base().ifPresent(base -> body.set("base", RetentionRoutes.json(base)));
    deleted
        .erasure()
        .ifPresent(
            ignored -> body.put("erasure", deleted.holds().isEmpty() ? "erased" : "erasing"));
    deleted
        .holds()
        .forEach(hold -> body.withArrayProperty("erasure_held_by").add(RetentionRoutes.json(hold)));
    return body;
  }

  private static ObjectNode reader(ReaderProgress reader) {
    var body =
        object()
            .put("name", reader.name())
            .put("accepted", reader.accepted())
            .put("applied", reader.applied());
    reader.stalled().ifPresent(flow -> body.set("stalled", BehindFlowJson.shown(flow)));
    putSeqs(body, reader.voided(), reader.acknowledged());
    return body;
  }

  private static void putSeqs(ObjectNode body, List<Long> voided, List<Long> acknowledged) {
    voided.forEach(seq -> body.withArrayProperty("voided_seqs").add(seq));
    acknowledged.forEach(seq -> body.withArrayProperty("acknowledged_seqs").add(seq));
  }

  /** The members that say that an operator voided or acknowledged a step. */
  public static ObjectNode exception(FlowReport report, long seq) {
    if (report.isAcknowledged(seq)) {
      return object().put("acknowledged", true);
    }
    return report.isVoided(seq) ? object().put("voided", true) : object();
  }

  /** A step that came one ledger further. */
  public static ObjectNode change(FlowId flow, Ledgers.Change change) {
    var body = object().put("flow_id", flow.value()).put("seq", change.seq());
    body.set("ledgers", ledgers(change.after()));
    return body;
  }

  private static ObjectNode ledgers(Ledgers ledgers) {
    return object()
        .put("committed", ledgers.committed())
        .put("accepted", ledgers.accepted())
        .put("applied", ledgers.applied());
  }

  private static ObjectNode processing(FlowReport report) {
    var body = object().put("progress", report.progress().word());
    report.stall().ifPresent(stall -> body.setAll(stall(report, stall)));
    return body;
  }

  private static ObjectNode stall(FlowReport report, Stall stall) {
    var body = object();
    switch (stall) {
      case Stall.Gap gap ->
          body.put("waiting_for", gap.seq()).put("cause", report.causeOf(gap).word());
      case Stall.Blocked(long seq, var since, var event, var reason) ->
          body.putObject("blocked")
              .put("event_id", event.value())
              .put("seq", seq)
              .put("reason", reason);
    }
    return body.put("since", Timestamp.of(stall.since()));
  }

  public static ObjectNode entry(OutboxEntry entry) {
    var body = HttpEventBodies.item(entry);
    entry
        .voided()
        .ifPresent(by ->
            body.put("voided", true)
                .putObject("voided_by")
                .put("actor", by.actor())
                .put("reason", by.reason()));
    body.put("digest", entry.digest().value()).put("accepted", entry.accepted());
    entry.trace().ifPresent(trace -> body.put(TraceParent.NAME, trace.value()));
    body.set("delivery", delivery(entry));
    entry.times().committedAt().ifPresent(at -> body.put("committed_at", Timestamp.of(at)));
    entry.times().acceptedAt().ifPresent(at -> body.put("accepted_at", Timestamp.of(at)));
    return body;
  }

  private static ObjectNode delivery(OutboxEntry entry) {
    var state = entry.isAcknowledged() ? "acknowledged" : entry.accepted() ? "accepted" : "waiting";
    return entry
        .quarantined()
        .map(ProducerJson::quarantined)
        .orElseGet(() -> object().put("state", state));
  }

  private static ObjectNode delivery(FlowReport report) {
    var done = report.isAcknowledged(report.flow().seq()) ? "acknowledged" : "accepted";
    boolean isDone = report.accepted() == report.flow().seq();
    return report
        .quarantined()
        .map(event -> quarantined(event).put("event_id", event.eventId().value()))
        .orElseGet(() -> object().put("state", isDone ? done : "waiting"));
  }

  private static ObjectNode quarantined(Quarantined event) {
    return object()
        .put("state", "quarantined")
        .put("reason", event.reason())
        .put("since", Timestamp.of(event.since()))
        .put("last", Timestamp.of(event.last()))
        .put("refusals", event.refusals());
  }

  public static ObjectNode act(OperatorAction act) {
    return object()
        .put("at", Timestamp.of(act.at()))
        .put("act", act.action().word())
        .put("flow_id", act.flow().value())
        .put("event_id", act.event().value())
        .put("actor", act.by().actor())
        .put("reason", act.by().reason());
  }

  /** The refusal of a new event by a producer that was restored. */
  public static Problem restored() {
    var detail =
        "the producer was restored to an older state and rejects new events until you run ./inorder resume";
    return new Problem(503, "restored", "The producer was restored", detail);
  }

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
