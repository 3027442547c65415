package dev.inorder.relay.transport.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.DeliveredEvent;
import dev.inorder.event.Mark;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Timestamp;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/**
 * An event as a record: the key is its flow, so that the steps of a flow stay in order, and the
 * value is the event in canonical form, with its void if it has one. What is no part of it is in
 * headers.
 */
final class EventRecord {
  private static final String DIGEST = "digest";
  private static final String SOURCE = "source";
  private static final String MARK = "mark";

  private EventRecord() {}

  static ProducerRecord<String, String> of(ClaimedEvent event, String topic) {
    var written = new ProducerRecord<>(topic, event.flowId().value(), event.body());
    var headers = written.headers();
    add(headers, DIGEST, Optional.of(event.digest().value()));
    add(headers, SOURCE, event.origin().source().map(SourceId::toString));
    add(headers, MARK, event.origin().mark().map(Mark::toString));
    add(headers, TraceParent.NAME, event.trace().map(TraceParent::value));
    add(headers, ClaimedEvent.COMMITTED_AT, event.committedAt().map(Timestamp::of));
    add(headers, ClaimedEvent.CONFLICTS_BEFORE, event.conflictsBefore().map(Timestamp::of));
    return written;
  }

  /** The event of a record, or nothing where no relay has written it like this. */
  static Optional<ClaimedEvent> read(ConsumerRecord<String, String> found) {
    var headers = found.headers();
    var body = Objects.requireNonNullElse(found.value(), "");
    return DeliveredEvent.read(body.getBytes(UTF_8))
        .event()
        .filter(event -> header(headers, DIGEST).equals(Optional.of(event.digest().value())))
        .map(event ->
            new ClaimedEvent(
                event.eventId(),
                event.flowId(),
                event.digest(),
                body,
                header(headers, TraceParent.NAME).flatMap(TraceParent::parse),
                header(headers, ClaimedEvent.COMMITTED_AT).flatMap(Timestamp::parse),
                header(headers, ClaimedEvent.CONFLICTS_BEFORE).flatMap(Timestamp::parse),
                new Origin(
                    header(headers, SOURCE).flatMap(SourceId::parse),
                    header(headers, MARK).flatMap(Mark::parse))));
  }

  private static void add(Headers headers, String name, Optional<String> value) {
    value.ifPresent(text -> headers.add(name, text.getBytes(UTF_8)));
  }

  private static Optional<String> header(Headers headers, String name) {
    return Optional.ofNullable(headers.lastHeader(name))
        .map(Header::value)
        .map(value -> new String(value, UTF_8));
  }
}
