package dev.inorder.consumer.registry;

import dev.inorder.consumer.registry.SourceRegistry.Pipeline;
import dev.inorder.event.SourceId;
import dev.inorder.kit.service.Loop;
import dev.inorder.types.Registration;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Opens the pipelines beside the first, and keeps trying those that it cannot open. A source's key
 * is its ID or, if it is an upstream's, its name.
 */
final class AdditionalSources<P extends Pipeline> implements AutoCloseable {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final P first;
  private final Object lock = new Object();
  private final Function<String, P> opener;
  private final SourceFaults faults;
  private final Map<String, P> pipelines = new ConcurrentSkipListMap<>();

  /** The sources that are not open, or may lack one of the first pipeline's flow types. */
  private final Set<String> incomplete = ConcurrentHashMap.newKeySet();

  /** The sources that the settings name, which get a database if they have none. */
  private final Set<String> configured = new HashSet<>();

  private final AtomicInteger openings = new AtomicInteger();
  private final Consumer<Throwable> errors;
  private final Loop loop;

  AdditionalSources(
      P first, Function<String, P> opener, SourceFaults faults, Consumer<Throwable> errors) {
    this.first = first;
    this.opener = opener;
    this.faults = faults;
    this.errors = errors;
    this.loop = Loop.start("sources", this::retry, errors);
  }

  /** The open pipelines, by source. */
  Map<String, P> bySource() {
    return pipelines;
  }

  /** Whether the source has a pipeline here, even one that cannot be opened. */
  boolean has(String source) {
    return pipelines.containsKey(source) || incomplete.contains(source);
  }

  /** The keys of all that it {@link #has}, in order. */
  List<String> keys() {
    return Stream.concat(pipelines.keySet().stream(), incomplete.stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Opens those that there are by now: another process may have added one to a shared database. */
  void discover() {
    synchronized (lock) {
      var known = new HashSet<>(configured);
      first.database().others().stream().filter(name -> !isNamed(name)).forEach(known::add);
      var names = new NamedSourceTable(first.database()).list();
      known.addAll(names);
      // A restore of the first database may have lost a name, without which take finds no events.
      pipelines.keySet().stream()
          .filter(source -> isNamed(source) && !names.contains(source))
          .forEach(source -> {
            known.add(source);
            incomplete.add(source);
          });
      incomplete.retainAll(known);
      known.stream().filter(source -> !pipelines.containsKey(source)).forEach(incomplete::add);
      incomplete.forEach(source -> faults.attempt(source, () -> open(source)));
    }
  }

  /** The same for background work, which must not wait for a source that is slow to open. */
  void discoverUnlessBusy() {
    if (openings.get() == 0) {
      discover();
    }
  }

  void configure(String source) {
    synchronized (lock) {
      configured.add(source);
      if (!pipelines.containsKey(source)) {
        discover();
      }
    }
  }

  /** Creates the source's database if it has none. */
  P open(String source) {
    synchronized (lock) {
      openings.incrementAndGet();
      try {
        return complete(source);
      } finally {
        openings.decrementAndGet();
      }
    }
  }

  private P complete(String source) {
    var pipeline = Optional.ofNullable(pipelines.get(source)).orElseGet(() -> opener.apply(source));
    incomplete.add(source);
    pipelines.put(source, pipeline);
    if (isNamed(source)) {
      new NamedSourceTable(pipeline.database()).name(source);
      new NamedSourceTable(first.database()).add(source);
    } else {
      copyTypes(new SourceId(source), pipeline);
    }
    incomplete.remove(source);
    return pipeline;
  }

  /** A named source gets its flow types from its upstream alone. */
  static boolean isNamed(String source) {
    return SourceId.parse(source).isEmpty();
  }

  private void copyTypes(SourceId source, P pipeline) {
    pipeline.origin().settle(source);
    // Also completes a registration that a crash interrupted.
    first.types().list().stream()
        .map(pipeline.types()::register)
        .filter(Registration::isRefused)
        .forEach(refusal ->
            errors.accept(
                new IllegalStateException(
                    "source %s keeps an older flow type: %s".formatted(source, refusal.detail()))));
  }

  /**
   * Changes the flow types of the usable pipelines. The others catch up when they have recovered.
   */
  <T> T changeTypes(Function<Collection<P>, T> change) {
    synchronized (lock) {
      discover();
      var usable = new ConcurrentSkipListMap<>(pipelines);
      usable.keySet().removeIf(AdditionalSources::isNamed);
      for (var source : faults.current().keySet()) {
        var pipeline = usable.get(source);
        if (pipeline != null && !responds(pipeline)) {
          usable.remove(source);
          incomplete.add(source);
        }
      }
      return change.apply(usable.values());
    }
  }

  private static boolean responds(Pipeline pipeline) {
    try {
      pipeline.types().list();
      return true;
    } catch (RuntimeException e) {
      // It is already reported as unusable.
      return false;
    }
  }

  @Override
  public void close() {
    loop.close();
    pipelines.values().forEach(Pipeline::close);
  }

  private Duration retry() {
    if (!incomplete.isEmpty()) {
      discover();
    }
    // A source that can be read but not written would otherwise seem to recover.
    for (var source : faults.current().keySet()) {
      Optional.ofNullable(pipelines.get(source))
          .flatMap(pipeline -> pipeline.database().fault())
          .ifPresent(cause -> faults.report(source, cause));
    }
    return RETRY;
  }
}
