package dev.inorder.consumer.subscription.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.consumer.subscription.definition.Definition.Kafka;
import dev.inorder.consumer.subscription.queue.QueuedEvent;
import dev.inorder.consumer.subscription.sender.Run;
import dev.inorder.event.SourceId;
import dev.inorder.event.TraceParent;
import dev.inorder.kit.http.Timestamp;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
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
    return IntStream.range(0, traces.size())
        .mapToObj(i -> record(topic, source, run.events().get(i), traces.get(i)))
        .toList();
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
