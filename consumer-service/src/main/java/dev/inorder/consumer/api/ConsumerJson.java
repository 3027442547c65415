package dev.inorder.consumer.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.ChangePage;
import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.FlowExplanation;
import dev.inorder.consumer.model.FlowProgress;
import dev.inorder.consumer.model.FlowProgress.Stall;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.OperatorAction;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.consumer.model.UnhandledEvent;
import dev.inorder.event.Digest;
import dev.inorder.event.FlowId;
import dev.inorder.event.Progress;
import dev.inorder.event.TraceParent;
import dev.inorder.flowtypes.HttpEventBodies;
import dev.inorder.flowtypes.retention.RetentionRoutes;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.types.MergedData;

/** The JSON of the consumer's responses (protocol.md, Consumer). */
public final class ConsumerJson {
  private static final String DATA_ERROR =
      "the merged data is not kept, because the flow skipped deleted events, or because the data exceeded %d bytes or is damaged; GET /inbox?flow_id= lists the stored events"
          .formatted(MergedData.BYTES);

  private ConsumerJson() {}

  public static ObjectNode entry(InboxEntry entry) {
    var body = HttpEventBodies.item(entry);
    if (entry.isVoided()) {
      body.put("voided", true);
    }
    body.put("digest", entry.digest().value()).put("state", entry.state().word());
    entry.reason().ifPresent(reason -> body.put("reason", reason.word()));
    entry.trace().ifPresent(trace -> body.put(TraceParent.NAME, trace.value()));
    entry.context().committedAt().ifPresent(at -> body.put("committed_at", Timestamp.of(at)));
    entry.receivedAt().ifPresent(at -> body.put("received_at", Timestamp.of(at)));
    return body;
  }

  public static ObjectNode progress(FlowProgress flow) {
    var projection = flow.projection();
    var body =
        object()
            .put("flow_id", projection.flowId().value())
            .put("state", projection.standing().state())
            .put("last_seq", projection.lastSeq())
            .put("held", projection.held())
            .put("progress", flow.next().progress().word());
    switch (flow.next()) {
      case FlowProgress.Next.Gap(long waitingFor) -> body.put("waiting_for", waitingFor);
      case FlowProgress.Next.Blocked(var step, var violation) -> {
        var blocked = blocked(step);
        violation.ifPresent(detail -> blocked.put("detail", detail));
        blocked.set("explanation", explanation(FlowExplanation.ofBlocked(step, violation)));
        body.set("blocked", blocked);
      }
      case FlowProgress.Next.Idle ignored -> {}
      case FlowProgress.Next.Ready ignored -> {}
    }
    flow.since().ifPresent(since -> body.put("since", Timestamp.of(since)));
    projection.type().ifPresent(type -> body.put("type", type));
    flow.base()
        .ifPresent(base ->
            body.set(
                "base",
                RetentionRoutes.json(base)
                    .putRawValue("event", new RawValue(base.event().body()))));
    flow.erasure()
        .ifPresent(erasure -> body.put("erasure", erasure.isDone() ? "erased" : "erasing"));
    flow.data()
        .ifPresent(data ->
            data.json()
                .ifPresentOrElse(
                    json -> body.putRawValue("data", new RawValue(json)),
                    () -> body.put("data_error", DATA_ERROR)));
    return body;
  }

  public static ObjectNode explanation(FlowExplanation explanation) {
    var body = object().put("why", explanation.why());
    var remedies = body.putArray("remedies");
    for (var remedy : explanation.remedies()) {
      var item = remedies.addObject().put("action", remedy.action().word());
      remedy.event().ifPresent(event -> item.put("event_id", event.value()));
      item.put("advice", remedy.advice());
    }
    return body;
  }

  public static ObjectNode effect(Effect effect) {
    var body = object();
    body.put("event_id", effect.eventId().value())
        .put("flow_id", effect.flowId().value())
        .put("seq", effect.seq())
        .put("kind", effect.kind().value())
        .put("held", effect.held());
    effect.voidedTo().ifPresent(ignored -> body.put("voided", true));
    effect.at().ifPresent(at -> body.put("at", Timestamp.of(at)));
    return body;
  }

  public static ObjectNode act(OperatorAction act) {
    var body = object().put("at", Timestamp.of(act.at())).put("act", act.what().word());
    act.flow().ifPresent(flow -> body.put("flow_id", flow.value()));
    act.target()
        .ifPresent(target ->
            body.put("event_id", target.eventId().value())
                .put("seq", target.seq())
                .put("digest", target.digest().value()));
    act.handler()
        .ifPresent(handler -> {
          body.put("subscription", handler.subscription());
          handler.seq().ifPresent(seq -> body.put("seq", seq));
        });
    act.schema().ifPresent(schema -> body.put("schema", schema));
    return body.put("actor", act.by().actor()).put("reason", act.by().reason());
  }

  public static ObjectNode changes(ChangePage page) {
    var body = object();
    var applied = body.putArray("applied");
    page.applied()
        .forEach((flow, far) -> {
          var item = applied.addObject().put("flow_id", flow.value()).put("seq", far.seq());
          far.history()
              .digest()
              .flatMap(Digest::parse)
              .ifPresent(digest -> item.put("history", digest.value()));
        });
    var stalls = body.putArray("stalls");
    page.stalls().forEach(stall -> stalls.add(stall(stall)));
    page.interventions()
        .forEach(each ->
            body.withArrayProperty("interventions")
                .add(act(each.act()).put("stalled", each.isStalled())));
    if (page.hasMore()) {
      body.put("more", true);
    }
    page.latest().ifPresent(mark -> body.put("mark", mark.toString()));

    body.put("next", page.next()).put("from_start", page.isFromStart());
    // A producer of release 0.5 holds back events without these, and a relay refuses the consumer.
    body.putArray("capabilities").add("typed_events").add("deletion");
    return body;
  }

  public static ObjectNode unhandled(UnhandledEvent flow) {
    var body =
        object()
            .put("flow_id", flow.flow().value())
            .put("seq", flow.seq())
            .put("subscription", flow.subscription())
            .put("cause", flow.cause().word())
            .put("since", Timestamp.of(flow.since()));
    flow.reason().ifPresent(reason -> body.put("reason", reason));
    return body;
  }

  private static ObjectNode stall(Stall stall) {
    var body = object().put("flow_id", stall.flowId().value());
    switch (stall.step()) {
      case StepOutcome.Gap(long seq) -> body.put("seq", seq).put("progress", Progress.GAP.word());
      case StepOutcome.Blocked(var event, long seq, var reason) ->
          body.put("seq", seq)
              .put("progress", Progress.BLOCKED.word())
              .put("event_id", event.value())
              .put("reason", reason.word());
    }
    return body.put("since", Timestamp.of(stall.since()));
  }

  public static ObjectNode run(ApplyRun run) {
    return object().put("applied", run.applied()).put("stopped", run.stopped().word().word());
  }

  public static ObjectNode runOverAll(ApplyRun.RunOverAll run) {
    var body = object().put("applied", run.applied()).put("stopped", run.stopped().word());
    var flows = body.putArray("flows");
    run.unfinished().forEach(flow -> flows.add(unfinished(flow.flow(), flow.run())));
    return body;
  }

  private static ObjectNode unfinished(FlowId flow, ApplyRun run) {
    var body = object().put("flow_id", flow.value()).put("stopped", run.stopped().word().word());
    switch (run.stopped()) {
      case StepOutcome.Gap(long waitingFor) -> body.put("waiting_for", waitingFor);
      case StepOutcome.Blocked step -> body.set("blocked", blocked(step));
      case StepOutcome.Erasing ignored -> {}
      case StepOutcome.Idle ignored -> {}
      case ApplyRun.Limit ignored -> {}
    }
    return body;
  }

  private static ObjectNode blocked(StepOutcome.Blocked step) {
    return object()
        .put("event_id", step.eventId().value())
        .put("seq", step.seq())
        .put("reason", step.reason().word());
  }

  public static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }
}
