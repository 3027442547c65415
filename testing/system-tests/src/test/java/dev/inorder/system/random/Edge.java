package dev.inorder.system.random;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.system.wire.FeedLinks;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One reader of one producer's feed.
 *
 * @param type the only type that it reads
 * @param start present if the reader reads from now
 */
record Edge(
    Peer producer, Peer reader, FeedLinks.Link link, Optional<String> type, Optional<Start> start) {

  /** The last seq of each flow before the reader was started, and after its first fetch. */
  record Start(Map<FlowId, Long> before, Map<FlowId, Long> after) {}

  static Map<FlowId, Long> lastSeqs(List<Event> events) {
    return events.stream().collect(groupingBy(Event::flowId, counting()));
  }

  /** Its entry in the reader's {@code upstreams}. */
  String upstream() {
    return "%s: { url: \"%s\", from: %s%s }"
        .formatted(
            producer,
            link.url(),
            start.isPresent() ? "now" : "beginning",
            type.map(", types: [%s]"::formatted).orElse(""));
  }

  /** The committed events of the types that it reads. */
  List<Event> events() throws SQLException {
    return producer.database().events().stream()
        .filter(event -> type.isEmpty() || event.kind().type().equals(type))
        .toList();
  }

  /** The last seq of each flow that the reader must apply. */
  Map<FlowId, Long> toApply() throws SQLException {
    var flows = new HashMap<>(lastSeqs(events()));
    start.ifPresent(own -> own.after.forEach(flows::remove));
    return flows;
  }

  Inbox inbox() {
    return new Inbox(
        toString(),
        reader::consumer,
        reader.tables(producer.name),
        producer.name,
        producer::producer,
        producer.database(),
        this::events,
        this::toApply);
  }

  boolean isBeforeStart(Event event) {
    return start
        .filter(own -> event.seq() <= own.before.getOrDefault(event.flowId(), 0L))
        .isPresent();
  }

  /** How far the reader says that it has applied a flow; empty if it cannot tell. */
  Optional<Long> applied(FlowId flow) {
    var reply =
        reader.consumer().get("/projection/%s?source=%s".formatted(flow.encoded(), producer));
    return reply.status() == 200 || reply.status() == 404
        ? Optional.of(reply.body().path("last_seq").asLong())
        : Optional.empty();
  }

  /** How far the producer says that the reader has applied a flow. */
  long claimed(FlowId flow) {
    return producer
        .producer()
        .get("/flows/" + flow.encoded())
        .body()
        .path("readers")
        .valueStream()
        .filter(each -> each.path("name").asText().equals(reader.name))
        .mapToLong(each -> each.path("applied").asLong())
        .sum();
  }

  /** The producer's view of the reader. */
  JsonNode atProducer() {
    return producer.producer().get("/readers/" + reader).body();
  }

  /** The reader's view of the producer. */
  JsonNode atReader() {
    return reader
        .consumer()
        .get("/upstreams")
        .body()
        .path("items")
        .valueStream()
        .filter(each -> each.path("name").asText().equals(producer.name))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public String toString() {
    return reader + " reading " + producer;
  }
}
