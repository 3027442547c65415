package dev.inorder.bench.network;

import static java.util.stream.Collectors.joining;

import dev.inorder.bench.harness.Target;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Runs the measurements of nodes, each on a new server, and sums them up beside their targets. */
public final class NetworkCosts {
  private static final List<Row> ROWS =
      List.of(
          new Row("saga", Saga::footprint),
          new Row("append", FanOut::measure),
          new Row("p99", FaultyReader::measure),
          new Row("catch-up", CatchUp::measure),
          new Row("idle", Saga::idle),
          new Row("failures", ManyFailures::measure));

  private NetworkCosts() {}

  private record Row(String name, Function<Network, List<Target>> measure) {}

  public static void run(Path checkout, double scale, Predicate<String> isSelected, PrintStream out)
      throws IOException {
    var rows = ROWS.stream().filter(row -> isSelected.test(row.name)).toList();
    if (rows.isEmpty()) {
      throw new IllegalStateException(
          "--only matches none of: " + ROWS.stream().map(Row::name).collect(joining("; ")));
    }
    List<List<Target>> targets = new ArrayList<>();
    for (var row : rows) {
      try (var network = new Network(checkout, scale, out)) {
        out.printf("%s (%s)%n", row.name, network.cluster().describe());
        var measured = row.measure.apply(network);
        measured.forEach(out::println);
        out.println();
        targets.add(measured);
      }
    }
    Target.sumUp(targets, scale, out);
  }
}
