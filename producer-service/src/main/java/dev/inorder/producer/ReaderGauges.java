package dev.inorder.producer;

import static java.util.stream.Collectors.toMap;

import dev.inorder.kit.operations.Gauges;
import dev.inorder.producer.feed.ReaderStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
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
  private final MultiGauge copies;
  private final Gauges<Map<String, ReaderStore.Status>> gauges;
  private final Set<String> shown = new HashSet<>();

  ReaderGauges(
      MeterRegistry registry, InstantSource clock, Supplier<List<ReaderStore.Status>> statuses) {
    this.registry = registry;
    this.clock = clock;
    this.copies =
        MultiGauge.builder("inorder.reader.copy")
            .description("1 for each copy of a reader's database that has fetched beside it")
            .register(registry);
    this.gauges =
        new Gauges<>(
            registry,
            () -> {
              var byName =
                  statuses.get().stream()
                      .collect(toMap(status -> status.reader().name(), status -> status));
              show(byName.keySet());
              showCopies(byName.values());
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

  private void showCopies(Collection<ReaderStore.Status> statuses) {
    List<MultiGauge.Row<?>> rows = new ArrayList<>();
    for (var status : statuses) {
      status.copies().stream()
          .filter(status.row()::overlaps)
          .forEach(copy ->
              rows.add(
                  MultiGauge.Row.of(
                      Tags.of(LABEL, status.reader().name(), "copy", copy.name()), 1)));
    }
    copies.register(rows);
  }

  private void show(String name) {
    show(
        name,
        "narrowed",
        "1 if the reader's token has taken away a type that it still requests",
        status -> status.reader().isNarrowed() ? 1 : 0);
    show(
        name,
        "displaced",
        "Copies of the reader that have not fetched since a new one appeared",
        status ->
            (double) status.copies().stream().filter(copy -> !status.row().overlaps(copy)).count());
    show(name, "lag", "Events after the reader's cursor", ReaderStore.Status::lag);
    show(
        name,
        "oldest.seconds",
        "Age of the oldest unread event",
        status -> Gauges.secondsWaiting(clock, status.oldestUnread()));
    show(
        name,
        "silent.seconds",
        "Seconds since the reader last fetched",
        status -> Gauges.secondsWaiting(clock, Optional.of(status.reader().progress().seenAt())));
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
