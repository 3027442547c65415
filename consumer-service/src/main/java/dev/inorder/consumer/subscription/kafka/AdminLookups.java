package dev.inorder.consumer.subscription.kafka;

import static dev.inorder.kafka.Brokers.isCausedBy;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.inorder.consumer.subscription.topic.KafkaCluster;
import dev.inorder.consumer.subscription.topic.TopicIdentity;
import dev.inorder.kafka.Brokers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Asks the brokers with one admin client, which connects at the first request. Except for {@link
 * #isCompacted} and {@link #lags}, the permission to write to a topic is enough.
 */
final class AdminLookups implements KafkaCluster {
  private final Brokers brokers;
  private final Map<String, Lookup> lookups = new ConcurrentHashMap<>();
  private @Nullable Connection connection;
  private boolean isClosed;

  private AdminLookups(Brokers brokers) {
    this.brokers = brokers;
  }

  static KafkaCluster of(Brokers brokers) {
    return new AdminLookups(brokers);
  }

  @Override
  public TopicIdentity describe(String topic, Duration maxAge) {
    long notBefore = System.nanoTime() - maxAge.toNanos();
    return lookups.computeIfAbsent(topic, Lookup::new).since(notBefore);
  }

  @Override
  public Optional<TopicIdentity> lastSeen(String topic) {
    return Optional.ofNullable(lookups.get(topic)).flatMap(lookup -> lookup.lastSeen);
  }

  @Override
  public boolean isCompacted(String topic) {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    try {
      var configs =
          ask(topic, open -> open.await(all -> all.describeConfigs(List.of(resource)).all()));
      return configs.values().stream()
          .map(config -> config.get(TopicConfig.CLEANUP_POLICY_CONFIG))
          .anyMatch(policy ->
              policy != null
                  && String.valueOf(policy.value()).contains(TopicConfig.CLEANUP_POLICY_COMPACT));
    } catch (LookupFailed e) {
      if (isCausedBy(e, UnknownTopicOrPartitionException.class)) {
        return false;
      }
      throw isCausedBy(e, TopicAuthorizationException.class)
          ? new LookupFailed("the login lacks the permission DescribeConfigs", e)
          : e;
    }
  }

  @Override
  public Map<String, Long> lags(String group, UnaryOperator<Set<String>> choose) {
    var committed = offsetsOf(group);
    Map<String, Long> lags = new TreeMap<>();
    for (var topic :
        choose.apply(committed.keySet().stream().map(TopicPartition::topic).collect(toSet()))) {
      lags.put(topic, lag(committed, topic));
    }
    return lags;
  }

  private long lag(Map<TopicPartition, OffsetAndMetadata> committed, String topic) {
    var partitions =
        IntStream.range(0, describe(topic, Duration.ZERO).partitions())
            .mapToObj(number -> new TopicPartition(topic, number))
            .toList();
    return partitions.isEmpty() ? 0 : ask(topic, open -> open.lag(committed, partitions));
  }

  private Map<TopicPartition, OffsetAndMetadata> offsetsOf(String group) {
    try {
      return ask(
          "",
          open ->
              open.await(
                  all -> all.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()));
    } catch (LookupFailed e) {
      throw isCausedBy(e, GroupAuthorizationException.class)
          ? new LookupFailed("the login lacks the permission Describe on group " + group, e)
          : e;
    }
  }

  private <T> T ask(String topic, Function<Connection, T> request) {
    var open = connection();
    try {
      return request.apply(open);
    } catch (RuntimeException e) {
      if (!FailureRule.isAboutTopic(e)) {
        drop(open);
      }
      throw new LookupFailed(FailureRule.describeConnect(brokers, e, topic), e);
    }
  }

  private synchronized Connection connection() {
    if (isClosed) {
      throw new LookupFailed("the consumer is stopping", new IllegalStateException("closed"));
    }
    if (connection == null) {
      connection = new Connection();
    }
    return connection;
  }

  private synchronized void drop(@Nullable Connection open) {
    if (open != null && open.equals(connection)) {
      connection = null;
      open.close();
    }
  }

  @Override
  public synchronized void reconnect() {
    drop(connection);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    drop(connection);
  }

  /** The requests about one topic. Callers that wait at the same time share the next one. */
  private final class Lookup {
    private final Object lock = new Object();
    private final String topic;
    private volatile Optional<TopicIdentity> lastSeen = Optional.empty();
    private volatile @Nullable Request last;

    private record Request(long startedAt, CompletableFuture<TopicIdentity> response) {}

    Lookup(String topic) {
      this.topic = topic;
    }

    TopicIdentity since(long notBefore) {
      while (true) {
        var known = last;
        var request = known == null || isOver(known, notBefore) ? start(known) : known;
        var response = request.response.handle((found, e) -> Optional.ofNullable(found)).join();
        // A failure that is reported now is current, however long ago its request began.
        if (response.isEmpty()) {
          throw (RuntimeException) request.response.exceptionNow();
        }
        if (request.startedAt - notBefore >= 0) {
          return response.get();
        }
      }
    }

    private static boolean isOver(Request request, long notBefore) {
      return request.response.isDone() && request.startedAt - notBefore < 0;
    }

    /** Makes a request, unless another thread has already replaced the known one. */
    private Request start(@Nullable Request known) {
      Request own;
      synchronized (lock) {
        if (!Objects.equals(last, known)) {
          return requireNonNull(last);
        }
        own = new Request(System.nanoTime(), new CompletableFuture<>());
        last = own;
      }
      try {
        var found = ask(topic, open -> open.describe(topic));
        lastSeen = Optional.of(found);
        own.response.complete(found);
      } catch (RuntimeException | Error e) {
        own.response.completeExceptionally(
            e instanceof LookupFailed ? e : new LookupFailed(brokers.describe(e, topic), e));
      }
      return own;
    }
  }

  /** An admin client, and the topics that it has found. */
  private final class Connection {
    private final Map<String, TopicIdentity> found = new ConcurrentHashMap<>();
    private final CompletableFuture<Admin> opening =
        CompletableFuture.supplyAsync(this::open, OrderedProducer.BACKGROUND);

    /** Closing fails this copy, so that nobody waits for a silent port. */
    private final CompletableFuture<Admin> admin = opening.copy();

    private Admin open() {
      OrderedProducer.requireBroker(brokers);
      var settings = brokers.toWrite();
      settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, Brokers.LONGEST_WAIT_MS);
      // A silent broker leaves time to ask another.
      settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, Brokers.LONGEST_WAIT_MS * 2 / 3);
      return Admin.create(settings);
    }

    TopicIdentity describe(String topic) {
      var identity =
          Optional.ofNullable(found.get(topic))
              .filter(TopicIdentity::exists)
              .flatMap(this::byId)
              .orElseGet(() -> byName(topic));
      found.put(topic, identity);
      return identity;
    }

    /** This takes one round trip instead of three, but needs Kafka 3.1 and the same topic. */
    private Optional<TopicIdentity> byId(TopicIdentity last) {
      var ids = TopicCollection.ofTopicIds(List.of(Uuid.fromString(last.id())));
      try {
        return await(all -> all.describeTopics(ids).allTopicIds()).values().stream()
            .map(description -> identity(last.cluster(), description))
            .findFirst();
      } catch (RuntimeException e) {
        if (isCausedBy(e, TimeoutException.class)) {
          throw e;
        }
        return Optional.empty();
      }
    }

    private TopicIdentity byName(String topic) {
      String cluster =
          Objects.requireNonNullElse(await(all -> all.describeCluster().clusterId()), "");
      try {
        var described = await(all -> all.describeTopics(List.of(topic)).allTopicNames());
        return identity(cluster, requireNonNull(described.get(topic)));
      } catch (RuntimeException e) {
        if (isCausedBy(e, UnknownTopicOrPartitionException.class)) {
          return TopicIdentity.missingIn(cluster);
        }
        throw e;
      }
    }

    /** Brokers before Kafka 2.8 have no topic IDs. */
    private static TopicIdentity identity(String cluster, TopicDescription topic) {
      var id = Objects.requireNonNullElse(topic.topicId(), Uuid.ZERO_UUID);
      return new TopicIdentity(cluster, id.toString(), topic.partitions().size());
    }

    long lag(Map<TopicPartition, OffsetAndMetadata> committed, List<TopicPartition> partitions) {
      var starts = offsets(partitions, OffsetSpec.earliest());
      long lag = 0;
      for (var end : offsets(partitions, OffsetSpec.latest()).entrySet()) {
        long start = requireNonNull(starts.get(end.getKey())).offset();
        var next = committed.get(end.getKey());
        // A reader whose offset is out of range may start again at the beginning.
        long read = next != null && next.offset() <= end.getValue().offset() ? next.offset() : 0;
        lag += end.getValue().offset() - Math.max(start, read);
      }
      return lag;
    }

    private Map<TopicPartition, ListOffsetsResultInfo> offsets(
        List<TopicPartition> partitions, OffsetSpec which) {
      var request = partitions.stream().collect(toMap(each -> each, each -> which));
      return await(all -> all.listOffsets(request).all());
    }

    <T> T await(Function<Admin, KafkaFuture<T>> request) {
      return request.apply(admin.join()).toCompletionStage().toCompletableFuture().join();
    }

    void close() {
      admin.completeExceptionally(new TimeoutException());
      var _ =
          opening.thenAcceptAsync(open -> open.close(Duration.ZERO), OrderedProducer.BACKGROUND);
    }
  }
}
