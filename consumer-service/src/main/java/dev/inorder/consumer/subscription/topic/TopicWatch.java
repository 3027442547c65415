package dev.inorder.consumer.subscription.topic;

import dev.inorder.consumer.subscription.topic.KafkaCluster.LookupFailed;
import dev.inorder.kit.service.Loop;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Asks the brokers about every remembered topic, so that a change shows although no event is
 * waiting. It reads the database only after {@link #reload}.
 */
final class TopicWatch implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofSeconds(5);

  private final KafkaCluster cluster;
  private final Supplier<List<KnownTopic>> read;
  private final Consumer<TopicStatus> changed;
  private final AtomicBoolean isOutdated = new AtomicBoolean();
  private final Map<KnownTopic, TopicIdentity> seen = new HashMap<>();
  private final Loop loop;
  private List<KnownTopic> topics = List.of();

  /**
   * Starts to watch.
   *
   * @param changed told once of each change that holds events
   */
  TopicWatch(
      KafkaCluster cluster,
      Supplier<List<KnownTopic>> read,
      Consumer<TopicStatus> changed,
      Consumer<Throwable> failures) {
    this.cluster = cluster;
    this.read = read;
    this.changed = changed;
    this.loop = Loop.start("kafka topics", this::step, failures);
  }

  void reload() {
    isOutdated.set(true);
    loop.wake();
  }

  private Duration step() {
    if (isOutdated.getAndSet(false)) {
      try {
        topics = read.get();
      } catch (RuntimeException e) {
        isOutdated.set(true);
        throw e;
      }
      seen.keySet().retainAll(topics);
    }
    for (var known : topics) {
      Loop.endStepIfClosed();
      look(known)
          .filter(found -> !found.equals(seen.put(known, found)))
          .map(found -> new TopicStatus(known, found))
          .filter(TopicStatus::isHeld)
          .ifPresent(changed);
    }
    return INTERVAL;
  }

  private Optional<TopicIdentity> look(KnownTopic known) {
    try {
      return Optional.of(cluster.describe(known.name(), Duration.ofSeconds(1)));
    } catch (LookupFailed e) {
      // The sender reports the outage as soon as an event is affected.
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    loop.close();
  }
}
