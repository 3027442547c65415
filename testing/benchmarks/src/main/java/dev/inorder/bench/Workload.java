package dev.inorder.bench;

import static java.util.stream.Collectors.joining;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Copies;
import dev.inorder.bench.harness.Figures;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Signals;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;

/**
 * Something to do with three programs that were just started.
 *
 * @param isQuick whether it belongs to the short run
 * @param work does it at a scale: 1 for the full run, less for a shorter one
 */
record Workload(String name, boolean isQuick, BiFunction<Stand, Double, Figures> work) {
  static final String SINGLES = "single advances, %d connections";
  static final String BATCHES = "batches of 999 advances";

  private static final long WARM_UP = 250_000;
  private static final int EVENTS_IN_A_DELIVERY = 900;

  static final List<Workload> ALL =
      List.of(
          singles(1, 30_000),
          singles(4, 90_000),
          singles(16, 180_000),
          singles(64, 300_000),
          singles(128, 300_000),
          new Workload("single advances, 64 connections, random ids", false, Workload::randomIds),
          new Workload(BATCHES, true, Workload::batches),
          paced(200),
          paced(1_000),
          paced(3_000),
          new Workload(
              "paced, 1000 a second, beside 10000 flows at gaps", false, Workload::besideGaps),
          new Workload(
              "paced, 1000 a second, beside 1000000 old events", false, Workload::besideArchiving),
          drain(10_000),
          drain(100_000),
          drain(1_000_000),
          new Workload("flood from 3000 connections", false, Workload::flood),
          new Workload("delivery in order", false, (stand, scale) -> deliver(stand, scale, false)),
          new Workload("delivery shuffled", false, (stand, scale) -> deliver(stand, scale, true)),
          new Workload(
              "single advances, 64 connections, 10000000 events stored",
              false,
              Workload::manyStored));

  private static Workload singles(int connections, long steps) {
    return new Workload(
        SINGLES.formatted(connections),
        connections == 64,
        (stand, scale) -> singles(stand, connections, steps, scale));
  }

  private static Figures singles(Stand stand, int connections, long steps, double scale) {
    warmUp(stand, scale);
    return singles(stand, connections, flows(steps, scale), FlowIds.ordered("m"));
  }

  private static Figures singles(Stand stand, int connections, long flows, FlowIds ids) {
    var clients = new Clients(stand.url(Service.PRODUCER), connections, ids);
    return Observation.of(stand, steps(flows), () -> clients.advance(flows));
  }

  private static Figures randomIds(Stand stand, double scale) {
    warmUp(stand, scale);
    return singles(stand, 64, flows(300_000, scale), FlowIds.random());
  }

  private static Figures batches(Stand stand, double scale) {
    var clients = stand.clients(4, "m");
    long flows = wholeBatches(flows(300_000, scale));
    clients.advanceInBatches(flows);
    stand.awaitApplied(steps(flows));
    return Observation.of(stand, steps(flows), () -> clients.advanceInBatches(flows));
  }

  private static Workload paced(int perSecond) {
    return new Workload(
        "paced, %d a second".formatted(perSecond),
        perSecond == 1_000,
        (stand, scale) -> paced(stand, perSecond, scale));
  }

  private static Figures paced(Stand stand, int perSecond, double scale) {
    int seconds = (int) Math.max(3, 30 * scale);
    warmUp(stand, scale);
    try (var paced = new Paced(stand, FlowIds.ordered("p"))) {
      paced.run(perSecond, seconds);
      var latencies = new Figures();
      var usage =
          Observation.of(
              stand,
              (long) perSecond * seconds,
              () -> latencies.putAll(paced.run(perSecond, seconds)));
      return usage.putAll(latencies);
    }
  }

  /** The first steps of many flows come to the consumer only after all that is measured. */
  private static Figures besideGaps(Stand stand, double scale) {
    var flows = FlowIds.ordered("g");
    List<Step> later = new ArrayList<>();
    for (int i = 0; i < wholeBatches(10_000); i++) {
      later.add(Step.of(flows.next(), Clients.AMOUNT).get(1));
    }
    deliver(stand, later);
    var figures = paced(stand, 1_000, scale);
    stand.clients(1, "g").advanceInBatches(later.size());
    return figures;
  }

  /** The programs archive a month of events meanwhile. */
  private static Figures besideArchiving(Stand stand, double scale) {
    store(stand, wholeBatches(flows(100_000, scale)));
    stand.multiply(10, Map.of("PRODUCER_KEEP_DAYS", "7", "CONSUMER_KEEP_DAYS", "7"));
    return paced(stand, 1_000, scale);
  }

  private static Workload drain(long steps) {
    return new Workload(
        "drain of %d".formatted(steps),
        steps == 10_000,
        (stand, scale) -> {
          warmUp(stand, scale);
          drain(stand, flows(100_000, scale), "v"); // warms up delivery in full batches
          return drain(stand, flows(steps, Math.max(scale, 10_000.0 / steps)), "d");
        });
  }

  /** The relay is suspended while the events are committed: a restart would undo the warm-up. */
  private static Figures drain(Stand stand, long flows, String prefix) {
    var relay = List.of(stand.process(Service.RELAY).pid());
    Signals.suspend(relay);
    try {
      stand.clients(64, prefix).advance(flows);
      return Observation.of(stand, steps(flows), () -> Signals.resume(relay));
    } finally {
      Signals.resume(relay);
    }
  }

  /** More requests at a time than may wait. */
  private static Figures flood(Stand stand, double scale) {
    long flows = flows(600_000, scale);
    var clients = stand.clients(3_000, "f");
    var figures = new Figures();
    Runnable flood =
        () -> {
          long begin = System.nanoTime();
          long refused = clients.flood(flows);
          figures.put("committed_per_s", steps(flows) * 1e9 / (System.nanoTime() - begin));
          figures.put("requests_per_event", 1 + refused / (double) steps(flows));
        };
    return Observation.of(stand, steps(flows), flood).putAll(figures);
  }

  /** What relays deliver, without the relay: the producer commits it only afterwards. */
  private static Figures deliver(Stand stand, double scale, boolean isShuffled) {
    long flows = wholeBatches(flows(200_000, scale));
    var ids = FlowIds.ordered("o");
    List<Step> steps = new ArrayList<>();
    for (long i = 0; i < flows; i++) {
      steps.addAll(Step.of(ids.next(), Clients.AMOUNT));
    }
    if (isShuffled) {
      Collections.shuffle(steps, new Random(1));
    }
    var figures = Observation.of(stand, steps.size(), () -> deliver(stand, steps));
    stand.clients(4, "o").advanceInBatches(flows);
    return figures;
  }

  private static void deliver(Stand stand, List<Step> steps) {
    try (var consumer = new Connection(stand.url(Service.CONSUMER))) {
      for (int from = 0; from < steps.size(); from += EVENTS_IN_A_DELIVERY) {
        int to = Math.min(from + EVENTS_IN_A_DELIVERY, steps.size());
        var events = steps.subList(from, to).stream().map(Step::event).collect(joining(","));
        consumer.post("/inbox/batch", "{\"events\":[" + events + "]}").require(200);
      }
    }
  }

  private static Figures manyStored(Stand stand, double scale) {
    long stored = wholeBatches(flows(300_000, scale));
    store(stand, stored);
    stand.multiply((int) (10_000_000 * scale / steps(stored)), Map.of());
    return singles(stand, 64, 300_000, scale);
  }

  /** Takes the flows to their end that are then copied. */
  private static void store(Stand stand, long flows) {
    new Clients(stand.url(Service.PRODUCER), 4, Copies.flows()).advanceInBatches(flows);
    stand.awaitApplied(steps(flows));
  }

  /** The compilers of a JVM need a while to see what is worth their work. */
  private static void warmUp(Stand stand, double scale) {
    long flows = flows(WARM_UP, scale);
    long applied = stand.applied();
    stand.clients(64, "w").advance(flows);
    stand.awaitApplied(applied + steps(flows));
  }

  private static long flows(long steps, double scale) {
    return Math.max(1_000, (long) (steps * scale) / Clients.STEPS_OF_A_FLOW);
  }

  private static long steps(long flows) {
    return flows * Clients.STEPS_OF_A_FLOW;
  }

  private static long wholeBatches(long flows) {
    return flows / Clients.FLOWS_IN_A_BATCH * Clients.FLOWS_IN_A_BATCH;
  }
}
