package dev.inorder.consumer.subscription.kafka;

import dev.inorder.consumer.subscription.sender.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka producer that never writes a record without the earlier ones of its run.
 *
 * <p>Even an idempotent producer continues with the next batch after the broker has rejected one.
 * So this one has a single request in flight to each broker, and is closed in the callback of a
 * failed record that may have successors. Its I/O thread then sends nothing more (decision 0053).
 */
final class OrderedProducer {
  private final CompletableFuture<Producer<String, String>> producer;
  private final FailureRule rule;
  private final Map<String, TopicState> topics = new ConcurrentHashMap<>();
  private final AtomicReference<@Nullable Response> abortedBy = new AtomicReference<>();
  private volatile boolean isClosed;

  /** Opens the producer in the background, because that resolves names and may log in. */
  OrderedProducer(Map<String, Object> settings, FailureRule rule) {
    this.rule = rule;
    this.producer =
        CompletableFuture.supplyAsync(
            () -> new KafkaProducer<>(settings), Thread.ofPlatform().name("kafka").daemon()::start);
  }

  /** Returns a response for each of one flow's records, up to the first that has failed. */
  List<Response> publish(List<ProducerRecord<String, String>> records) {
    var name = records.getFirst().topic();
    var topic = topics.computeIfAbsent(name, ignored -> new TopicState());
    try {
      topic.require(() -> producer.join().partitionsFor(name));
    } catch (RuntimeException e) {
      return List.of(rule.ofRejection(e, name).orElseGet(() -> abort(rule.ofConnect(e, name))));
    }
    List<Response> responses = new ArrayList<>();
    while (responses.size() < records.size()) {
      for (var write : start(records.subList(responses.size(), records.size()), topic)) {
        responses.add(await(write, name));
        if (responses.getLast().result() != Response.Result.SUCCESS) {
          return responses;
        }
      }
    }
    return responses;
  }

  /**
   * Starts to write records, up to the first that is larger than any that the topic has taken.
   * Nothing follows that one until it is confirmed, so its rejection need not cancel other flows.
   */
  private List<CompletableFuture<Response>> start(
      List<ProducerRecord<String, String>> records, TopicState topic) {
    List<CompletableFuture<Response>> writes = new ArrayList<>();
    for (var record : records) {
      int size = record.value().length();
      boolean isLast = !topic.hasTaken(size) || writes.size() == records.size() - 1;
      var write = new Write(record.topic(), isLast, new CompletableFuture<>());
      writes.add(write.response);
      try {
        var unused =
            producer
                .join()
                .send(
                    record,
                    (ignored, e) -> {
                      if (e == null) {
                        topic.confirmed(size);
                        write.response.complete(Response.SUCCESS);
                      } else {
                        fail(write, e);
                      }
                    });
      } catch (RuntimeException e) {
        fail(write, e);
      }
      if (isLast || isAborted()) {
        break;
      }
    }
    return writes;
  }

  private record Write(String topic, boolean isLast, CompletableFuture<Response> response) {}

  private void fail(Write write, Exception e) {
    var rejection = rule.ofRejection(e, write.topic);
    var response =
        rejection.orElse(Objects.requireNonNullElse(abortedBy.get(), rule.ofWrite(e, write.topic)));
    if (rejection.isEmpty() || !write.isLast) {
      abort(rule.ofAbort(e, write.topic));
    }
    write.response.complete(response);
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

  /**
   * Closes the producer at once. Returns the first cause, with which its records in flight fail.
   */
  Response abort(Response cause) {
    var first = Objects.requireNonNullElse(abortedBy.compareAndExchange(null, cause), cause);
    // A callback must not rely on another thread that has only begun to close it.
    if (!isClosed) {
      var unused =
          producer.thenAccept(open -> {
            open.close(Duration.ZERO);
            isClosed = true;
          });
    }
    return first;
  }
}
