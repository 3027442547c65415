package dev.inorder.flowtypes.retention;

import dev.inorder.event.FlowId;
import dev.inorder.kit.operations.Gauges;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.operations.LogMembers;
import io.micrometer.core.instrument.Counter;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns what deletion does in a service's databases into log lines and metrics. */
public final class DeletionTelemetry implements EventDeleter.Listener {
  private final KitTelemetry kit;
  private final String service;
  private final Counter deleted;

  public DeletionTelemetry(KitTelemetry kit, String service) {
    this.service = service;
    this.kit = kit;
    this.deleted =
        Counter.builder("inorder.events.deleted")
            .description("Events deleted by retention or erasure")
            .register(kit.registry());
  }

  /** Registers the gauges that both services have, and returns those over the totals. */
  public Gauges<List<DeletionStore.Totals>> show(
      Supplier<List<EventDeleter>> loops, InstantSource clock) {
    new Gauges<>(kit.registry(), loops)
        .show(
            "inorder.retention.held.seconds",
            "How long the oldest held event has outlived the retention period",
            all -> oldest(clock, all.stream().map(EventDeleter::heldSince)))
        .show(
            "inorder.deletion.failing",
            "1 while deletion fails, otherwise 0",
            all -> all.stream().anyMatch(EventDeleter::isFailing) ? 1 : 0);
    return new Gauges<>(
            kit.registry(),
            () -> loops.get().stream().map(loop -> loop.deletions().totals()).toList())
        .show(
            "inorder.erasure.oldest.seconds",
            "Age of the oldest unfinished erasure",
            all -> oldest(clock, all.stream().map(DeletionStore.Totals::erasingSince)));
  }

  @Override
  public void deleted(int events) {
    deleted.increment(events);
  }

  @Override
  public void erased(FlowId flow) {
    LogMembers.of(kit.log().atInfo(), flow.value())
        .log("the {} removed its payloads of the erased flow {}", service, flow);
  }

  @Override
  public void failed(Throwable cause) {
    kit.log().error("failed to delete old or erased events; will retry", cause);
  }

  private static double oldest(InstantSource clock, Stream<Optional<Instant>> times) {
    return Gauges.secondsWaiting(
        clock, times.flatMap(Optional::stream).min(Comparator.naturalOrder()));
  }
}
