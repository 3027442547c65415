package dev.inorder.bench.network;

import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Signals;
import dev.inorder.bench.harness.Target;
import dev.inorder.bench.postgres.Cluster;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;

/**
 * One healthy reader reads three producers in turns. The first has no other reader, the second's
 * other reader was killed, and the third's is suspended in the middle of a fetch.
 */
final class FaultyReader {
  private static final int RATE = 500;
  private static final int TURN_EVENTS = 1_500;
  private static final int WARM_UP_EVENTS = 10_000;

  private final Network network;
  private final Member alone;
  private final Member besideDead;
  private final Member besideHanging;
  private final Member healthy;
  private final Member hanging;

  private FaultyReader(Network network) {
    this.network = network;
    this.alone = network.add("alone").start(List.of(), "");
    this.besideDead = network.add("beside_dead").start(List.of(), "");
    this.besideHanging = network.add("beside_hanging").start(List.of(), "");
    producers().forEach(Member::ready);
    this.healthy = network.add("healthy").start(producers(), "").ready();
    this.hanging = network.add("hanging").start(List.of(besideHanging), "").ready();
  }

  static List<Target> measure(Network network) {
    return new FaultyReader(network).compare();
  }

  private List<Member> producers() {
    return List.of(alone, besideDead, besideHanging);
  }

  private List<Target> compare() {
    var dead = network.add("dead").start(List.of(besideDead), "").ready();
    for (var producer : producers()) {
      producer.append(2 * RATE, network.scaled(WARM_UP_EVENTS, RATE));
      healthy.awaitApplied(producer);
    }
    dead.awaitApplied(besideDead);
    dead.kill();
    var rounds =
        new Rounds<>(producers(), network.scaled(9, 3), "p99 in us", this::turn, network.out());
    producers().forEach(healthy::verify);
    network
        .out()
        .printf(
            "  %s%n  %s%n", rounds.ratio(besideDead, alone), rounds.ratio(besideHanging, alone));
    return List.of(
        Target.atMost(
            "p99: beside a dead reader, over alone", rounds.medianRatio(besideDead, alone), 1.2),
        Target.atMost(
            "p99: beside a hanging reader, over alone",
            rounds.medianRatio(besideHanging, alone),
            1.2));
  }

  /** The hanging reader first catches up, so that it has a long poll open when it stops. */
  private double turn(Member producer) {
    hanging.awaitApplied(besideHanging);
    Signals.suspend(List.of(hanging.pid()));
    try {
      return p99(producer);
    } finally {
      Signals.resume(List.of(hanging.pid()));
    }
  }

  /** The first second is left out, because an idle producer polls slowly. */
  private double p99(Member producer) {
    int events = network.scaled(TURN_EVENTS, RATE);
    producer.append(RATE, RATE + events);
    healthy.awaitApplied(producer);
    var applied = commits(healthy, "inbox_%s.effect".formatted(producer), RATE + events);
    var micros = new Histogram(3);
    commits(producer, "outbox.outbox_log", events)
        .forEach(
            (event, at) -> micros.recordValue(Objects.requireNonNull(applied.get(event)) - at));
    return (double) micros.getValueAtPercentile(99);
  }

  private static Map<String, Long> commits(Member member, String table, int latest) {
    return member
        .session()
        .numbers(
            "SELECT flow_id || ' ' || seq, %s FROM %s ORDER BY position DESC LIMIT %d"
                .formatted(Cluster.COMMITTED_MICROS, table, latest));
  }
}
