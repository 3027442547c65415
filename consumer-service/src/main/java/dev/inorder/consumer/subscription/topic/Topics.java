package dev.inorder.consumer.subscription.topic;

import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.topic.KafkaCluster.LookupFailed;
import dev.inorder.consumer.subscription.topic.TopicStatus.Change;
import dev.inorder.event.Intervention;
import dev.inorder.event.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The Kafka topics of all subscriptions. A hold is not stored: it lasts for as long as a topic
 * differs from the remembered one, on every replica that sees the difference (decision 0053).
 */
public final class Topics implements AutoCloseable {
  private final TopicStore store;
  private final Optional<KafkaCluster> cluster;
  private volatile List<Subscription> subscriptions = List.of();
  private volatile Optional<TopicWatch> watch = Optional.empty();

  /**
   * An operator's decision. It names the change, so that it cannot cover a graver one that has
   * happened since the operator looked.
   *
   * @param topic if empty, every topic with that change
   * @param keepsPartitions whether the flows stay where they are, and added partitions unused
   * @param isForced whether flows may move although compaction then keeps their earlier records
   */
  public record Decision(
      Change change,
      Optional<String> topic,
      boolean keepsPartitions,
      boolean isForced,
      Intervention request) {
    /** Over how many partitions the flows are spread afterwards. */
    public int usedPartitions(TopicStatus status) {
      int all = status.found().partitions();
      return keepsPartitions ? Math.min(status.known().usedPartitions(), all) : all;
    }
  }

  /** The result of a decision. */
  public sealed interface Outcome {
    /** It covers nothing, and this topic is held for another change. */
    record OtherChange(TopicStatus status) implements Outcome {}

    /** It would move flows while they are being published. */
    record NotPaused(TopicStatus status) implements Outcome {}

    /** It would move flows away from records that compaction is meant to remove. */
    record Compacted(TopicStatus status) implements Outcome {}

    /** It covers these changes, which may be none. */
    record Accepted(List<TopicStatus> changes) implements Outcome {}
  }

  /** The cluster is empty if this consumer has no brokers. */
  public Topics(TopicStore store, Optional<KafkaCluster> cluster) {
    this.store = store;
    this.cluster = cluster;
  }

  /**
   * Starts to look for changes in the background.
   *
   * @param changed told of each change that holds events, with the subscription's name
   */
  public void watch(BiConsumer<String, TopicStatus> changed, Consumer<Throwable> failures) {
    Consumer<TopicStatus> named =
        status ->
            subscriptions.stream()
                .filter(each -> each.id() == status.known().subscription())
                .forEach(each -> changed.accept(each.name(), status));
    watch = cluster.map(brokers -> new TopicWatch(brokers, this::allKnown, named, failures));
  }

  /** These subscriptions exist now, and what they remember may have changed. */
  public void follow(List<Subscription> all) {
    subscriptions = all;
    watch.ifPresent(TopicWatch::reload);
  }

  private List<KnownTopic> allKnown() {
    store.purge();
    return subscriptions.stream().flatMap(each -> known(each).stream()).toList();
  }

  public Optional<KafkaCluster> cluster() {
    return cluster;
  }

  public TopicMemory memoryOf(Subscription subscription) {
    return new TopicMemory(
        subscription.id(),
        () -> known(subscription),
        topic -> {
          store.remember(topic);
          watch.ifPresent(TopicWatch::reload);
        });
  }

  /** The remembered topics to which the current definition can publish. */
  private List<KnownTopic> known(Subscription subscription) {
    return subscription
        .definition()
        .kafka()
        .map(kafka ->
            store.list(subscription.id()).stream()
                .filter(each -> kafka.covers(each.name()))
                .toList())
        .orElse(List.of());
  }

  /** The topics that were held when this consumer last asked the brokers. */
  public List<TopicStatus> held(Subscription subscription) {
    return cluster.stream()
        .flatMap(brokers ->
            known(subscription).stream()
                .flatMap(known ->
                    brokers
                        .lastSeen(known.name())
                        .map(found -> new TopicStatus(known, found))
                        .stream()))
        .filter(TopicStatus::isHeld)
        .toList();
  }

  /**
   * Asks the brokers about a subscription's topics.
   *
   * @throws LookupFailed if they do not tell
   */
  public List<TopicStatus> check(Subscription subscription) {
    return known(subscription).stream()
        .map(known -> new TopicStatus(known, brokers().describe(known.name(), Duration.ZERO)))
        .toList();
  }

  /**
   * Remembers changed topics as they are now, which ends their hold.
   *
   * @throws LookupFailed if the brokers do not tell how they are
   */
  public Outcome accept(Subscription subscription, Decision decision) {
    var named =
        check(subscription).stream()
            .filter(each -> decision.topic.map(each.known().name()::equals).orElse(true))
            .toList();
    var matching =
        named.stream().filter(each -> each.change().equals(Optional.of(decision.change))).toList();
    var held = matching.stream().filter(TopicStatus::isHeld).toList();
    var other = named.stream().filter(TopicStatus::isHeld).findFirst();
    if (held.isEmpty() && other.isPresent()) {
      return new Outcome.OtherChange(other.get());
    }
    // Partitions that were left unused on purpose are not put to use along with another topic's.
    var changes = held.isEmpty() && !decision.keepsPartitions ? matching : held;
    if (held.isEmpty() && !changes.isEmpty() && subscription.pause().isEmpty()) {
      return new Outcome.NotPaused(changes.getFirst());
    }
    if (decision.change == Change.PARTITIONS && !decision.keepsPartitions && !decision.isForced) {
      for (var each : changes) {
        if (reliesOnCompaction(subscription, each.known().name())) {
          return new Outcome.Compacted(each);
        }
      }
    }
    if (!changes.isEmpty() && !decision.request.isDryRun()) {
      store.accept(subscription, changes, decision);
    }
    return new Outcome.Accepted(changes);
  }

  private boolean reliesOnCompaction(Subscription subscription, String topic) {
    try {
      return subscription.definition().kafka().orElseThrow().hasTombstones()
          || brokers().isCompacted(topic);
    } catch (LookupFailed e) {
      // The permission to read the policy is optional.
      return false;
    }
  }

  /** What an operator should know before replaying only some events of these kinds. */
  public List<String> partialReplayWarnings(Subscription subscription, List<String> kinds) {
    var risk =
        "Compaction keeps only each flow's last record, so a partial replay can leave an older event in place of the newest. Replay whole flows instead.";
    var names = subscription.definition().kafka().map(kafka -> names(subscription, kafka, kinds));
    if (names.filter(List::isEmpty).isPresent()) {
      return List.of(
          "The cleanup.policy cannot be read, because no topic is remembered yet. " + risk);
    }
    List<String> warnings = new ArrayList<>();
    for (var name : names.orElse(List.of())) {
      try {
        if (brokers().isCompacted(name)) {
          warnings.add("Topic %s is compacted. %s".formatted(name, risk));
        }
      } catch (LookupFailed e) {
        // The other topics would probably fail too, and each could take seconds.
        var unread = names.get().subList(names.get().indexOf(name), names.get().size());
        warnings.add(
            "The cleanup.policy of %s cannot be read, so check that it is not compact: %s. %s"
                .formatted(String.join(", ", unread), e.getMessage(), risk));
        break;
      }
    }
    return List.copyOf(warnings);
  }

  /**
   * A consumer group's lag in each topic of a Kafka subscription, or nothing if it has an offset in
   * none.
   *
   * @throws LookupFailed if the brokers do not tell
   */
  public Map<String, Long> lags(Subscription subscription, String group) {
    var definition = subscription.definition();
    var kafka = definition.kafka().orElseThrow();
    // These include the topics that were never remembered, or that a restore has forgotten.
    return brokers()
        .lags(
            group,
            committed -> {
              var names = new TreeSet<>(committed.stream().filter(kafka::covers).toList());
              if (!names.isEmpty()) {
                names.addAll(names(subscription, kafka, definition.kinds()));
              }
              return names;
            });
  }

  private List<String> names(Subscription subscription, Kafka kafka, List<String> kinds) {
    var names = new TreeSet<String>();
    for (var pattern : kinds) {
      if (pattern.equals("*") && kafka.hasTopicPerType()) {
        known(subscription).forEach(each -> names.add(each.name()));
      } else {
        names.add(kafka.topicOf(new Kind(pattern.replace('*', 'x'))));
      }
    }
    return List.copyOf(names);
  }

  private KafkaCluster brokers() {
    return cluster.orElseThrow(() ->
        new LookupFailed(
            "this consumer has no brokers in its settings; ask a replica that has",
            new IllegalStateException(Kafka.NEEDS_BROKERS)));
  }

  @Override
  public void close() {
    // That ends a request for which the watch may be waiting.
    cluster.ifPresent(KafkaCluster::close);
    watch.ifPresent(TopicWatch::close);
  }
}
