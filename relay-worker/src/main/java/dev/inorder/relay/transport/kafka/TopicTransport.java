package dev.inorder.relay.transport.kafka;

import dev.inorder.event.Limits;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.RelayEvent;
import dev.inorder.relay.transport.Transport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.WakeupException;

/**
 * The far end of a topic. Relays share its partitions, and how far each was read is kept by the
 * broker, where {@link #finish} puts it. All but {@link #stop} is for one thread at a time.
 */
public final class TopicTransport implements Transport, AutoCloseable {
  /** For a farewell, so that the others need not wait until this one is missed. */
  private static final Duration LONGEST_END = Duration.ofSeconds(1);

  /** Polls are small, so a take repeats them until it has this many events, or a claim's bytes. */
  private static final int TAKE_EVENTS = 480;

  /** Time for a new client to join the group and fetch, and so to meet a lasting failure again. */
  private static final Duration REJOIN = Duration.ofSeconds(10);

  private final Topic topic;
  private final Client<Consumer<String, String>> client;
  private final java.util.function.Consumer<RelayEvent> events;
  private volatile boolean stopping;
  private boolean mustRejoin;

  public TopicTransport(Topic topic, java.util.function.Consumer<RelayEvent> events) {
    this(topic, settled -> new KafkaConsumer<>(settled.checked().toRead()), events);
  }

  TopicTransport(
      Topic topic,
      Function<Topic, Consumer<String, String>> open,
      java.util.function.Consumer<RelayEvent> events) {
    this.topic = topic;
    this.events = events;
    this.client = new Client<>(() -> subscribed(open.apply(topic)), TopicTransport::end);
  }

  @Override
  public List<ClaimedEvent> take(Duration patience) {
    var polled = await(mustRejoin ? REJOIN : patience);
    mustRejoin = false;
    var taken = new ArrayList<>(polled);
    long bytes = ClaimedEvent.totalBytes(polled);
    while (!polled.isEmpty() && taken.size() < TAKE_EVENTS && bytes < Limits.CLAIM_BYTES) {
      polled = ask(consumer -> read(consumer.poll(Duration.ZERO)));
      taken.addAll(polled);
      bytes += ClaimedEvent.totalBytes(polled);
    }
    return taken;
  }

  private List<ClaimedEvent> await(Duration patience) {
    return ask(consumer -> {
      consumer.resume(consumer.paused());
      var found = consumer.poll(stopping ? Duration.ZERO : patience);
      if (found.isEmpty() && !stopping) {
        // The client keeps it to itself that nobody answers it, unless it is asked something.
        consumer.committed(Set.of(new TopicPartition(topic.name(), 0)));
      }
      return read(found);
    });
  }

  @Override
  public void hold() {
    ask(consumer -> {
      consumer.pause(consumer.assignment());
      var early = consumer.poll(Duration.ZERO);
      // Of a partition that came to us just now: it has to come again.
      early
          .partitions()
          .forEach(part -> consumer.seek(part, early.records(part).getFirst().offset()));
      return early;
    });
  }

  @Override
  public void finish() {
    ask(consumer -> {
      consumer.commitSync();
      return consumer;
    });
  }

  @Override
  public void leave() {
    client.drop();
  }

  /** Ends the wait for events; from now on there is none. */
  public void stop() {
    if (!stopping) {
      stopping = true;
      client.ifOpen(Consumer::wakeup);
    }
  }

  /** Leaves the rest to others. */
  @Override
  public void close() {
    client.close();
  }

  private <T> T ask(Function<Consumer<String, String>, T> question) {
    try {
      var consumer = client.get();
      try {
        return question.apply(consumer);
      } catch (WakeupException e) {
        // It is thrown once, at whatever was being asked.
        return question.apply(consumer);
      }
    } catch (KafkaException | LinkageError e) {
      mustRejoin = !(e instanceof RetriableException);
      client.drop();
      throw BrokerFailure.of(e, topic);
    }
  }

  private List<ClaimedEvent> read(ConsumerRecords<String, String> found) {
    List<ClaimedEvent> known = new ArrayList<>();
    List<ConsumerRecord<String, String>> unknown = new ArrayList<>();
    for (var each : found) {
      EventRecord.read(each).ifPresentOrElse(known::add, () -> unknown.add(each));
    }
    if (!unknown.isEmpty()) {
      var first = unknown.getFirst();
      var place = "%s-%d at offset %d".formatted(first.topic(), first.partition(), first.offset());
      events.accept(new RelayEvent.PassedOver(unknown.size(), place));
    }
    return known;
  }

  private Consumer<String, String> subscribed(Consumer<String, String> consumer) {
    consumer.subscribe(List.of(topic.name()));
    return consumer;
  }

  private static void end(Consumer<String, String> consumer) {
    consumer.close(CloseOptions.timeout(LONGEST_END));
  }
}
