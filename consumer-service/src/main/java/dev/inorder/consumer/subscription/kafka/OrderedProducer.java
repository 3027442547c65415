package dev.inorder.consumer.subscription.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.kafka.Brokers;
import dev.inorder.kafka.PortCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka producer that never writes a record without the earlier ones of its run.
 *
 * <p>Even an idempotent producer continues with the next batch after the broker has rejected one.
 * So this one has a single request in flight to each broker, and is closed in the callback of a
 * failed record that may have successors. Its I/O thread then sends nothing more (decision 0053).
 */
final class OrderedProducer {
  /** Opening and closing can block in native name lookups, which would pin a virtual thread. */
  static final Executor BACKGROUND = work -> Thread.ofPlatform().name("kafka").daemon().start(work);

  private final CompletableFuture<Producer<String, String>> producer;
  private final FailureRule rule;
  private final Map<String, TopicState> topics = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Response> abortedBy = new AtomicReference<>();
  private volatile boolean isClosed;
  private volatile String cluster = "";

  OrderedProducer(Map<String, Object> settings, FailureRule rule) {
    this.rule = rule;
    this.producer = CompletableFuture.supplyAsync(() -> open(settings, rule.brokers()), BACKGROUND);
  }

  private Producer<String, String> open(Map<String, Object> settings, Brokers brokers) {
    requireBroker(brokers);
    return new KafkaProducer<>(settings, new ClusterListener(), new StringSerializer());
  }

  static void requireBroker(Brokers brokers) {
    if (!PortCheck.run(brokers, Brokers.LONGEST_WAIT_MS)) {
      throw new org.apache.kafka.common.errors.TimeoutException();
    }
  }

  /** Looks up a topic, which the brokers may then create. Returns the response if that fails. */
  Optional<Response> prepare(String topic) {
    try {
      state(topic).refresh(() -> producer.join().partitionsFor(topic));
      return Optional.empty();
    } catch (RuntimeException e) {
      return rule.ofRejection(e, topic).or(() -> Optional.of(abort(rule.ofConnect(e, topic))));
    }
  }

  /** The ID of the only cluster that it writes to. It is known once a topic is prepared. */
  String cluster() {
    return cluster;
  }

  private TopicState state(String topic) {
    return topics.computeIfAbsent(topic, ignored -> new TopicState());
  }

  /**
   * Returns a response for each of one flow's records, up to the first that has failed. Their topic
   * must be prepared.
   *
   * @param partitions how many the flows are spread over, with the hash of Kafka's own partitioner
   */
  List<Response> publish(List<ProducerRecord<String, String>> unplaced, int partitions) {
    var name = unplaced.getFirst().topic();
    var key = unplaced.getFirst().key();
    int partition = Utils.toPositive(Utils.murmur2(key.getBytes(UTF_8))) % partitions;
    var topic = state(name);
    var offline = rule.ofPartition(partition, topic.partitions());
    if (offline.isPresent()) {
      return List.of(offline.get());
    }
    var records =
        unplaced.stream()
            .map(each -> new ProducerRecord<>(name, partition, key, each.value(), each.headers()))
            .toList();
    List<Response> responses = new ArrayList<>();
    while (responses.size() < records.size()) {
      for (var write : start(records.subList(responses.size(), records.size()), topic)) {
        responses.add(await(write, name));
        if (responses.getLast().result() != Response.Result.SUCCESS) {
          return List.copyOf(responses);
        }
      }
    }
    return List.copyOf(responses);
  }

  /**
   * Starts to write records, up to the first that is larger than any that the topic has taken.
   * Nothing follows that one until it is confirmed, so its rejection need not cancel other flows.
   */
  private List<CompletableFuture<Response>> start(
      List<ProducerRecord<String, String>> records, TopicState topic) {
    List<CompletableFuture<Response>> writes = new ArrayList<>();
    for (var record : records) {
      boolean isLast = !topic.hasTaken(size(record)) || writes.size() == records.size() - 1;
      var write = new Write(record, topic, isLast);
      writes.add(write.response);
      try {
        var _ = producer.join().send(record, write);
      } catch (RuntimeException e) {
        write.fail(e);
      }
      if (isLast || isAborted()) {
        break;
      }
    }
    return writes;
  }

  /** A tombstone has no value. */
  private static int size(ProducerRecord<String, String> record) {
    return record.value() == null ? 0 : record.value().length();
  }

  private Response await(CompletableFuture<Response> write, String topic) {
    try {
      return write.get(rule.destination().timeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException | ExecutionException | InterruptedException e) {
      var response = abort(rule.ofWrite(e, topic));
      if (e instanceof InterruptedException) {
        Thread.currentThread().interrupt();
      }
      return response;
    }
  }

  boolean isAborted() {
    return abortedBy.get() != null;
  }

  /** Has the producer closed. Returns the first cause, with which its records in flight fail. */
  Response abort(Response cause) {
    var earlier = abortedBy.compareAndExchange(null, cause);
    if (earlier == null) {
      var _ = producer.thenRunAsync(this::close, BACKGROUND);
    }
    return Objects.requireNonNullElse(earlier, cause);
  }

  private void close() {
    if (!isClosed) {
      producer.join().close(Duration.ZERO);
      isClosed = true;
    }
  }

  /**
   * Closes the producer before it retries records in another cluster. Kafka's client tells its
   * serialisers of the cluster, on the I/O thread.
   */
  private final class ClusterListener extends StringSerializer implements ClusterResourceListener {
    @Override
    public void onUpdate(ClusterResource resource) {
      var id = Objects.requireNonNullElse(resource.clusterId(), cluster);
      if (cluster.isEmpty()) {
        cluster = id;
      } else if (!cluster.equals(id)) {
        abort(rule.ofOtherCluster(cluster, id));
        OrderedProducer.this.close();
      }
    }
  }

  private final class Write implements Callback {
    private final CompletableFuture<Response> response = new CompletableFuture<>();
    private final Thread writer = Thread.currentThread();
    private final ProducerRecord<String, String> record;
    private final TopicState topic;
    private final boolean isLast;

    Write(ProducerRecord<String, String> record, TopicState topic, boolean isLast) {
      this.record = record;
      this.topic = topic;
      this.isLast = isLast;
    }

    @Override
    public void onCompletion(RecordMetadata ignored, @Nullable Exception e) {
      if (e == null) {
        topic.confirmed(size(record));
        response.complete(Response.SUCCESS);
      } else {
        fail(e);
      }
    }

    void fail(Exception e) {
      var rejection = rule.ofRejection(e, record.topic());
      var otherwise =
          Objects.requireNonNullElseGet(abortedBy.get(), () -> rule.ofWrite(e, record.topic()));
      if (rejection.isEmpty() || !isLast) {
        abort(FailureRule.ofAbort(otherwise));
        // The I/O thread would send the next batch before the background thread has stopped it.
        if (!Thread.currentThread().equals(writer)) {
          close();
        }
      }
      response.complete(rejection.orElse(otherwise));
    }
  }
}
