package dev.inorder.launcher.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.launcher.client.Query;
import dev.inorder.launcher.client.Server;
import dev.inorder.launcher.recovery.InboxReplay.Holder;
import dev.inorder.launcher.terminal.CommandFailed;
import dev.inorder.launcher.terminal.Output;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Registers one consumer's flow types at a restored producer. */
final class TypeCopy {
  private final Server producer;
  private final Holder holder;
  private final Output output;
  private final Set<String> typesSeen = new HashSet<>();

  TypeCopy(Server producer, Holder holder, Output output) {
    this.producer = producer;
    this.holder = holder;
    this.output = output;
  }

  /** Types are copied as they occur, because the consumer also holds those of other producers. */
  void copy(String type) {
    if (typesSeen.add(type)) {
      var query = Query.of("/flow-types/", type);
      // A reader has definitions per source. A released consumer rejects the parameter.
      holder
          .consumer()
          .find(query.with("source", holder.reader().map(_ -> holder.source())))
          .ifPresent(definition -> register(type, query, definition));
    }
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
