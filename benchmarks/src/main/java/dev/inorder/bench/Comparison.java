package dev.inorder.bench;

import dev.inorder.launcher.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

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

  private record Build(String name, Stand stand, Clients clients) {
    static Build builtIn(String name, Stand stand) {
      return new Build(
          name, stand, new Clients(stand.url(Service.PRODUCER), CONNECTIONS, FlowIds.ordered("m")));
    }

    double eventsPerSecond(double events) {
      return TypedWorkloads.advance(stand, clients, events).get("events_per_s");
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static void run(Path home, Path checkout, double scale, PrintStream out) {
    try (var first = Stand.start(checkout, List.of());
        var second = Stand.start(home, List.of());
        var third = Stand.start(home, List.of())) {
      var baseline = Build.builtIn("baseline", first);
      var builtIn = Build.builtIn("built-in", second);
      var typed =
          new Build(
              "typed",
              third,
              TypedWorkloads.clients(third, CONNECTIONS, TypedWorkloads.BUILT_IN_BYTES));
      var all = List.of(baseline, builtIn, typed);
      all.forEach(each -> each.eventsPerSecond(WARM_UP_EVENTS * scale));
      var rounds =
          new Rounds<>(all, ROUNDS, each -> each.eventsPerSecond(TURN_EVENTS * scale), out);
      // The baseline's databases may have a schema that this build's checker does not read.
      List.of(second, third).forEach(Stand::finish);
      out.println(rounds.ratio(builtIn, baseline));
      out.println(rounds.ratio(typed, builtIn));
    }
  }
}
