package dev.inorder.relay.transport.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.event.RelayWord;
import dev.inorder.kafka.Brokers;
import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.Events;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.RelayEvent;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both ends of a topic, with the stand-ins that come with Kafka's client. */
class TopicTest {
  private static final Topic TOPIC = new Topic(new Brokers("127.0.0.1:1", Map.of()), "T");
  private static final TopicPartition PARTITION = new TopicPartition("T", 0);

  private final List<RelayEvent> events = new ArrayList<>();
  private final MockConsumer<String, String> consumer = new MockConsumer<>("earliest");
  private final TopicTransport transport =
      new TopicTransport(TOPIC, ignored -> consumer, events::add);

  @Test
  void whatTheBrokerHasIsSentAndNotAccepted() {
    var producer = producer(true);
    var receipts =
        new TopicInbox(TOPIC, ignored -> producer, events::add)
            .deliver(Events.claimed(2), Duration.ofSeconds(1));
    assertThat(receipts).extracting(Receipt::result).containsOnly(RelayWord.SENT);
    assertThat(producer.history()).extracting(ProducerRecord::key).containsExactly("A", "A");
  }

  @Test
  void anEventThatTheBrokerDoesNotConfirmIsNotSentAndTheNextTryIsANewClients() {
    var opened = new ArrayList<MockProducer<String, String>>();
    var inbox =
        new TopicInbox(
            TOPIC,
            ignored -> {
              opened.add(producer(false));
              return opened.getLast();
            },
            events::add);
    for (int tries = 1; tries <= 2; tries++) {
      assertThat(inbox.deliver(Events.claimed(1), Duration.ofMillis(1)))
          .extracting(Receipt::result)
          .containsExactly(RelayWord.DEFERRED);
      assertThat(opened).hasSize(tries);
      assertThat(opened.getLast().closed()).isTrue();
    }
  }

  /** As where one partition has no leader: its flows wait, and the others go on. */
  @Test
  void whatTheBrokerHasIsSentThoughItDoesNotTakeTheRest() {
    var producer =
        new MockProducer<>(
            Cluster.empty(), true, null, new StringSerializer(), new StringSerializer()) {
          @Override
          public synchronized Future<RecordMetadata> send(
              ProducerRecord<String, String> written, Callback callback) {
            return written.key().equals("F1-")
                ? new CompletableFuture<>()
                : super.send(written, callback);
          }
        };
    var receipts =
        new TopicInbox(TOPIC, ignored -> producer, events::add)
            .deliver(Events.ofFlows(3), Duration.ofMillis(1));
    assertThat(receipts)
        .extracting(Receipt::result)
        .containsExactly(RelayWord.DEFERRED, RelayWord.SENT, RelayWord.SENT);
    assertThat(events)
        .containsExactly(new RelayEvent.NotWritten(1, "Kafka at 127.0.0.1:1 timed out"));
    assertThat(producer.closed()).isTrue();
  }

  @Test
  void anEventComesOutAsItWentIn() {
    assign();
    var event = Events.step("A", 1);
    add(0, EventRecord.of(event, "T"));
    assertThat(transport.take(Duration.ZERO)).containsExactly(event);
  }

  @Test
  void smallPollsAreCombinedIntoOneBatch() {
    assign();
    consumer.setMaxPollRecords(Topic.POLL_RECORDS);
    var written = Events.claimed(500);
    for (int i = 0; i < written.size(); i++) {
      add(i, EventRecord.of(written.get(i), "T"));
    }
    assertThat(transport.take(Duration.ZERO)).isEqualTo(written.subList(0, 480));
    assertThat(transport.take(Duration.ZERO)).isEqualTo(written.subList(480, 500));
  }

  @Test
  void whatNoRelayHasSentIsPassedOver() {
    assign();
    var event = Events.step("A", 1);
    add(0, new ProducerRecord<>("T", "A", event.body()));
    add(1, new ProducerRecord<>("T", "hello"));
    add(2, EventRecord.of(event, "T"));
    assertThat(transport.take(Duration.ZERO))
        .extracting(ClaimedEvent::body)
        .containsOnly(event.body());
    assertThat(events).containsExactly(new RelayEvent.PassedOver(2, "T-0 at offset 0"));
  }

  @Test
  void whatIsFinishedIsCommittedAndWhatComesWhileHoldingComesAgain() {
    assign();
    add(0, EventRecord.of(Events.step("A", 1), "T"));
    transport.take(Duration.ZERO);
    add(1, EventRecord.of(Events.step("A", 2), "T"));
    transport.hold();
    transport.finish();
    assertThat(consumer.committed(Set.of(PARTITION)))
        .containsEntry(PARTITION, new OffsetAndMetadata(1));
    assertThat(transport.take(Duration.ZERO)).containsExactly(Events.step("A", 2));
  }

  @Test
  void whoLeavesIsInTheGroupAgainByTheNextTake() {
    var opened = new ArrayList<MockConsumer<String, String>>();
    var leaving =
        new TopicTransport(
            TOPIC,
            ignored -> {
              opened.add(new MockConsumer<>("earliest"));
              return opened.getLast();
            },
            events::add);
    leaving.take(Duration.ZERO);
    leaving.leave();
    assertThat(opened).singleElement().matches(MockConsumer::closed);
    leaving.take(Duration.ZERO);
    assertThat(opened.getLast().subscription()).containsExactly("T");
  }

  @Test
  void aBrokerThatFailsIsOneThatMayComeBack() {
    assign();
    consumer.setPollException(new TimeoutException("nobody answers"));
    assertThatThrownBy(() -> transport.take(Duration.ZERO))
        .isInstanceOfSatisfying(
            PeerFailed.class, e -> assertThat(e.kind()).isEqualTo(PeerFailed.Kind.PASSING))
        .hasMessage("Kafka at 127.0.0.1:1: TimeoutException: nobody answers");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lz4", "snappy", "zstd"})
  void unreadableCompressionIsNamed(String codec) {
    assign();
    consumer.schedulePollTask(
        () -> Compression.of(codec).build().wrapForInput(ByteBuffer.allocate(16), (byte) 2, null));
    assertThatThrownBy(() -> transport.take(Duration.ZERO))
        .isInstanceOf(PeerFailed.class)
        .hasMessageContaining("compression.type");
  }

  private static MockProducer<String, String> producer(boolean confirms) {
    return new MockProducer<>(
        Cluster.empty(), confirms, null, new StringSerializer(), new StringSerializer());
  }

  /** The stand-in gives partitions only to who asks for them by name. */
  private void assign() {
    transport.take(Duration.ZERO);
    consumer.rebalance(List.of(PARTITION));
    consumer.updateBeginningOffsets(Map.of(PARTITION, 0L));
  }

  private void add(long offset, ProducerRecord<String, String> written) {
    consumer.addRecord(
        new ConsumerRecord<>(
            "T",
            0,
            offset,
            0,
            TimestampType.CREATE_TIME,
            0,
            0,
            written.key(),
            written.value(),
            written.headers(),
            Optional.empty()));
  }
}
