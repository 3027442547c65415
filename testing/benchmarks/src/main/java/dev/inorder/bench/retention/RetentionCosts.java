package dev.inorder.bench.retention;

import static java.util.stream.Collectors.joining;

import dev.inorder.bench.harness.Target;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Runs the measurements of retention on both engines, and sums them up beside their targets. */
public final class RetentionCosts {
  private RetentionCosts() {}

  private record Row(String what, Function<Setup, List<Target>> measure, Setup setup) {
    String name() {
      return what + " on " + setup.engineName();
    }
  }

  public static void run(
      Path checkout, double scale, Predicate<String> isSelected, PrintStream out) {
    var rows =
        Stream.of(Engine.values())
            .filter(engine -> engine == Engine.SQLITE || PostgresServer.isLocal())
            .map(engine -> new Setup(checkout, engine, scale, out))
            .flatMap(setup ->
                Stream.of(
                    new Row("soak", Soak::measure, setup),
                    new Row("backlog", Backlog::measure, setup),
                    new Row("bytes", Remains::measure, setup)))
            .toList();
    var selected = rows.stream().filter(row -> isSelected.test(row.name())).toList();
    if (selected.isEmpty()) {
      throw new IllegalStateException(
          "--only matches none of: " + rows.stream().map(Row::name).collect(joining("; ")));
    }
    List<List<Target>> targets = new ArrayList<>();
    for (var row : selected) {
      out.println(row.name());
      targets.add(row.measure.apply(row.setup));
      targets.getLast().forEach(out::println);
      out.println();
    }
    Target.sumUp(targets, scale, out);
  }
}
