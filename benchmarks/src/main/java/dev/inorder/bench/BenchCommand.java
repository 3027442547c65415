package dev.inorder.bench;

import dev.inorder.launcher.command.InorderCommand;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code ./inorder bench} and {@code ./inorder load}. */
@Command(name = "inorder", mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND")
public final class BenchCommand {
  /** A twentieth of the full run: as much as is done in a minute or so. */
  private static final double QUICK = 0.05;

  private static final int MOST_CLIENTS = 1_000;
  private static final int MOST_SECONDS = 3_600;

  private final Path home;

  BenchCommand(Path home) {
    this.home = home;
  }

  /** The system property {@code inorder.home} names the folder of the build. */
  public static void main(String[] arguments) {
    var home = Path.of(System.getProperty("inorder.home", ".")).toAbsolutePath();
    InorderCommand.run(new BenchCommand(home), arguments);
  }

  @Command(
      name = "bench",
      mixinStandardHelpOptions = true,
      header = "Measure the programs beside the limits of this machine.",
      description = {
        "Measure the real programs on scratch data, beside what this machine can do without them.",
        "After each workload all ledgers are checked: a run that lost, doubled or reordered",
        "anything fails. For figures that mean something, let nothing else run. Linux only."
      })
  int bench(
      @Option(names = "--quick", description = "A few short workloads, in a minute or so.")
          boolean isQuick,
      @Option(
              names = "--only",
              paramLabel = "PATTERN",
              description = "Only the workloads in whose names this regular expression is found.")
          Optional<Pattern> only,
      @Option(names = "--json", paramLabel = "FILE", description = "Keep the figures in a file.")
          Optional<Path> json,
      @Option(
              names = "--show",
              paramLabel = "FILE",
              description = "Measure nothing; print the tables of a file that was kept.")
          Optional<Path> kept,
      @Option(
              names = "--against",
              paramLabel = "FOLDER",
              description = "Only compare throughput with another built checkout, alternating.")
          Optional<Path> baseline,
      @Option(
              names = "--scale",
              paramLabel = "FACTOR",
              description = "Multiply the size of the workloads: 0.001 to 10.")
          Optional<Double> factor,
      @Option(names = "--profile", description = "Name the methods that take the most time.")
          boolean isProfiled)
      throws IOException {
    if (kept.isPresent()) {
      System.out.print(Tables.of(Result.read(kept.get())));
      return 0;
    }
    double scale = factor.orElse(isQuick ? QUICK : 1);
    if (!(scale >= 0.001 && scale <= 10)) {
      throw new ParameterException(new CommandLine(this), "--scale must be 0.001 to 10");
    }
    if (baseline.isPresent()) {
      Comparison.run(home, baseline.get().toAbsolutePath(), scale, System.out);
      return 0;
    }
    var chosen =
        Stream.concat(Workload.ALL.stream(), TypedWorkloads.ALL.stream())
            .filter(workload -> workload.isQuick() || !isQuick)
            .filter(
                workload -> only.map(wanted -> wanted.matcher(workload.name()).find()).orElse(true))
            .filter(TypedWorkloads::canRun)
            .toList();
    var bench = new Bench(home, scale, isProfiled, System.out);
    var result = bench.run(chosen, json);
    System.out.println();
    System.out.print(Tables.of(result));
    return 0;
  }

  @Command(
      name = "load",
      mixinStandardHelpOptions = true,
      header = "Advance flows of a running producer, to size a machine.",
      description = {
        "Advance new flows of a producer that runs, as fast as so many clients can, and print how"
            + " long that took. What it writes stays in the databases."
      })
  int load(
      @Option(
              names = "--producer",
              paramLabel = "URL",
              defaultValue = "http://127.0.0.1:8081",
              description = "Where it is; ${DEFAULT-VALUE} if not given.")
          URI producer,
      @Option(
              names = "--clients",
              paramLabel = "N",
              defaultValue = "16",
              description = "How many ask at a time; ${DEFAULT-VALUE} if not given.")
          int clients,
      @Option(
              names = "--seconds",
              paramLabel = "N",
              defaultValue = "10",
              description = "For how long; ${DEFAULT-VALUE} if not given.")
          int seconds) {
    require("--clients", clients, MOST_CLIENTS);
    require("--seconds", seconds, MOST_SECONDS);
    Load.run(producer, clients, seconds, System.out);
    return 0;
  }

  private void require(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw new ParameterException(
          new CommandLine(this), "%s must be 1 to %d".formatted(option, most));
    }
  }
}
