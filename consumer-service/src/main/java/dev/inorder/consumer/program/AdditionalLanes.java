package dev.inorder.consumer.program;

import dev.inorder.event.SourceId;
import dev.inorder.kit.program.Loop;
import dev.inorder.kit.program.Storage;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Opens the lanes beside the first, and keeps trying those that it cannot open. */
final class AdditionalLanes implements AutoCloseable {
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Lane first;
  private final Function<Storage, Lane> opening;
  private final SourceFaults faults;
  private final Map<String, Lane> lanes = new ConcurrentSkipListMap<>();

  /** The sources that are not open, or may lack one of the first lane's flow types. */
  private final Set<SourceId> incomplete = ConcurrentHashMap.newKeySet();

  /** The sources that the settings name, which get a database if they have none. */
  private final Set<SourceId> configured = new HashSet<>();

  private final Loop loop;

  AdditionalLanes(
      Lane first,
      Function<Storage, Lane> opening,
      SourceFaults faults,
      Consumer<Throwable> errors) {
    this.first = first;
    this.opening = opening;
    this.faults = faults;
    this.loop = Loop.start("sources", this::retry, errors);
  }

  /** The open lanes, by source. */
  Map<String, Lane> bySource() {
    return lanes;
  }

  /** Whether the source has a lane here, even one that cannot be opened. */
  boolean has(SourceId source) {
    return lanes.containsKey(source.value()) || incomplete.contains(source);
  }

  /** Opens those that there are by now: another process may have added one to a shared database. */
  synchronized void discover() {
    var known = new HashSet<>(configured);
    first.database().others().forEach(name -> SourceId.parse(name).ifPresent(known::add));
    incomplete.retainAll(known);
    known.stream().filter(source -> !lanes.containsKey(source.value())).forEach(incomplete::add);
    incomplete.forEach(source -> faults.attempt(source.value(), () -> open(source)));
  }

  synchronized void configure(SourceId source) {
    configured.add(source);
    discover();
  }

  /** Creates the source's database if it has none. */
  synchronized Lane open(SourceId source) {
    var lane =
        Optional.ofNullable(lanes.get(source.value()))
            .orElseGet(() -> opening.apply(first.storage().beside(source.value())));
    incomplete.add(source);
    lanes.put(source.value(), lane);
    var _ = lane.origin().settle(source);
    // Also completes a registration that a crash interrupted.
    first.types().list().forEach(lane.types()::register);
    incomplete.remove(source);
    return lane;
  }

  /** Changes the flow types of the usable lanes. The others catch up when they have recovered. */
  synchronized <T> T changeTypes(Function<Collection<Lane>, T> change) {
    discover();
    var usable = new ConcurrentSkipListMap<>(lanes);
    for (var source : faults.current().keySet()) {
      if (usable.remove(source) != null) {
        incomplete.add(new SourceId(source));
      }
    }
    return change.apply(usable.values());
  }

  @Override
  public void close() {
    loop.close();
    lanes.values().forEach(Lane::close);
  }

  private Duration retry() {
    if (!incomplete.isEmpty()) {
      discover();
    }
    return RETRY;
  }
}
