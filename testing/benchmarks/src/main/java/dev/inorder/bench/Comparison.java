package dev.inorder.bench;

import dev.inorder.bench.harness.Clients;
import dev.inorder.bench.harness.FlowIds;
import dev.inorder.bench.harness.Rounds;
import dev.inorder.bench.harness.Stand;
import dev.inorder.launcher.client.Service;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/** Compares the throughput of single advances on SQLite with another build's, in short turns. */
final class Comparison {
  private static final int CONNECTIONS = 64;
  private static final int WARM_UP_EVENTS = 180_000;
  private static final int TURN_EVENTS = 9_000;
  private static final int ROUNDS = 21;

  private Comparison() {}

  private record Build(String name, Stand stand, FlowIds ids) {
    double eventsPerSecond(double events) {
      var clients = new Clients(stand.url(Service.PRODUCER), CONNECTIONS, ids);
      return TypedWorkloads.advance(stand, clients, events).get("events_per_s");
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static void run(Path home, Path checkout, double scale, PrintStream out) {
    try (var theirs = Stand.start(checkout, List.of());
        var ours = Stand.start(home, List.of())) {
      var baseline = new Build("baseline", theirs, FlowIds.ordered("m"));
      var current = new Build("this build", ours, FlowIds.ordered("m"));
      var both = List.of(baseline, current);
      both.forEach(each -> each.eventsPerSecond(WARM_UP_EVENTS * scale));
      var rounds =
          new Rounds<>(both, ROUNDS, each -> each.eventsPerSecond(TURN_EVENTS * scale), out);
      // The baseline's databases may have a schema that this build's checker does not read.
      ours.finish();
      out.println(rounds.ratio(current, baseline));
    }
  }
}
