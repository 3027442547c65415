package dev.inorder.bench.retention;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Supplier;

/** A flow type whose flows finish after four events. */
final class Orders {
  static final String TYPE = "order";

  /** The events in their order. Each leads to the state of its name. */
  static final List<String> STEPS = List.of("placed", "paid", "packed", "shipped");

  static final String PAYLOAD = "{\"customer\":\"customer@example.com\",\"total\":12.5}";

  static final String DEFINITION =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: placed } }
        placed: { on: { paid: paid } }
        paid: { on: { packed: packed } }
        packed: { on: { shipped: shipped } }
        shipped: { final: true }
      """;

  private Orders() {}

  /** Commits whole flows in one request. */
  static void commit(Connection producer, List<String> flows, Supplier<String> eventIds) {
    var batch = new StringJoiner(",", "{\"advances\":[", "]}");
    for (var step : STEPS) {
      for (var flow : flows) {
        batch.add(
            "{\"event_id\":\"%s\",\"flow_id\":\"%s\",\"kind\":\"order.%s\",\"payload\":%s}"
                .formatted(eventIds.get(), flow, step, PAYLOAD));
      }
    }
    Clients.commitBatch(producer, batch.toString(), flows.size() * STEPS.size());
  }
}
