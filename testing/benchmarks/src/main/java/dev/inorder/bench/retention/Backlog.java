package dev.inorder.bench.retention;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.FixedRate;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Target;
import dev.inorder.launcher.client.Service;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/**
 * Switches retention on over a backlog of old events. A twin with the same rows and no retention
 * takes turns with it under the same load, while the other one is suspended. New events are too
 * young to be deleted.
 */
final class Backlog {
  private static final int FLOWS = 1_250_000;
  private static final String RETENTION = "1d";
  private static final int RATE = 500;
  private static final int CALLERS = 64;
  private static final int MAX_ROUNDS = 9;
  private static final int WARM_UP_TURNS = 6;
  private static final long POLL_NANOS = 20_000_000;

  /** No round starts once this share is deleted, so that something is left for the kill. */
  private static final double SHARE_FOR_ROUNDS = 0.7;

  private final Setup setup;
  private final Contender deleting;
  private final Contender keeping;
  private final int flows;
  private final long events;

  /** A pipe and its load. */
  private record Contender(Pipe pipe, FlowIds ids) {}

  private record Turn(double p99Millis, double perSecond) {}

  private record Round(Turn with, Turn without) {}

  private Backlog(Setup setup, Pipe deleting, Pipe keeping) {
    this.setup = setup;
    this.deleting = new Contender(deleting, FlowIds.ordered("m"));
    this.keeping = new Contender(keeping, FlowIds.ordered("m"));
    this.flows = setup.scaled(FLOWS, 1_000);
    this.events = (long) flows * Orders.STEPS.size();
  }

  static List<Target> measure(Setup setup) {
    try (var deleting = new Pipe(setup, Pipe.Transport.RELAY);
        var keeping = new Pipe(setup, Pipe.Transport.RELAY)) {
      return new Backlog(setup, deleting, keeping).run();
    }
  }

  private List<Target> run() {
    prepare(keeping, "off");
    prepare(deleting, RETENTION);
    var rounds = rounds();
    deleting.pipe.resume();
    long leftAtKill = kill();
    drain();
    deleting.pipe.stand.finish();
    setup.print("check passes");
    var name = "backlog on %s: ".formatted(setup.engineName());
    return List.of(
        Target.atMost(
            name + "p99 of appends, deleting over not", ratio(rounds, Turn::p99Millis), 1.5),
        Target.atLeast(
            name + "throughput, deleting over not", ratio(rounds, Turn::perSecond), 0.85),
        Target.atLeast(name + "rounds with deletion throughout", rounds.size(), 3),
        Target.atLeast(name + "events left to delete at the kill", (double) leftAtKill, 1));
  }

  private void prepare(Contender contender, String retention) {
    long begin = System.nanoTime();
    OldEvents.seed(setup, contender.pipe, flows);
    setup.print(
        "seeded %,d events in %.0f s; retention %s", events, secondsSince(begin), retention);
    contender.pipe.start(retention);
    for (int i = 0; i < setup.scaled(WARM_UP_TURNS, 1); i++) {
      load(contender);
    }
    contender.pipe.suspend();
  }

  /** Returns those in which both services had events to delete until the end. */
  private List<Round> rounds() {
    List<Round> rounds = new ArrayList<>();
    setup.print("p99 at %d appends/s, and events/s applied with %d callers:", RATE, CALLERS);
    for (int i = 0; i < setup.scaled(MAX_ROUNDS, 3); i++) {
      var before = i % 2 == 0 ? Optional.of(turnWithout()) : Optional.<Turn>empty();
      deleting.pipe.resume();
      var with = load(deleting);
      var deleted = Pipe.SIDES.stream().map(deleting.pipe::deleted).toList();
      deleting.pipe.suspend();
      var without = before.orElseGet(this::turnWithout);
      setup.print(
          "  deleting %7.2f ms %,7.0f/s, not deleting %7.2f ms %,7.0f/s; deleted so far: %s",
          with.p99Millis, with.perSecond, without.p99Millis, without.perSecond, deleted);
      if (Collections.max(deleted) < events) {
        rounds.add(new Round(with, without));
      }
      if (Collections.max(deleted) > SHARE_FOR_ROUNDS * events) {
        break;
      }
    }
    return rounds;
  }

  private Turn turnWithout() {
    keeping.pipe.resume();
    var turn = load(keeping);
    keeping.pipe.suspend();
    return turn;
  }

  private Turn load(Contender contender) {
    // Not measured: timeouts that expired during the suspension cause reconnects and backoff.
    saturate(contender, 0.2);
    var nanos = new Histogram(3);
    try (var load = new FixedRate(contender.pipe.stand.url(Service.PRODUCER), contender.ids)) {
      // The first second lets batch sizes adapt.
      var calls = load.run(RATE, Clients.STEPS_OF_A_FLOW * setup.scaled(2, 1));
      calls.stream().skip(RATE).forEach(call -> nanos.recordValue(call.done() - call.due()));
    }
    return new Turn(nanos.getValueAtPercentile(99) / 1e6, saturate(contender, setup.scaled(4, 1)));
  }

  /** Returns events/s from the first call until the last event is applied. */
  private static double saturate(Contender contender, double seconds) {
    var stand = contender.pipe.stand;
    try (var producer = contender.pipe.session(Service.PRODUCER);
        var consumer = contender.pipe.session(Service.CONSUMER)) {
      long begin = System.nanoTime();
      var calls =
          new Clients(stand.url(Service.PRODUCER), CALLERS, contender.ids).advanceFor(seconds);
      // No append is rolled back, so the positions have no holes.
      stand.await(
          () -> consumer.number("SELECT max(position) FROM effect"),
          producer.number("SELECT max(position) FROM outbox"),
          POLL_NANOS);
      return calls.getTotalCount() / secondsSince(begin);
    }
  }

  /** Kills both services once one has deleted half, and returns the least that one had left. */
  private long kill() {
    var pipe = deleting.pipe;
    LongSupplier furthest =
        () -> Math.max(pipe.deleted(Service.PRODUCER), pipe.deleted(Service.CONSUMER));
    pipe.stand.await(furthest, events / 2, 10 * POLL_NANOS);
    long left = events - furthest.getAsLong();
    printMemory("before the kill");
    Pipe.SIDES.forEach(side -> pipe.stand.process(side).kill());
    Pipe.SIDES.forEach(side -> pipe.start(side, RETENTION));
    return left;
  }

  /** Both services delete at once, without other load. */
  private void drain() {
    var pipe = deleting.pipe;
    Pipe.SIDES.parallelStream()
        .forEach(side -> {
          long left = events - pipe.deleted(side);
          long begin = System.nanoTime();
          pipe.awaitDeleted(side, events);
          setup.print(
              "%s deleted the last %,d events at %,.0f/s",
              side.word(), left, left / secondsSince(begin));
          if (pipe.deleted(side) != events) {
            throw new IllegalStateException(
                "the %s counts %d deleted events, but only %d were old"
                    .formatted(side.word(), pipe.deleted(side), events));
          }
        });
    printMemory("after it");
  }

  private void printMemory(String when) {
    var stand = deleting.pipe.stand;
    setup.print(
        "peak resident MB %s: producer %.0f, consumer %.0f",
        when, stand.usage(Service.PRODUCER).peakMb(), stand.usage(Service.CONSUMER).peakMb());
  }

  /** The median of the rounds' ratios, or NaN without a round. */
  private static double ratio(List<Round> rounds, ToDoubleFunction<Turn> figure) {
    var ratios =
        rounds.stream()
            .mapToDouble(
                round -> figure.applyAsDouble(round.with) / figure.applyAsDouble(round.without))
            .toArray();
    return ratios.length == 0 ? Double.NaN : Rounds.median(ratios);
  }

  private static double secondsSince(long nanoTime) {
    return (System.nanoTime() - nanoTime) / 1e9;
  }
}
