package dev.inorder.bench.retention;

import static java.util.stream.Collectors.toMap;

import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Target;
import dev.inorder.launcher.client.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What stays of a finished flow once its events are handled and deleted, and both databases are
 * compacted. The size of the empty databases is subtracted.
 */
final class Remains {
  private static final int FLOWS_IN_A_BATCH = 250;
  private static final int BATCHES = 200;
  private static final double LIMIT = 1_000;

  private final Setup setup;
  private final Pipe pipe;
  private final Ids ids;

  private enum Ids {
    SHORT("short IDs"),
    UUIDS("UUIDs");

    private final String label;

    Ids(String label) {
      this.label = label;
    }

    Supplier<String> from(String prefix) {
      var number = new AtomicLong(100_000);
      return this == SHORT
          ? () -> prefix + number.incrementAndGet()
          : () -> UUID.randomUUID().toString();
    }
  }

  private Remains(Setup setup, Pipe pipe, Ids ids) {
    this.setup = setup;
    this.pipe = pipe;
    this.ids = ids;
  }

  static List<Target> measure(Setup setup) {
    List<Target> targets = new ArrayList<>();
    for (var transport : Pipe.Transport.values()) {
      for (var ids : Ids.values()) {
        try (var pipe = new Pipe(setup, transport)) {
          var name = "%s, %s".formatted(transport, ids.label);
          setup.print("%s", name);
          targets.add(
              Target.atMost(
                  "bytes on %s: per finished flow, %s".formatted(setup.engineName(), name),
                  new Remains(setup, pipe, ids).bytesPerFlow(),
                  LIMIT));
        }
      }
    }
    return targets;
  }

  private double bytesPerFlow() {
    int flows = setup.scaled(BATCHES, 2) * FLOWS_IN_A_BATCH;
    long events = (long) flows * Orders.STEPS.size();
    pipe.start("2s");
    pipe.define(Orders.TYPE, Orders.DEFINITION);
    Map<Service, Map<String, Long>> empty;
    try (var sink = new Sink(pipe.stand)) {
      empty = Pipe.SIDES.stream().collect(toMap(side -> side, pipe::sizes));
      commit(flows);
      sink.await(events);
      // The newest event of a database stays.
      Pipe.SIDES.forEach(side -> pipe.awaitDeleted(side, events - 1));
    }
    pipe.stop();
    return Pipe.SIDES.stream()
        .mapToDouble(side -> compact(side, empty.getOrDefault(side, Map.of()), flows))
        .sum();
  }

  private void commit(int flows) {
    var flowIds = ids.from("order:");
    var eventIds = ids.from("e");
    try (var producer = new Connection(pipe.stand.url(Service.PRODUCER))) {
      for (int done = 0; done < flows; done += FLOWS_IN_A_BATCH) {
        Orders.commit(
            producer, Stream.generate(flowIds).limit(FLOWS_IN_A_BATCH).toList(), eventIds);
      }
    }
  }

  /** Returns the growth per flow, and prints the tables that have a share in it. */
  private double compact(Service side, Map<String, Long> empty, int flows) {
    try (var session = pipe.session(side)) {
      session.execute(setup.isPostgres() ? "VACUUM FULL" : "VACUUM");
    }
    double total = 0;
    var shares = new StringJoiner(", ");
    for (var table : pipe.sizes(side).entrySet()) {
      double share = (table.getValue() - empty.getOrDefault(table.getKey(), 0L)) / (double) flows;
      total += share;
      if (share >= 1) {
        shares.add(table.getKey() + " " + Math.round(share));
      }
    }
    setup.print("  %s: %.0f bytes for each of %,d flows (%s)", side.word(), total, flows, shares);
    return total;
  }
}
