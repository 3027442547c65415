package dev.inorder.relay.transport.kafka;

import dev.inorder.event.EventId;
import dev.inorder.event.RelayWord;
import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Inbox;
import dev.inorder.relay.delivery.RelayEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;

/**
 * The way to the inbox by a topic. Events are sent when all replicas that are in sync have them;
 * whether the consumer accepts them is heard at the other end.
 */
public final class TopicInbox implements Inbox, AutoCloseable {
  /** Longer than a flow's longest backoff: by then another relay has written the event. */
  private static final Duration FAILURE_LIFETIME = Duration.ofSeconds(40);

  private final Topic topic;
  private final Object lock = new Object();
  private final Client<Admin> admin;
  private final Client<Producer<String, String>> client;
  private final Consumer<RelayEvent> events;
  private Optional<Unwritten> unwritten = Optional.empty();

  /** The latest event that could not be written, which keeps the relay not ready. */
  private record Unwritten(EventId event, long nanoTime) {}

  public TopicInbox(Topic topic, Consumer<RelayEvent> events) {
    this(topic, settled -> new KafkaProducer<>(settled.checked().brokers().toWrite()), events);
  }

  TopicInbox(
      Topic topic, Function<Topic, Producer<String, String>> open, Consumer<RelayEvent> events) {
    this.topic = topic;
    this.events = events;
    this.client = new Client<>(() -> open.apply(topic), old -> old.close(Duration.ZERO));
    this.admin =
        new Client<>(
            () -> Admin.create(topic.checked().toProbe()), old -> old.close(Duration.ZERO));
  }

  /**
   * Checks that the settings yield a writer, and that a broker responds and has the topic.
   *
   * @throws PeerFailed with the cause
   */
  public void probe() {
    clearFailure(List.of());
    try {
      client.get();
      admin
          .get()
          .describeTopics(List.of(topic.name()))
          .allTopicNames()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    } catch (KafkaException | CompletionException e) {
      admin.drop();
      throw BrokerFailure.of(e, topic);
    }
  }

  @Override
  public RelayEvent.Peer side() {
    return RelayEvent.Peer.BROKER;
  }

  @Override
  public List<Receipt> deliver(List<ClaimedEvent> claimed, Duration longest) {
    long begin = System.nanoTime();
    var producer = reach();
    var writes = claimed.stream().map(ignored -> new CompletableFuture<RecordMetadata>()).toList();
    try {
      for (int i = 0; i < claimed.size(); i++) {
        var _ =
            producer.send(EventRecord.of(claimed.get(i), topic.name()), completing(writes.get(i)));
      }
      await(writes, longest.minusNanos(System.nanoTime() - begin));
    } catch (KafkaException | ExecutionException | TimeoutException e) {
      // What it has not sent by now would be sent late, beside what is sent again.
      client.drop();
      var failure = BrokerFailure.of(e, topic);
      long written = writes.stream().filter(TopicInbox::isDone).count();
      if (failure.kind() == PeerFailed.Kind.MISCONFIGURED && written == 0) {
        throw failure;
      }
      var receipts = receipts(claimed, writes);
      recordFailure(receipts, failure);
      return receipts;
    }
    clearFailure(claimed);
    return receipts(claimed, writes);
  }

  private void recordFailure(List<Receipt> receipts, PeerFailed failure) {
    synchronized (lock) {
      var failed = receipts.stream().filter(receipt -> receipt.result() != RelayWord.SENT).toList();
      if (!failed.isEmpty()) {
        unwritten =
            Optional.of(new Unwritten(failed.getFirst().event().eventId(), System.nanoTime()));
        events.accept(
            new RelayEvent.NotWritten(failed.size(), String.valueOf(failure.getMessage())));
      }
    }
  }

  private void clearFailure(List<ClaimedEvent> written) {
    synchronized (lock) {
      if (unwritten.orElse(null) instanceof Unwritten(var id, long since)
          && (System.nanoTime() - since > FAILURE_LIFETIME.toNanos()
              || written.stream().anyMatch(event -> event.eventId().equals(id)))) {
        unwritten = Optional.empty();
        events.accept(new RelayEvent.Answered(side()));
      }
    }
  }

  /** Where there is no topic, this waits once, and not for each event. */
  private Producer<String, String> reach() {
    try {
      var producer = client.get();
      producer.partitionsFor(topic.name());
      return producer;
    } catch (KafkaException e) {
      client.drop();
      throw BrokerFailure.of(e, topic);
    }
  }

  @Override
  public Receipt deliver(ClaimedEvent event, Duration longest) {
    return deliver(List.of(event), longest).getFirst();
  }

  /** Ends the delivery that is under way, if any, and every later one. */
  @Override
  public void close() {
    client.close();
    admin.close();
  }

  /** Where only some partitions can be written, the flows of the others wait by themselves. */
  private static List<Receipt> receipts(
      List<ClaimedEvent> events, List<CompletableFuture<RecordMetadata>> writes) {
    List<Receipt> receipts = new ArrayList<>();
    for (int i = 0; i < events.size(); i++) {
      var result = isDone(writes.get(i)) ? RelayWord.SENT : RelayWord.DEFERRED;
      receipts.add(new Receipt(events.get(i), result));
    }
    return receipts;
  }

  private static boolean isDone(Future<RecordMetadata> write) {
    return write.state() == Future.State.SUCCESS;
  }

  private static Callback completing(CompletableFuture<RecordMetadata> write) {
    return (written, failure) -> {
      if (failure == null) {
        write.complete(written);
      } else {
        write.completeExceptionally(failure);
      }
    };
  }

  /** Waits for all, also where one has failed. */
  private static void await(List<CompletableFuture<RecordMetadata>> writes, Duration longest)
      throws ExecutionException, TimeoutException {
    try {
      CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new))
          .get(longest.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new PeerFailed("interrupted");
    }
  }
}
