package dev.inorder.producer;

import dev.inorder.event.AdvanceWord;
import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.operations.CodePath;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.kit.operations.Tally;
import dev.inorder.kit.tracing.Tracing;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.continuity.Epoch;
import dev.inorder.producer.inspect.Timeline;
import dev.inorder.producer.inspect.TimelineEntry;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.relay.Dispatch.ReportResult;
import dev.inorder.producer.relay.ProgressStore;
import io.micrometer.core.instrument.Counter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;

/** Turns what happens in the producer into log lines, metrics and the timeline. */
final class ProducerTelemetry {
  private final Logger log;
  private final Timeline timeline;
  private final Tally<AdvanceWord> advances;
  private final Tally<CodePath> pages;
  private final Counter stale;
  private final Counter lost;

  ProducerTelemetry(KitTelemetry kit, Timeline timeline) {
    var registry = kit.registry();
    this.log = kit.log();
    this.timeline = timeline;
    this.advances = new Tally<>(registry, "inorder.advances", "outcome", AdvanceWord.class);
    this.pages = new Tally<>(registry, "inorder.feed.pages", "path", CodePath.class);
    this.stale = registry.counter("inorder.stale.leases");
    this.lost = registry.counter("inorder.events.lost");
  }

  void on(List<AdvanceOutcome> outcomes) {
    List<Event> committed = new ArrayList<>();
    for (var outcome : outcomes) {
      if (outcome.word() instanceof AdvanceWord word) {
        advances.count(word);
      }
      switch (outcome) {
        case AdvanceOutcome.Committed(var event, var flow, var trace) -> {
          committed.add(event);
          committed(event, trace);
        }
        case AdvanceOutcome.Conflict(var event, Difference(var flow, long seq, var member)) ->
            LogMembers.of(log.atWarn(), flow.value(), event.value(), Optional.empty())
                .addKeyValue("seq", seq)
                .log(
                    "conflict: an advance reused event_id {} of flow {} for a different event",
                    event,
                    flow);
        case AdvanceOutcome.Existing ignored -> {}
        case AdvanceOutcome.Refusal ignored -> {}
      }
    }
    timeline.add(committed, TimelineEntry::committed);
  }

  void on(ReportResult reported) {
    if (reported.isStale()) {
      stale.increment();
    }
    var delivered = reported.kept().delivered().stream();
    timeline.add(delivered.filter(entry -> !entry.accepted()).toList(), TimelineEntry::accepted);
    timeline.add(reported.kept().refused(), TimelineEntry::refused);
  }

  void served(CodePath path) {
    pages.count(path);
  }

  void diverged(Set<FlowId> flows) {
    for (var flow : flows) {
      LogMembers.of(log.atError(), flow.value())
          .log("diverged: the applied events of flow {} differ from the committed ones", flow);
    }
  }

  void on(ProgressStore.StoredProgress kept) {
    lost.increment(kept.lostEvents());
    if (kept.lostEvents() > 0) {
      var one = kept.lost().iterator().next();
      LogMembers.of(log.atWarn(), one.value())
          .log(
              "lost: the consumer no longer has {} accepted events of {} flows, such as {}; redelivering them",
              kept.lostEvents(),
              kept.lost().size(),
              one);
    }
    diverged(kept.diverged());
    if (!kept.isResendingProgress()) {
      timeline.add(kept.changes().interventions(), TimelineEntry::intervened);
      timeline.add(List.copyOf(kept.changes().applied().entrySet()), TimelineEntry::applied);
      timeline.add(
          List.copyOf(kept.changes().stalls().entrySet()),
          stalled -> TimelineEntry.stalled(stalled, kept.lost()));
    }
    if (kept.changes().fromStart()) {
      log.warn(
          "the consumer was replaced or restored; resynchronising its progress from the start");
    }
  }

  /** What other processes did was not seen this time. */
  void failed(Throwable cause) {
    log.warn("failed to poll for changes from other instances", cause);
  }

  /** The readiness check already reports an unavailable database. */
  void comparisonFailed(Throwable cause) {
    if (!(cause instanceof StorageUnavailable)) {
      log.error("failed to compare histories with the consumer's; will retry", cause);
    }
  }

  void numberingFailed(Throwable cause) {
    log.error("failed to number the feed; will retry", cause);
  }

  void rewound(String reader) {
    log.warn(
        "the cursor of reader {} is from before a restore or from another feed, so it reads again from an earlier point",
        reader);
  }

  void on(Epoch epoch) {
    if (epoch.awaitsConfirmation()) {
      log.warn(
          "{}; writes resume once every reader has fetched, and any relay has queried the consumer",
          epoch.restored().orElseThrow().why());
      return;
    }
    epoch
        .restored()
        .ifPresentOrElse(
            restored ->
                log.error(
                    "the producer was restored to an older state ({}) and rejects new events until"
                        + " you run ./inorder resume",
                    restored.why()),
            () -> log.warn("the producer resumed writes in epoch {}", epoch.number()));
  }

  void on(OperatorAction.Released released) {
    timeline.add(List.of(released), TimelineEntry::redelivered);
  }

  private void committed(Event event, Optional<TraceParent> trace) {
    if (log.isDebugEnabled()) {
      var payload = log.isTraceEnabled() ? ": " + event.body() : "";
      var traceId = trace.map(TraceParent::traceId);
      LogMembers.of(log.atDebug(), event.flowId().value(), event.eventId().value(), traceId)
          .addKeyValue("seq", event.seq())
          .log(
              "committed {}, seq {} of flow {}{}",
              event.eventId(),
              event.seq(),
              event.flowId(),
              payload);
    }
  }

  /**
   * Flows of which each advance is a span. Where that stands is kept beside the event in place of
   * what the caller sent, so that whatever becomes of the event belongs to it.
   */
  record TracedFlows(Flows flows, Tracing tracing) implements Flows.Writer {

    @Override
    public List<AdvanceOutcome> advance(List<Advance> requests, int room) {
      var now = Instant.now();
      var spans = requests.stream().map(request -> begin(request, now)).toList();
      List<Advance> traced = new ArrayList<>();
      for (int i = 0; i < spans.size(); i++) {
        var trace = spans.get(i).traceParent().map(TraceParent::new);
        traced.add(requests.get(i).withTrace(trace));
      }
      List<AdvanceOutcome> outcomes = List.of();
      try {
        outcomes = flows.advance(traced, room);
        return outcomes;
      } finally {
        for (int i = 0; i < spans.size(); i++) {
          var event = requests.get(i).event();
          var result = outcomes.isEmpty() ? "failed" : outcomes.get(i).word().word();
          spans.get(i).end(event.flowId().value(), event.eventId().value(), result);
        }
      }
    }

    private Tracing.Span begin(Advance request, Instant now) {
      var parent = request.trace().map(TraceParent::value);
      return tracing.begin(Tracing.Kind.PRODUCER, "advance", now, parent);
    }
  }
}
