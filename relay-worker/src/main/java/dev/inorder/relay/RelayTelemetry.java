package dev.inorder.relay;

import dev.inorder.event.RelayWord;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.LogMembers;
import dev.inorder.kit.operations.Tally;
import dev.inorder.kit.service.Loop;
import dev.inorder.kit.tracing.Tracing;
import dev.inorder.kit.tracing.Tracing.Kind;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Outbox.ReportResult;
import dev.inorder.relay.delivery.Relay;
import dev.inorder.relay.delivery.RelayEvent;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;

/** Turns what happens to the relay into log lines and metrics, and tells whether it can work. */
final class RelayTelemetry {
  private final MeterRegistry registry;
  private final Logger log;
  private final Optional<Tracing> tracing;
  private final Tally<RelayWord> results;
  private final Tally<ReportResult> reports;
  private final Tally<Peer> failures;
  private final Counter reported;
  private final Counter passedOver;
  private final DistributionSummary batches;

  /** Why which sides fail, for each listener. */
  private final List<Map<Peer, String>> failing = new CopyOnWriteArrayList<>();

  private final Map<String, String> crashed = new ConcurrentHashMap<>();
  private final AtomicReference<String> progressFailure = new AtomicReference<>("");

  RelayTelemetry(KitTelemetry kit) {
    this.registry = kit.registry();
    this.log = kit.log();
    this.tracing = kit.tracing();
    this.results = new Tally<>(registry, "inorder.relay.results", "result", RelayWord.class);
    this.reports = new Tally<>(registry, "inorder.relay.reports", "result", ReportResult.class);
    this.failures = new Tally<>(registry, "inorder.relay.failures", "side", Peer.class);
    this.reported = registry.counter("inorder.relay.reported");
    this.passedOver = registry.counter("inorder.relay.passed.over");
    this.batches = registry.summary("inorder.relay.batch");
    var sides = new Gauges<>(registry, () -> failing);
    for (var side : Peer.values()) {
      sides.show(
          "inorder.relay.failing",
          "1 while requests to the producer, consumer or broker fail",
          Tags.of("side", side.word()),
          now -> now.stream().anyMatch(each -> each.containsKey(side)) ? 1 : 0);
    }
  }

  /** Shows how many events the next claim asks for. */
  void show(Relay relay) {
    new Gauges<>(registry, relay::most)
        .show("inorder.relay.most", "Batch size of the next claim", Integer::doubleValue);
  }

  /**
   * Listens to one of those that talk to the sides: what fails one of them may answer another, and
   * counts as failing all the same.
   */
  Consumer<RelayEvent> listener() {
    Map<Peer, String> own = new ConcurrentHashMap<>();
    failing.add(own);
    return event -> on(event, own);
  }

  private void on(RelayEvent event, Map<Peer, String> own) {
    switch (event) {
      case RelayEvent.Settled(var receipts, var took) -> {
        settled(receipts);
        tracing.ifPresent(spans -> tell(spans, receipts, Instant.now().minus(took)));
      }
      case RelayEvent.Reported(int receipts, var result) -> reported(receipts, result);
      case RelayEvent.Failed failure -> failed(failure, own);
      case RelayEvent.Answered(var side) -> answered(side, own);
      case RelayEvent.ProgressCarried() -> progressCarried();
      case RelayEvent.ProgressFailed(var why, var pause) -> progressFailed(why, pause);
      case RelayEvent.NotWritten(int events, var why) -> {
        failures.count(Peer.BROKER);
        own.put(Peer.BROKER, why);
        log.warn("failed to write {} events to Kafka: {}", events, why);
      }
      case RelayEvent.PassedOver(int records, var first) -> {
        passedOver.increment(records);
        log.warn("skipped {} Kafka records that no relay wrote; the first is {}", records, first);
      }
    }
  }

  /** Why the relay cannot do its work now, or nothing where it can. */
  Optional<String> notReady() {
    return failing.stream()
        .flatMap(each -> each.entrySet().stream())
        .findFirst()
        .map(side -> failure(side.getKey(), side.getValue()))
        .or(() -> crashed.values().stream().findFirst());
  }

  static String failure(Peer side, String why) {
    return "request to the %s failed: %s".formatted(side.word(), why);
  }

  /** Starts a loop. After an unexpected exception the relay is not ready until a step completes. */
  Loop loop(String name, Loop.Step step) {
    return Loop.start(
        name,
        () -> {
          var pause = step.run();
          crashed.remove(name);
          return pause;
        },
        e -> {
          crashed.put(
              name,
              "the %s loop failed with %s; see the log"
                  .formatted(name, e.getClass().getSimpleName()));
          log.error("unexpected error in the relay loop; continuing", e);
        });
  }

  private void settled(List<Receipt> receipts) {
    batches.record(receipts.size());
    for (var receipt : receipts) {
      results.count(receipt.result());
      switch (receipt.result()) {
        case ID_CONFLICT, SEQUENCE_CONFLICT, INVALID_EVENT ->
            tell(
                log.atError(),
                receipt,
                "the consumer rejected event {} of flow {}: {}; the flow is quarantined");
        case DEFERRED ->
            tell(
                log.atWarn(),
                receipt,
                "event {} of flow {} was not accepted: {}; it will be retried");
        case ACCEPTED, DUPLICATE, INBOX_FULL, RETURNED, SENT -> {
          if (log.isDebugEnabled()) {
            tell(log.atDebug(), receipt, "delivered event {} of flow {}: {}");
          }
        }
      }
    }
  }

  private static void tell(LoggingEventBuilder line, Receipt receipt, String text) {
    var event = receipt.event();
    var traceId = event.trace().map(TraceParent::traceId);
    LogMembers.of(line, event.flowId().value(), event.eventId().value(), traceId)
        .log(text, event.eventId(), event.flowId(), receipt.result().word());
  }

  /** Each event has a span in its own trace, however many were delivered together. */
  private static void tell(Tracing spans, List<Receipt> receipts, Instant since) {
    for (var receipt : receipts) {
      var event = receipt.event();
      var result = receipt.result().word();
      event
          .trace()
          .map(trace -> spans.begin(Kind.CLIENT, "deliver", since, Optional.of(trace.value())))
          .ifPresent(span -> span.end(event.flowId().value(), event.eventId().value(), result));
    }
  }

  private void reported(int receipts, ReportResult result) {
    reported.increment(receipts);
    reports.count(result);
    switch (result) {
      case KEPT -> {}
      case STALE_LEASE ->
          log.warn(
              "reported {} events after their lease expired; another relay may send them again",
              receipts);
    }
  }

  /** Says each reason once, however often it repeats. */
  private void failed(RelayEvent.Failed failure, Map<Peer, String> own) {
    failures.count(failure.side());
    if (!failure.why().equals(own.put(failure.side(), failure.why()))) {
      log.warn(
          "request to the {} failed: {}; retrying in {} ms",
          failure.side().word(),
          failure.why(),
          failure.pause().toMillis());
    }
  }

  private void answered(Peer side, Map<Peer, String> own) {
    if (own.remove(side) != null) {
      log.info("the {} is reachable again", side.word());
    }
  }

  private void progressFailed(String why, Duration pause) {
    if (!why.equals(progressFailure.getAndSet(why))) {
      log.warn(
          "failed to forward progress updates to the producer: {}; retrying in {} ms",
          why,
          pause.toMillis());
    }
  }

  private void progressCarried() {
    if (!progressFailure.getAndSet("").isEmpty()) {
      log.info("forwarding progress updates to the producer again");
    }
  }
}
