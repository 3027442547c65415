package dev.inorder.launcher.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.event.Digest;
import dev.inorder.event.Kind;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.recovery.InboxReplay.Holder;
import dev.inorder.launcher.terminal.ExactJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The events that one consumer has beyond the producer's seqs. Finding them writes nothing. */
final class LostEvents {
  /** With more flows, reading the whole inbox is cheaper than a request for each. */
  private static final int FLOWS_READ_SINGLY = 100;

  private final Server producer;
  private final Holder holder;
  private final Map<String, Flow> flows = new TreeMap<>();

  /**
   * An event or a base, without its payload.
   *
   * @param kind empty if its body is damaged
   */
  record Lost(String flow, long seq, String id, Optional<Kind> kind, Digest digest) {
    boolean isBase() {
      return kind.filter(Kind::isBase).isPresent();
    }

    boolean isErasure() {
      return kind.filter(Kind::isErasure).isPresent();
    }

    String describe() {
      return "%s (%s, seq %d of flow %s)"
          .formatted(id, kind.map(Kind::value).orElse("damaged"), seq, flow);
    }
  }

  /** A flow's seq and type at the producer, and the consumer's events after that seq. */
  private record Flow(long seq, Optional<String> type, NavigableMap<Long, Lost> events) {
    Flow(JsonNode committed) {
      this(
          committed.path("seq").asLong(),
          Optional.ofNullable(committed.path("type").textValue()),
          new TreeMap<>());
    }

    /** Whether the events lead back from that seq to the producer's, or to a base. */
    boolean reaches(long last) {
      for (long at = last; at > seq; at--) {
        var event = events.get(at);
        if (event == null || event.isBase()) {
          return event != null;
        }
      }
      return true;
    }
  }

  private LostEvents(Server producer, Holder holder) {
    this.producer = producer;
    this.holder = holder;
  }

  /** Unapplied events are read first, so that one which is applied meanwhile is not missed. */
  static LostEvents find(Server producer, Holder holder) {
    var found = new LostEvents(producer, holder);
    for (var state : List.of("pending", "blocked")) {
      found.read(holder.inbox().with("state", state), found::addUnapplied);
    }
    found.addApplied();
    return found;
  }

  /** In order of flow and seq. */
  List<Lost> all() {
    return flows.values().stream().flatMap(flow -> flow.events.values().stream()).toList();
  }

  boolean has(Lost event) {
    var flow = flows.get(event.flow);
    return flow != null && event.equals(flow.events.get(event.seq));
  }

  /** Both the event's type and that of the producer's flow must be permitted. */
  boolean isPermitted(Lost event) {
    var flow = flows.get(event.flow);
    var permission = holder.permission();
    return event.kind.map(kind -> permission.permits(kind.type())).orElse(true)
        && (flow == null || flow.seq == 0 || permission.permits(flow.type));
  }

  private void addUnapplied(JsonNode event) {
    flows.computeIfAbsent(
        event.path("flow_id").asText(),
        id ->
            new Flow(
                producer
                    .find(Query.of("/flows/", id))
                    .orElseGet(ExactJson.MAPPER::createObjectNode)));
    add(event);
  }

  private void addApplied() {
    Map<String, Long> lastSeqs = new HashMap<>();
    FlowsAhead.forEach(
        producer,
        holder,
        (projection, committed) -> {
          var id = projection.path("flow_id").asText();
          flows.putIfAbsent(id, new Flow(committed));
          lastSeqs.put(id, projection.path("last_seq").asLong());
          add(projection.at("/base/event"));
        });
    if (lastSeqs.size() > FLOWS_READ_SINGLY) {
      read(holder.inbox(), this::add);
    }
    // Only a flow's own list includes its archived events.
    flows.forEach((id, flow) -> {
      long last = lastSeqs.getOrDefault(id, flow.seq);
      if (!flow.reaches(last)) {
        read(holder.inbox(id, flow.seq), this::add);
      }
      if (!flow.reaches(last)) {
        // The consumer has deleted events since it listed the flow.
        add(holder.projection(id).at("/base/event"));
      }
    });
  }

  private void read(Query events, Consumer<JsonNode> action) {
    holder.consumer().items(events).forEach(item -> action.accept(item.path("event")));
  }

  private void add(JsonNode event) {
    var id = event.path("flow_id").asText();
    long seq = event.path("seq").asLong();
    var flow = flows.get(id);
    if (flow != null && seq > flow.seq) {
      flow.events.put(
          seq,
          new Lost(
              id,
              seq,
              event.path("event_id").asText(),
              Kind.parse(event.path("kind").asText()),
              Digest.of(ExactJson.compact(event))));
    }
  }
}
