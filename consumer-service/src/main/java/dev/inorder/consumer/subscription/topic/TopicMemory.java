package dev.inorder.consumer.subscription.topic;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The topics that one subscription remembers, cached for its sender. */
public final class TopicMemory {
  private final Object lock = new Object();
  private final AtomicBoolean isOutdated = new AtomicBoolean(true);
  private final long subscription;
  private final Supplier<List<KnownTopic>> read;
  private final Consumer<KnownTopic> write;
  private List<KnownTopic> topics = List.of();

  TopicMemory(long subscription, Supplier<List<KnownTopic>> read, Consumer<KnownTopic> write) {
    this.subscription = subscription;
    this.read = read;
    this.write = write;
  }

  /** Makes the next call read the database, where an operator may have accepted a change. */
  public void reload() {
    isOutdated.set(true);
  }

  /**
   * The change that holds a topic's events, if there is one. A topic that is not remembered yet is
   * held if the subscription's other topics are in another cluster.
   */
  public Optional<TopicStatus> hold(String topic, TopicIdentity found) {
    synchronized (lock) {
      return find(topic)
          .or(() ->
              topics.stream()
                  .filter(other -> !other.identity().cluster().equals(found.cluster()))
                  .findFirst())
          .map(known -> new TopicStatus(known, found))
          .filter(TopicStatus::isHeld);
    }
  }

  /** The topic as it is remembered. If it is not yet, the given identity is committed first. */
  public KnownTopic remember(String topic, TopicIdentity found) {
    synchronized (lock) {
      if (find(topic).isEmpty()) {
        reload();
        write.accept(new KnownTopic(subscription, topic, found, found.partitions()));
      }
      return find(topic)
          .orElseThrow(() -> new IllegalStateException("topic " + topic + " was forgotten"));
    }
  }

  private Optional<KnownTopic> find(String topic) {
    if (isOutdated.getAndSet(false)) {
      try {
        topics = read.get();
      } catch (RuntimeException e) {
        reload();
        throw e;
      }
    }
    return topics.stream().filter(each -> each.name().equals(topic)).findFirst();
  }
}
