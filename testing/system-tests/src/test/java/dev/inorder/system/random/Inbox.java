package dev.inorder.system.random;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.launcher.client.Client;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One source's inbox at a consumer.
 *
 * @param committed the events that are meant for it, by the application's tables
 * @param origin the producer's database
 * @param toApply the last seq of each flow that it must apply
 */
record Inbox(
    String name,
    Supplier<Client> consumer,
    InboxTables tables,
    String source,
    Supplier<Client> producer,
    Database origin,
    Callable<List<Event>> committed,
    Callable<Map<FlowId, Long>> toApply) {
  private static final int BATCH = 500;
  private static final int FEW_FLOWS = 20;

  JsonNode projection(FlowId flow) {
    return get("/projection/" + flow.encoded() + "?");
  }

  JsonNode get(String pathAndQuery) {
    return consumer.get().get(pathAndQuery + "source=" + source).body();
  }

  JsonNode atProducer(FlowId flow) {
    return producer.get().get("/flows/" + flow.encoded()).body();
  }

  boolean isReportedErased(FlowId flow) {
    return atProducer(flow).path("erasure").asText().equals("erased");
  }

  /** The flows whose payloads are here after their producer has called them erased. */
  List<String> erasedPayloads() throws SQLException {
    var erased = tables.flowsWithMarkers().stream().filter(this::isReportedErased).toList();
    return tables.flowsWithMarkers().stream()
        .filter(erased::contains)
        .map(flow -> "reported as erased, but stored: " + flow)
        .toList();
  }

  /** The flows that are shown as blocked, parked or quarantined. */
  Set<String> stalledFlows() {
    return Stream.of(
            get("/projection?progress=blocked&limit=500&"),
            get("/parked?limit=500&"),
            producer.get().get("/outbox?delivery=quarantined&limit=500").body())
        .flatMap(page -> page.path("items").findValuesAsText("flow_id").stream())
        .collect(toSet());
  }

  /** The flows that are not applied up to these seqs, with their projections. */
  Map<FlowId, JsonNode> behind(Map<FlowId, Long> seqs) {
    Function<FlowId, JsonNode> projections =
        seqs.size() > FEW_FLOWS
            ? Pages.byFlow(query -> get("/projection?" + query + "&"))
            : this::projection;
    Map<FlowId, JsonNode> behind = new HashMap<>();
    seqs.forEach((flow, seq) -> {
      var projection = projections.apply(flow);
      if (reached(projection) < seq) {
        behind.put(flow, projection);
      }
    });
    return behind;
  }

  /** An erasure counts while it waits for the handlers. */
  private static long reached(JsonNode projection) {
    return projection.path("last_seq").asLong()
        + (projection.path("erasure").asText().equals("erasing") ? 1 : 0);
  }

  /** Delivers again those of the events that are applied, and returns the result of each. */
  List<String> replay(List<Event> events) {
    Map<FlowId, Long> applied = new HashMap<>();
    var old =
        events.stream()
            .filter(event ->
                event.seq()
                    <= applied.computeIfAbsent(
                        event.flowId(), flow -> projection(flow).path("last_seq").asLong()))
            .toList();
    return Stream.iterate(0, from -> from < old.size(), from -> from + BATCH)
        .map(from -> old.subList(from, Math.min(from + BATCH, old.size())))
        .flatMap(this::deliver)
        .toList();
  }

  @Override
  public String toString() {
    return name;
  }

  private Stream<String> deliver(List<Event> events) {
    var batch = events.stream().map(Event::body).collect(joining(",", "{\"events\":[", "]}"));
    var reply = consumer.get().post("/inbox/batch?source=" + source, batch);
    return reply.status() == 200
        ? reply.body().path("results").valueStream().map(result -> result.path("result").asText())
        : Stream.of(reply.summary());
  }
}
