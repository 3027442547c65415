package dev.inorder.consumer;

import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.inspect.OverviewStore.Warnings;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.InboxTotals;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.InboxFull;
import dev.inorder.consumer.model.ReceiveOutcome.InvalidEvent;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.event.ApplyWord;
import dev.inorder.event.BlockReason;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.kit.operations.Tally;
import dev.inorder.kit.tracing.Tracing;
import dev.inorder.kit.tracing.Tracing.Kind;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/** Turns what happens in the consumer into log lines and metrics. */
final class ConsumerTelemetry {
  private final Logger log;
  private final Optional<Tracing> tracing;
  private final Tally<ReceiveWord> received;
  private final Tally<ApplyWord> runs;

  ConsumerTelemetry(KitTelemetry kit) {
    var registry = kit.registry();
    this.log = kit.log();
    this.tracing = kit.tracing();
    this.received = new Tally<>(registry, "inorder.events.received", "outcome", ReceiveWord.class);
    this.runs = new Tally<>(registry, "inorder.apply.runs", "stopped", ApplyWord.class);
  }

  /**
   * Tells what became of the events of a request.
   *
   * @param contexts what came beside them
   */
  void on(List<ReceiveOutcome> outcomes, Map<EventId, EventContext> contexts) {
    for (var outcome : outcomes) {
      received.count(outcome.word());
      switch (outcome) {
        case Accepted(var event) -> accepted(event, contexts);
        case IdConflict(var event, var difference) -> refused(event, outcome, contexts);
        case SequenceConflict(var event, var holder, _) -> refused(event, outcome, contexts);
        case InvalidEvent ignored -> {}
        case Duplicate ignored -> {}
        case InboxFull ignored -> {}
      }
    }
  }

  void on(ApplyEvent event) {
    switch (event) {
      case ApplyEvent.Round round -> {
        round.runs().forEach(run -> runs.count(run.stopped().word()));
        applied(round.applied());
        if (round.startedAtBase() > 0) {
          log.warn(
              "started {} flows at their base; the producer has deleted their earlier events, which no subscription gets",
              round.startedAtBase());
        }
        tracing.ifPresent(spans -> tell(spans, round.applied(), round.since()));
        round.stalls().forEach(stall -> stalled(stall.flow(), stall.step(), stall.trace()));
      }
      case ApplyEvent.TurnFailed(var flow, var cause) ->
          LogMembers.of(log.atError(), flow.value())
              .setCause(cause)
              .log("failed to apply flow {}; will retry", flow);
      case ApplyEvent.LoopFailed(var cause) ->
          log.error("the apply loop failed; will retry", cause);
    }
  }

  private void accepted(Event event, Map<EventId, EventContext> contexts) {
    if (log.isDebugEnabled()) {
      var payload = log.isTraceEnabled() ? ": " + event.body() : "";
      about(log.atDebug(), event, contexts)
          .log(
              "accepted {}, seq {} of flow {}{}",
              event.eventId(),
              event.seq(),
              event.flowId(),
              payload);
    }
  }

  private void refused(Event event, ReceiveOutcome why, Map<EventId, EventContext> contexts) {
    about(log.atWarn(), event, contexts)
        .log(
            "rejected {}, seq {} of flow {}: {}",
            event.eventId(),
            event.seq(),
            event.flowId(),
            why.word().word());
  }

  private void applied(List<InboxEntry> events) {
    if (log.isDebugEnabled()) {
      for (var event : events) {
        about(log.atDebug(), event.flowId(), event.eventId(), event.trace())
            .addKeyValue("seq", event.seq())
            .log("applied {}, seq {} of flow {}", event.eventId(), event.seq(), event.flowId());
      }
    }
  }

  /** Each event has a span in its own trace, however many were applied together. */
  private static void tell(Tracing spans, List<InboxEntry> events, Instant since) {
    for (var event : events) {
      event
          .trace()
          .map(trace -> spans.begin(Kind.CONSUMER, "apply", since, Optional.of(trace.value())))
          .ifPresent(span -> span.end(event.flowId().value(), event.eventId().value(), "applied"));
    }
  }

  private void stalled(FlowId flow, StepOutcome.Stalled step, Optional<TraceParent> trace) {
    switch (step) {
      case StepOutcome.Gap(long seq) ->
          LogMembers.of(log.atWarn(), flow.value())
              .addKeyValue("seq", seq)
              .log(
                  "flow {} has a gap: seq {} is missing, but later events have arrived", flow, seq);
      case StepOutcome.Blocked(var event, long seq, var reason) ->
          about(log.atWarn(), flow, event, trace)
              .addKeyValue("seq", seq)
              .log("flow {} is blocked at event {}: {}", flow, event, reason.word());
    }
  }

  private static LoggingEventBuilder about(
      LoggingEventBuilder line, Event event, Map<EventId, EventContext> contexts) {
    var trace = contexts.getOrDefault(event.eventId(), EventContext.UNKNOWN).trace();
    return about(line, event.flowId(), event.eventId(), trace).addKeyValue("seq", event.seq());
  }

  private static LoggingEventBuilder about(
      LoggingEventBuilder line, FlowId flow, EventId event, Optional<TraceParent> trace) {
    return LogMembers.of(line, flow.value(), event.value(), trace.map(TraceParent::traceId));
  }

  /** How the consumer stands now, as metrics. */
  record ConsumerGauges(MeterRegistry registry, InstantSource clock) {

    private static final Duration WARNING_PERIOD = Duration.ofDays(1);

    void showWarnings(Function<Instant, List<Warnings>> since) {
      new Gauges<>(registry, () -> since.apply(clock.instant().minus(WARNING_PERIOD)))
          .show(
              "inorder.inbox.rollbacks",
              "Rollbacks of the inbox that were discovered in the last day",
              all -> all.stream().mapToLong(Warnings::rollbacks).sum())
          .show(
              "inorder.flows.doubtful",
              "Flows with a doubtful duplicate in the last day",
              all -> all.stream().mapToLong(Warnings::doubtfulFlows).sum());
    }

    void show(Supplier<InboxTotals> source, IntSupplier unusableSources) {
      new Gauges<>(registry, unusableSources::getAsInt)
          .show(
              "inorder.sources.unusable",
              "Additional sources whose database fails; the other gauges leave them out",
              count -> count);
      var gauges =
          new Gauges<>(registry, source)
              .show("inorder.events.accepted", "Total events accepted", InboxTotals::accepted)
              .show("inorder.events.applied", "Total events applied", InboxTotals::applied)
              .show(
                  "inorder.inbox.backlog", "Accepted events not yet applied", InboxTotals::toApply)
              .show(
                  "inorder.inbox.kept.seconds",
                  "Age of the oldest event not yet archived",
                  totals -> Gauges.secondsSince(clock, totals.oldest()))
              .show(
                  "inorder.inbox.oldest.seconds",
                  "Age of the oldest event not yet applied",
                  totals -> Gauges.secondsWaiting(clock, totals.oldestToApply()))
              .show("inorder.flows.gap", "Flows waiting for a missing event", InboxTotals::gapFlows)
              .show(
                  "inorder.gap.oldest.seconds",
                  "Age of the oldest gap",
                  totals -> Gauges.secondsWaiting(clock, totals.oldestGap()));
      for (var reason : BlockReason.withDamage()) {
        gauges.show(
            "inorder.flows.blocked",
            "Flows whose next event cannot be applied",
            Tags.of("reason", reason.word()),
            totals -> totals.blocked().getOrDefault(reason, 0L));
      }
    }
  }
}
