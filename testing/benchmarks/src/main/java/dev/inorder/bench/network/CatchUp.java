package dev.inorder.bench.network;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.Signals;
import dev.inorder.bench.harness.Target;
import dev.inorder.bench.harness.Usage;
import dev.inorder.bench.postgres.Cluster;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * A reader catches up on backlogs that were committed while it was suspended. The first is not
 * counted, because JIT compilation would make the small backlog look expensive.
 */
final class CatchUp {
  private static final int SMALL = 100_000;
  private static final int BATCH = 1_000;
  private static final double LIMIT = 1.2;

  private final Network network;
  private final Member producer;
  private final Member reader;

  private record Cost(double micros, double cpuMicros) {}

  private CatchUp(Network network) {
    this.network = network;
    this.producer = network.add("orders").start(List.of(), "").ready();
    this.reader = network.add("reader").start(List.of(producer), "").ready();
  }

  static List<Target> measure(Network network) {
    return new CatchUp(network).compare();
  }

  private List<Target> compare() {
    int batches = network.scaled(SMALL / BATCH, 2);
    reader.awaitApplied(producer);
    catchUp("warm-up", 2 * batches);
    var small = catchUp("small", batches);
    var large = catchUp("large", 10 * batches);
    reader.verify(producer);
    new Figures()
        .put("reader_peak_resident_mb", Usage.of(reader.pid()).peakMb())
        .print(network.out());
    var sizes = String.format(Locale.ROOT, "%,d over %,d", 10 * batches * BATCH, batches * BATCH);
    return List.of(
        Target.atMost("catch-up: time per event, " + sizes, large.micros / small.micros, LIMIT),
        Target.atMost(
            "catch-up: CPU time per event, " + sizes, large.cpuMicros / small.cpuMicros, LIMIT));
  }

  /** The time runs from the first effect's commit to the last one's. */
  private Cost catchUp(String name, int batches) {
    long before = producer.events();
    Signals.suspend(List.of(reader.pid()));
    commit(batches);
    // Otherwise autovacuum would do this during the measurement.
    producer.session().execute("VACUUM ANALYZE");
    double cpu = cpuSeconds();
    Signals.resume(List.of(reader.pid()));
    reader.awaitApplied(producer);
    double events = (double) batches * BATCH;
    double cpuMicros = (cpuSeconds() - cpu) * 1e6 / events;
    long micros =
        reader
            .session()
            .number(
                "SELECT max(%1$s) - min(%1$s) FROM inbox_orders.effect WHERE position > %2$d"
                    .formatted(Cluster.COMMITTED_MICROS, before));
    network
        .out()
        .printf(
            Locale.ROOT,
            "  %s: %,.0f events, %.1f us each, %.1f us of CPU time%n",
            name,
            events,
            micros / events,
            cpuMicros);
    return new Cost(micros / events, cpuMicros);
  }

  private void commit(int batches) {
    try (var connection = new Connection(producer.producerUrl())) {
      for (int i = 0; i < batches; i++) {
        var batch = new StringJoiner(",", "{\"advances\":[", "]}");
        for (int j = 0; j < BATCH; j++) {
          batch.add(
              "{\"event_id\":\"event-%09d\",\"flow_id\":\"flow-%09d\",\"kind\":\"orders.changed\",\"payload\":{\"total\":12.5}}"
                  .formatted(producer.events(), producer.nextFlow()));
        }
        Clients.commitBatch(connection, batch.toString(), BATCH);
      }
    }
  }

  private double cpuSeconds() {
    return network.cluster().cpuSeconds()
        + Usage.of(producer.pid()).cpuSeconds()
        + Usage.of(reader.pid()).cpuSeconds();
  }
}
