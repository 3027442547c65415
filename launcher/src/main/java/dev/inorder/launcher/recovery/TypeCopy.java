package dev.inorder.launcher.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.recovery.InboxReplay.Holder;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.Output;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Registers one consumer's flow types at a restored producer. */
final class TypeCopy {
  private static final String AFTER = "after";

  private final Server producer;
  private final Holder holder;
  private final Output output;
  private final Set<String> typesSeen = new HashSet<>();

  TypeCopy(Server producer, Holder holder, Output output) {
    this.producer = producer;
    this.holder = holder;
    this.output = output;
  }

  /**
   * The permitted types whose definition at the consumer is not the producer's.
   *
   * @param lost the types of the lost events, which the producer may lack altogether
   */
  static List<String> differing(Server producer, Holder holder, Set<String> lost) {
    var list = new Query("/flow-types");
    var own = definitions(producer, list);
    return definitions(
            holder.consumer(), list.with("source", holder.reader().map(ignored -> holder.source())))
        .entrySet()
        .stream()
        .filter(copy -> !copy.getValue().equals(own.get(copy.getKey())))
        .map(Map.Entry::getKey)
        .filter(type -> own.containsKey(type) || lost.contains(type))
        .filter(type -> holder.permission().permits(Optional.of(type)))
        .toList();
  }

  private static Map<String, JsonNode> definitions(Server server, Query list) {
    Map<String, JsonNode> byType = new TreeMap<>();
    for (var each : server.get(list).path("items")) {
      byType.put(each.path("type").asText(), each);
    }
    return byType;
  }

  /** Types are copied as they occur, because the consumer also holds those of other producers. */
  void copy(String type) {
    if (typesSeen.add(type)) {
      var query = Query.of("/flow-types/", type);
      // A reader has definitions per source, and a relay's consumer has the registered ones.
      holder
          .consumer()
          .find(query.with("source", holder.reader().map(ignored -> holder.source())))
          .ifPresent(definition -> {
            producer.find(query).ifPresent(own -> keepTimeouts(type, own, definition));
            register(type, query, definition);
          });
    }
  }

  /**
   * Timeouts change freely, so the consumer's may be outdated. One is taken only together with its
   * transition, which shows that it is newer than the producer's state.
   */
  private void keepTimeouts(String type, JsonNode own, JsonNode copy) {
    for (var entry : copy.path("states").properties()) {
      var state = own.path("states").path(entry.getKey());
      if (entry.getValue() instanceof ObjectNode other
          && !state.path(AFTER).equals(other.path(AFTER))
          && (!other.has(AFTER) || allows(state, other.get(AFTER)))) {
        if (other.remove(AFTER) != null) {
          output.warn(
              "the timeout of state %s of %s differs at %s, and the producer's definition stays in force; if it is outdated, run types register"
                  .formatted(entry.getKey(), type, holder.title()));
        }
        if (allows(other, state.path(AFTER))) {
          other.set(AFTER, state.get(AFTER));
        }
      }
    }
  }

  /** Whether a state has the transition of a timeout. */
  private static boolean allows(JsonNode state, JsonNode after) {
    return after.valueStream().anyMatch(event -> state.path("on").has(event.asText()));
  }

  private void register(String type, Query query, JsonNode definition) {
    try {
      var result = producer.put(query, definition).path("result").asText();
      if (result.equals("created") || result.equals("updated")) {
        output.print(
            List.of(
                "Flow type %s: %s from %s's definition.".formatted(type, result, holder.title())));
      }
    } catch (CommandFailed e) {
      if (e.problem().filter(problem -> problem.path("status").asInt() == 409).isEmpty()) {
        throw e;
      }
      // The producer's own definition may still allow every event.
      output.warn("the producer keeps its definition of %s: %s".formatted(type, e.getMessage()));
    }
  }
}
