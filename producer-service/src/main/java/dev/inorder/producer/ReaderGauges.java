package dev.inorder.producer;

import static java.util.stream.Collectors.toMap;

import dev.inorder.kit.operations.Gauges;
import dev.inorder.producer.feed.ReaderStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * The readers' metrics. A reader that another replica has admitted appears with the next scrape.
 */
final class ReaderGauges {
  private static final String LABEL = "reader";

  private final MeterRegistry registry;
  private final InstantSource clock;
  private final Gauges<Map<String, ReaderStore.Status>> gauges;
  private final Set<String> shown = new HashSet<>();

  ReaderGauges(
      MeterRegistry registry, InstantSource clock, Supplier<List<ReaderStore.Status>> statuses) {
    this.registry = registry;
    this.clock = clock;
    this.gauges =
        new Gauges<>(
            registry,
            () -> {
              var byName =
                  statuses.get().stream()
                      .collect(toMap(status -> status.reader().name(), status -> status));
              show(byName.keySet());
              return byName;
            });
    gauges.show("inorder.readers", "Readers of the feed", Map::size);
  }

  synchronized void show(Set<String> names) {
    if (shown.retainAll(names)) {
      Gauges.retain(registry, LABEL, names);
    }
    names.stream().filter(shown::add).forEach(this::show);
  }

  private void show(String name) {
    show(name, "lag", "Events after the reader's cursor", ReaderStore.Status::lag);
    show(
        name,
        "oldest.seconds",
        "Age of the oldest unread event",
        status -> Gauges.secondsSince(clock, status.oldestUnread()));
    show(
        name,
        "silent.seconds",
        "Seconds since the reader last fetched",
        status -> Gauges.secondsSince(clock, Optional.of(status.reader().progress().seenAt())));
    show(
        name,
        "stalled.flows",
        "Flows that are parked, blocked, in a gap or unhandled at the reader",
        status -> status.reader().progress().stalledFlows());
  }

  private void show(
      String name, String metric, String help, ToDoubleFunction<ReaderStore.Status> part) {
    gauges.show(
        "inorder.reader." + metric,
        help,
        Tags.of(LABEL, name),
        all -> Optional.ofNullable(all.get(name)).map(part::applyAsDouble).orElse(Double.NaN));
  }
}
