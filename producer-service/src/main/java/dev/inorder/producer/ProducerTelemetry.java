package dev.inorder.producer;

import dev.inorder.event.AdvanceWord;
import dev.inorder.event.Difference;
import dev.inorder.event.Event;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.kit.operations.Tally;
import dev.inorder.producer.inspect.Timeline;
import dev.inorder.producer.inspect.TimelineEntry;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Epoch;
import dev.inorder.producer.model.OperatorAction;
import dev.inorder.producer.relay.ProgressStore;
import dev.inorder.producer.relay.Reported;
import io.micrometer.core.instrument.Counter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;

/** Turns what happens in the producer into log lines, metrics and the timeline. */
final class ProducerTelemetry {
  private final Logger log;
  private final Timeline timeline;
  private final Tally<AdvanceWord> advances;
  private final Counter stale;
  private final Counter lost;

  ProducerTelemetry(KitTelemetry kit, Timeline timeline) {
    var registry = kit.registry();
    this.log = kit.log();
    this.timeline = timeline;
    this.advances = new Tally<>(registry, "inorder.advances", "outcome", AdvanceWord.class);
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

  void on(Reported reported) {
    if (reported.isStale()) {
      stale.increment();
    }
    var delivered = reported.kept().delivered().stream();
    timeline.add(delivered.filter(entry -> !entry.accepted()).toList(), TimelineEntry::accepted);
    timeline.add(reported.kept().refused(), TimelineEntry::refused);
  }

  void on(ProgressStore.Kept kept) {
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
    for (var flow : kept.diverged()) {
      LogMembers.of(log.atError(), flow.value())
          .log("diverged: the applied events of flow {} differ from the committed ones", flow);
    }
    if (!kept.areRetold()) {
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
          "{}; writes resume once a relay has queried the consumer or, without a relay, once every reader has fetched",
          Epoch.Restored.UPGRADED);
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
}
