package dev.inorder.node;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.nodeapi.NodeMetric;
import dev.inorder.nodeapi.NodeMetric.Registration;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Copies the node's meters into the application's registry, which has its own Micrometer. */
final class GuestMetrics implements AutoCloseable {
  /** A scrape reads its gauges within this time, and so gets them from one reading. */
  private static final Duration FRESH = Duration.ofSeconds(1);

  private final Map<String, KitTelemetry> components;
  private final Map<Key, Registration> published = new ConcurrentHashMap<>();
  private final Object reading = new Object();
  private Map<Key, Double> values = Map.of();
  private long readAt;
  private volatile boolean isClosed;

  /** The producer and the consumer have some meters of the same name. */
  private record Key(String component, Meter meter) {}

  GuestMetrics(Map<String, KitTelemetry> components) {
    this.components = components;
  }

  void publish(Function<NodeMetric, Registration> registry) {
    components.forEach((component, kit) -> {
      Consumer<Meter> add =
          meter -> {
            if (meter.getId().getName().startsWith("inorder") && !isClosed) {
              published.computeIfAbsent(
                  new Key(component, meter), key -> registry.apply(describe(key)));
            }
          };
      kit.registry()
          .config()
          .onMeterAdded(add)
          .onMeterRemoved(meter -> remove(new Key(component, meter)));
      kit.registry().forEachMeter(add);
      kit.onRecord((meter, amount) ->
          Optional.ofNullable(published.get(new Key(component, meter)))
              .ifPresent(copy -> copy.record().accept(amount)));
    });
  }

  private NodeMetric describe(Key key) {
    var id = key.meter.getId();
    Map<String, String> labels = new HashMap<>(Map.of("component", key.component));
    id.getTags().forEach(tag -> labels.put(tag.getKey(), tag.getValue()));
    var type =
        switch (key.meter) {
          case Timer timer -> NodeMetric.Type.TIMER;
          case DistributionSummary summary -> NodeMetric.Type.SUMMARY;
          case Counter counter -> NodeMetric.Type.COUNTER;
          default -> NodeMetric.Type.GAUGE;
        };
    return new NodeMetric(
        type,
        id.getName(),
        requireNonNullElse(id.getDescription(), ""),
        labels,
        key.meter instanceof Counter counter ? counter::count : () -> gauge(key));
  }

  /**
   * Reads all gauges together. One after another, their timeouts would add up during an outage of
   * the database, and the scrape of the application's own metrics would fail.
   */
  private double gauge(Key wanted) {
    synchronized (reading) {
      if (!values.containsKey(wanted) || System.nanoTime() - readAt > FRESH.toNanos()) {
        Map<Key, CompletableFuture<Double>> running = new HashMap<>();
        for (var key : published.keySet()) {
          if (key.meter instanceof Gauge gauge) {
            running.put(key, CompletableFuture.supplyAsync(gauge::value, GuestThreads.VIRTUAL));
          }
        }
        values =
            running.entrySet().stream()
                .collect(toMap(Map.Entry::getKey, each -> each.getValue().join()));
        readAt = System.nanoTime();
      }
      return values.getOrDefault(wanted, Double.NaN);
    }
  }

  private void remove(Key key) {
    Optional.ofNullable(published.remove(key)).ifPresent(copy -> copy.remove().run());
  }

  @Override
  public void close() {
    isClosed = true;
    published.keySet().forEach(this::remove);
  }
}
