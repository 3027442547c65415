package dev.inorder.bench;

import dev.inorder.launcher.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.DoubleStream;

/**
 * Compares the throughput of single advances: another build's built-in flow, this build's, and
 * typed events of the same size. Three warmed-up stacks take short turns, so that a drift in the
 * machine's speed affects all of them alike.
 */
final class Comparison {
  private static final int CONNECTIONS = 64;
  private static final int WARM_UP_EVENTS = 180_000;
  private static final int TURN_EVENTS = 9_000;

  /** Odd for the median, and a multiple of three so that each stack goes first equally often. */
  private static final int ROUNDS = 21;

  private Comparison() {}

  private record Contender(Stand stand, Clients clients) {
    static Contender builtIn(Stand stand) {
      return new Contender(
          stand, new Clients(stand.url(Service.PRODUCER), CONNECTIONS, FlowIds.ordered("m")));
    }

    double eventsPerSecond(double events) {
      return TypedWorkloads.advance(stand, clients, events).get("events_per_s");
    }
  }

  static void run(Path home, Path baseline, double scale, PrintStream out) {
    try (var other = Stand.start(baseline, List.of());
        var builtIn = Stand.start(home, List.of());
        var typed = Stand.start(home, List.of())) {
      var clients = TypedWorkloads.clients(typed, CONNECTIONS, TypedWorkloads.BUILT_IN_BYTES);
      var rounds =
          alternate(
              List.of(
                  Contender.builtIn(other),
                  Contender.builtIn(builtIn),
                  new Contender(typed, clients)),
              scale,
              out);
      // The baseline's databases may have a schema that this build's checker does not read.
      List.of(builtIn, typed).forEach(Stand::finish);
      out.println(
          "built-in / baseline: "
              + summary(rounds.stream().mapToDouble(round -> round[1] / round[0])));
      out.println(
          "typed / built-in:    "
              + summary(rounds.stream().mapToDouble(round -> round[2] / round[1])));
    }
  }

  private static List<double[]> alternate(
      List<Contender> contenders, double scale, PrintStream out) {
    contenders.forEach(each -> each.eventsPerSecond(WARM_UP_EVENTS * scale));
    out.println("  baseline  built-in     typed  (events/s)");
    List<double[]> rounds = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      var rates = new double[contenders.size()];
      for (int turn = 0; turn < rates.length; turn++) {
        int next = (round + turn) % rates.length;
        rates[next] = contenders.get(next).eventsPerSecond(TURN_EVENTS * scale);
      }
      out.printf(Locale.ROOT, "%,10.0f%,10.0f%,10.0f%n", rates[0], rates[1], rates[2]);
      rounds.add(rates);
    }
    return rounds;
  }

  private static String summary(DoubleStream ratios) {
    var sorted = ratios.sorted().toArray();
    return String.format(
        Locale.ROOT,
        "median %.3f, range %.3f to %.3f",
        sorted[ROUNDS / 2],
        sorted[0],
        sorted[ROUNDS - 1]);
  }
}
