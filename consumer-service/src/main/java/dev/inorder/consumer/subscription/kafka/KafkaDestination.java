package dev.inorder.consumer.subscription.kafka;

import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.definition.Subscription;
import dev.inorder.consumer.subscription.sender.DestinationClient;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Run;
import dev.inorder.consumer.subscription.topic.KafkaCluster;
import dev.inorder.consumer.subscription.topic.Topics;
import dev.inorder.kafka.Brokers;
import dev.inorder.kafka.ClientCheck;
import dev.inorder.kafka.KafkaProperties;
import dev.inorder.kit.service.Settings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.jspecify.annotations.Nullable;

/**
 * Publishes one subscription's events, and replaces a producer that has failed. The embedded node
 * lacks Kafka's client, so no class of it may be loaded unless there are brokers.
 */
public final class KafkaDestination implements DestinationClient {
  private static final int CONCURRENCY = 256;
  private static final int RUN_LENGTH = 500;
  private static final int READ_AHEAD = 1_000;
  private static final int BATCH_BYTES = 128 << 10;
  private static final int BUFFER_BYTES = 8 << 20;

  /** Nothing is sent to an offline partition, so only this refresh shows that it is back. */
  private static final int METADATA_AGE_MS = 5_000;

  /** With other values for these settings, a record could overtake an earlier one of its flow. */
  private static final Map<String, String> FIXED =
      Map.of(
          ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, "1",
          ProducerConfig.PARTITIONER_IGNORE_KEYS_CONFIG, "false",
          ProducerConfig.PARTITIONER_CLASS_CONFIG, KafkaProperties.UNSET);

  private static final Response CLOSED =
      Response.of(
          Response.Result.FAILURE,
          "the subscription changed or stopped before Kafka confirmed the record");

  private final Brokers brokers;
  private final Kafka destination;
  private final TopicGuard guard;
  private @Nullable OrderedProducer producer;
  private boolean isClosed;

  private KafkaDestination(Brokers brokers, Subscription subscription, Topics topics) {
    this.brokers = brokers;
    this.destination = subscription.definition().kafka().orElseThrow();
    this.guard =
        new TopicGuard(
            topics.cluster().orElseThrow(),
            topics.memoryOf(subscription),
            new FailureRule(brokers, destination));
  }

  public static DestinationClient of(
      Optional<Brokers> brokers, Subscription subscription, Topics topics) {
    return brokers.isPresent()
        ? new KafkaDestination(brokers.get(), subscription, topics)
        : new Forbidden("kafka " + Kafka.NEEDS_BROKERS);
  }

  /** A method reference would load Kafka's client even without brokers. */
  public static Optional<KafkaCluster> cluster(Optional<Brokers> brokers) {
    return brokers.isPresent() ? Optional.of(AdminLookups.of(brokers.get())) : Optional.empty();
  }

  /** Reads {@code CONSUMER_KAFKA} and {@code CONSUMER_KAFKA_PROPERTIES}. */
  public static Optional<Brokers> brokers(Settings settings, List<Definition> declared) {
    if (!settings.has(Kafka.VARIABLE)) {
      for (var each : declared) {
        if (each.kafka().isPresent()) {
          throw settings
              .get(Definition.FILE_VARIABLE, "")
              .fault("has %s, which %s".formatted(each.name(), Kafka.NEEDS_BROKERS));
        }
      }
      return Optional.empty();
    }
    var servers =
        settings.text(Kafka.VARIABLE, "", "a comma-separated list of host:port", Brokers.SERVERS);
    var file = new KafkaProperties(settings, "CONSUMER_KAFKA_PROPERTIES", "consumer");
    return Optional.of(
        file.read(servers, FIXED, each -> ClientCheck.ofBuffer(each, BATCH_BYTES, BUFFER_BYTES)));
  }

  @Override
  public Limits limits() {
    return new Limits(CONCURRENCY, RUN_LENGTH, READ_AHEAD);
  }

  @Override
  public List<Response> send(Run run, List<Optional<String>> traces, Runnable onDoubt) {
    var records = CloudEventRecords.of(run, traces, destination);
    var responses = producer().map(open -> guard.publish(open, records)).orElse(List.of(CLOSED));
    return CloudEventRecords.ofEvents(responses, run, destination);
  }

  @Override
  public void reset() {
    guard.memory().reload();
  }

  private synchronized Optional<OrderedProducer> producer() {
    if (!isClosed && (producer == null || producer.isAborted())) {
      var settings = brokers.toWrite();
      settings.putIfAbsent(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
      settings.putIfAbsent(ProducerConfig.BUFFER_MEMORY_CONFIG, BUFFER_BYTES);
      settings.putIfAbsent(ProducerConfig.METADATA_MAX_AGE_CONFIG, METADATA_AGE_MS);
      settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
      producer = new OrderedProducer(settings, guard.rule());
    }
    return Optional.ofNullable(producer);
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    producer().ifPresent(open -> open.abort(CLOSED));
  }
}
