package dev.inorder.bench;

import static java.util.Collections.nCopies;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Stand;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.util.List;

/** Workloads of a user-defined flow type whose events are validated against a JSON Schema. */
final class TypedWorkloads {
  static final String LONG_FLOW = "long flow on %s";
  private static final String ON_POSTGRES = LONG_FLOW.formatted("PostgreSQL");

  /** The size of a built-in event with the benchmark's ids. */
  private static final int BUILT_IN_BYTES = 137;

  static final List<Workload> ALL =
      List.of(
          singles(BUILT_IN_BYTES, 240_000),
          singles(1_000, 120_000),
          singles(30_000, 9_000),
          new Workload("backlog of 256 KiB events", false, TypedWorkloads::backlog),
          new Workload(LONG_FLOW.formatted("SQLite"), false, LongFlow::measure),
          new Workload(
              ON_POSTGRES,
              false,
              (stand, scale) -> {
                stand.switchToPostgres();
                return LongFlow.measure(stand, scale);
              }));

  /** Three steps like the built-in flow, with kinds of the same length, and a cycle. */
  private static final String DEFINITION =
      """
      type: b
      initial: new
      states:
        new: { on: { placed: placed, ticked: new } }
        placed: { on: { charged: charged } }
        charged: { on: { closed: closed } }
        closed: { final: true }
      events:
        placed: &versions
          1:
            type: object
            required: [amount]
            properties:
              amount: { type: integer, minimum: 1 }
              items:
                type: array
                items:
                  type: object
                  required: [sku, price]
                  properties: { sku: { type: string }, price: { type: number, minimum: 0 } }
        charged: *versions
        closed: *versions
        ticked: *versions
      """;

  private static final List<String> KINDS = List.of("b.placed", "b.charged", "b.closed");
  private static final String ITEM =
      "{\"name\":\"Stainless steel water bottle, 750 ml\",\"price\":19.99,\"sku\":\"WB-750\"}";
  private static final String ITEMS = ",\"items\":[%s]";

  private TypedWorkloads() {}

  static boolean canRun(Workload workload) {
    return !workload.name().equals(ON_POSTGRES) || PostgresServer.isLocal();
  }

  static void register(Stand stand) {
    for (var service : List.of(Service.PRODUCER, Service.CONSUMER)) {
      stand.send(service, "PUT", "/flow-types/b", DEFINITION).require(201);
    }
  }

  /** Registers the type; the clients' events have as many order items as fit in {@code bytes}. */
  private static Clients clients(Stand stand, int connections, int bytes) {
    register(stand);
    int count = (bytes - BUILT_IN_BYTES - ITEMS.length()) / (ITEM.length() + 1);
    var items = count > 0 ? ITEMS.formatted(String.join(",", nCopies(count, ITEM))) : "";
    return new Clients(
        stand.url(Service.PRODUCER),
        connections,
        FlowIds.ordered("m"),
        step -> advance(step, items));
  }

  private static String advance(Step step, String items) {
    return """
    {"event_id":"%s","expected_seq":%d,"kind":"%s","schema":1,"payload":{"amount":%d%s}}\
    """
        .formatted(step.eventId(), step.seq() - 1, KINDS.get(step.seq() - 1), step.amount(), items);
  }

  private static Workload singles(int bytes, long events) {
    return new Workload(
        "typed events of %d bytes".formatted(bytes),
        false,
        (stand, scale) -> {
          var clients = clients(stand, 64, bytes);
          advance(stand, clients, events * scale); // warm-up
          return advance(stand, clients, events * scale);
        });
  }

  /** Commits whole flows of about so many events, and measures until they are applied. */
  static Figures advance(Stand stand, Clients clients, double events) {
    long flows = Clients.flows(events);
    return Observation.of(stand, flows * Clients.STEPS_OF_A_FLOW, () -> clients.advance(flows));
  }

  /** The relay is down while the events are committed. */
  private static Figures backlog(Stand stand, double scale) {
    long flows = Clients.flows(5_000 * scale);
    var clients = clients(stand, 4, 256 * 1024);
    stand.stop(Service.RELAY);
    clients.advance(flows);
    stand.start(Service.RELAY);
    long total = flows * Clients.STEPS_OF_A_FLOW;
    return Observation.until(stand, total, total - stand.applied(), () -> {});
  }
}
