package dev.inorder.consumer.subscription.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.definition.KafkaHeaders;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.sender.Response;
import dev.inorder.consumer.subscription.sender.Run;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Turns events into records, in the binary mode of CloudEvents' Kafka binding (publishing.md). */
final class CloudEventRecords {
  private static final int SEQ_DIGITS = 16;

  private CloudEventRecords() {}

  static List<ProducerRecord<String, String>> of(
      Run run, List<Optional<String>> traces, Kafka destination) {
    var first = run.first();
    var topic = destination.topicOf(first.event().orElseThrow().kind());
    // A sequence counts within its source. A name may pass to another producer, but an ID may not.
    var origin = run.source().map(SourceId::value).or(first::sourceName);
    var source = origin.map("/sources/"::concat).orElse("") + "/flows/" + first.flow().encoded();
    List<ProducerRecord<String, String>> records = new ArrayList<>();
    for (int i = 0; i < traces.size(); i++) {
      var queued = run.events().get(i);
      var record = record(topic, source, queued, traces.get(i));
      destination
          .headers()
          .forEach((name, value) ->
              record
                  .headers()
                  .add(name, KafkaHeaders.expand(value, it -> field(it, queued)).getBytes(UTF_8)));
      records.add(record);
      if (hasTombstone(queued, destination)) {
        records.add(new ProducerRecord<>(topic, null, record.key(), null, record.headers()));
      }
    }
    return records;
  }

  /**
   * Turns the responses for a run's records into those for its events. An erasure is handled only
   * together with its tombstone.
   */
  static List<Response> ofEvents(List<Response> responses, Run run, Kafka destination) {
    List<Response> ofEvents = new ArrayList<>();
    for (int next = 0; next < responses.size(); ) {
      next += hasTombstone(run.events().get(ofEvents.size()), destination) ? 2 : 1;
      ofEvents.add(responses.get(Math.min(next, responses.size()) - 1));
    }
    return ofEvents;
  }

  private static boolean hasTombstone(QueuedEvent queued, Kafka destination) {
    return destination.hasTombstones() && queued.event().orElseThrow().kind().isErasure();
  }

  private static String field(KafkaHeaders.Field field, QueuedEvent queued) {
    var event = queued.event().orElseThrow();
    return switch (field) {
      case KIND -> event.kind().value();
      case TYPE -> event.kind().type().orElse("builtin");
      case NAME -> event.kind().name();
      case FLOW_ID -> queued.flow().value();
      case EVENT_ID -> event.eventId().value();
      case SEQ -> Long.toString(queued.seq());
      case SCHEMA -> Integer.toString(event.schema());
      case STATE -> queued.state();
    };
  }

  /**
   * The record's timestamp is not the commit time, or Kafka's retention would delete old events at
   * once.
   */
  private static ProducerRecord<String, String> record(
      String topic, String source, QueuedEvent queued, Optional<String> trace) {
    var event = queued.event().orElseThrow();
    var record = new ProducerRecord<>(topic, queued.flow().value(), event.payload());
    BiConsumer<String, String> header =
        (name, value) -> record.headers().add(name, value.getBytes(UTF_8));
    header.accept("id", event.eventId().value());
    header.accept("content-type", "application/json");
    header.accept("ce_specversion", "1.0");
    header.accept("ce_id", event.eventId().value());
    header.accept("ce_source", source);
    header.accept("ce_type", event.kind().value());
    header.accept("ce_subject", queued.flow().value());
    header.accept("ce_sequence", padded(queued.seq()));
    header.accept("ce_previoussequence", padded(queued.previousSeq()));
    header.accept("ce_schema", Integer.toString(event.schema()));
    header.accept("ce_state", queued.state());
    queued.sourceName().ifPresent(name -> header.accept("ce_sourcename", name));
    queued.context().committedAt().ifPresent(time -> header.accept("ce_time", Timestamp.of(time)));
    queued.replayedAt().ifPresent(time -> header.accept("ce_replayedat", Timestamp.of(time)));
    queued.afterReplay().ifPresent(time -> header.accept("ce_afterreplay", Timestamp.of(time)));
    queued.isHistory().ifPresent(flag -> header.accept("ce_ishistory", flag.toString()));
    queued.context().trace().ifPresent(own -> header.accept("ce_traceparent", own.value()));
    trace.ifPresent(value -> header.accept(TraceParent.NAME, value));
    return record;
  }

  /** CloudEvents compares sequences as text. */
  private static String padded(long seq) {
    var digits = Long.toString(seq);
    return "0".repeat(SEQ_DIGITS - digits.length()) + digits;
  }
}
