package dev.inorder.bench;

import dev.inorder.bench.network.NetworkCosts;
import dev.inorder.bench.postgres.PeerBuild;
import dev.inorder.bench.postgres.PeerComparison;
import dev.inorder.bench.postgres.PostgresCosts;
import dev.inorder.bench.postgres.SnapshotSoak;
import dev.inorder.bench.retention.RetentionCosts;
import dev.inorder.bench.subscription.PublishingCosts;
import dev.inorder.bench.subscription.SubscriptionCosts;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code ./inorder bench} and {@code ./inorder load}. */
@Command(name = "inorder", mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND")
public final class BenchCommand {
  /** A twentieth of the full run: as much as is done in a minute or so. */
  private static final double QUICK = 0.05;

  private static final int MOST_CLIENTS = 1_000;
  private static final int MOST_SECONDS = 3_600;

  private final Path home = Service.home();

  /** The system property {@code inorder.home} names the folder of the build. */
  public static void main(String[] arguments) {

    InorderCommand.run(new BenchCommand(), arguments);
  }

  @Command(
      name = "bench",
      mixinStandardHelpOptions = true,
      header = "Benchmark the services against this machine's limits.",
      description = {
        "Benchmark the services on temporary data, and this machine's disk, SQLite and HTTP alone.",
        "Both databases are checked after each workload: a lost, duplicated or reordered event",
        "fails the run. Use an otherwise idle machine. Linux only."
      })
  int bench(
      @Parameters(
              arity = "0..1",
              paramLabel = "SUITE",
              description = {
                "postgres: WAL, CPU, memory and replicas on PostgreSQL.",
                "subscriptions: throughput, concurrency, failing flows and backlog, on both engines.",
                "kafka: publishing against a take worker on PostgreSQL: single events, many flows and one flow.",
                "network: nodes on PostgreSQL against their targets: saga, append, p99, catch-up, idle and failures.",
                "retention: deletion against its targets, on both engines: soak, backlog and bytes.",
                "timeouts: many that are due at once, and single ones: sqlite and postgres.",
                "peers: against other outbox libraries, which make peers compiles: calls, append, throughput, latency, idle, flush, costs, backlog and fan-out.",
                "soak: 30 minutes each of the embedded node and Namastack, with a snapshot held for ten. make soak compiles them."
              })
          Optional<String> suite,
      @Option(names = "--quick", description = "Run a few short workloads (about a minute).")
          boolean isQuick,
      @Option(
              names = "--only",
              paramLabel = "PATTERN",
              description = "Run only workloads whose name contains a match of this regex.")
          Optional<Pattern> only,
      @Option(
              names = "--contenders",
              paramLabel = "PATTERN",
              description =
                  "With peers or soak, run only those that contain a match of this regex: embedded, default-embedded, node, default-node, relay, namastack-tuned, namastack-recommended, eager-namastack, gruelbox and debezium.")
          Optional<Pattern> contenders,
      @Option(
              names = "--rounds",
              paramLabel = "NUMBER",
              description =
                  "With peers, the number of throughput turns at 64 callers, from 1 to 1000.")
          Optional<Integer> rounds,
      @Option(names = "--json", paramLabel = "FILE", description = "Save all results as JSON.")
          Optional<Path> json,
      @Option(
              names = "--show",
              paramLabel = "FILE",
              description = "Print the tables of a saved JSON file without measuring.")
          Optional<Path> kept,
      @Option(
              names = "--against",
              paramLabel = "FOLDER",
              description =
                  "Only compare throughput with another built checkout, in turns. With a SUITE, measure that checkout instead of this one. With peers, compare calls, append, the nodes and the relay with it.")
          Optional<Path> baseline,
      @Option(
              names = "--scale",
              paramLabel = "FACTOR",
              description = "Multiply the size of the workloads: 0.001 to 10.")
          Optional<Double> factor,
      @Option(names = "--profile", description = "List the methods that use the most CPU time.")
          boolean isProfiled)
      throws IOException {
    if (kept.isPresent()) {
      System.out.print(Tables.of(Result.read(kept.get())));
      return 0;
    }
    double scale = factor.orElse(isQuick ? QUICK : 1);
    if (!(scale >= 0.001 && scale <= 10)) {
      throw wrongUse("--scale must be 0.001 to 10, but is " + scale);
    }
    Predicate<String> isSelected = only.map(Pattern::asPredicate).orElse(ignored -> true);
    Predicate<String> isContender = contenders.map(Pattern::asPredicate).orElse(ignored -> true);
    if (contenders.isPresent() && !suite.orElse("").matches("peers|soak")) {
      throw wrongUse("--contenders applies only to peers and soak");
    }
    if (rounds.isPresent() && !suite.equals(Optional.of("peers"))) {
      throw wrongUse("--rounds applies only to peers");
    }
    if (rounds.filter(count -> count < 1 || count > 1000).isPresent()) {
      throw wrongUse("--rounds must be from 1 to 1000, but is " + rounds.orElseThrow());
    }
    if (suite.isPresent()) {
      if (json.isPresent() || isProfiled) {
        throw wrongUse("--json and --profile do not apply to " + suite.get());
      }
      var checkout = baseline.orElse(home).toAbsolutePath();
      switch (suite.get()) {
        case "postgres" -> new PostgresCosts(checkout, scale, System.out).run(isSelected);
        case "subscriptions" -> SubscriptionCosts.run(checkout, scale, isSelected, System.out);
        case "kafka" -> PublishingCosts.run(checkout, scale, isSelected, System.out);
        case "network" -> NetworkCosts.run(checkout, scale, isSelected, System.out);
        case "retention" -> RetentionCosts.run(checkout, scale, isSelected, System.out);
        case "timeouts" -> new TimeoutCosts(checkout, scale, System.out).run(isSelected);
        case "peers" ->
            new PeerComparison(PeerBuild.of(home, baseline), scale, rounds, System.out)
                .run(isSelected, isContender);
        case "soak" ->
            new SnapshotSoak(PeerBuild.of(checkout, Optional.empty()).getFirst(), scale, System.out)
                .run(isContender);
        default ->
            throw wrongUse(
                "SUITE must be postgres, subscriptions, kafka, network, retention, timeouts, peers or soak, but is "
                    + suite.get());
      }
      return 0;
    }
    if (baseline.isPresent()) {
      Comparison.run(home, baseline.get().toAbsolutePath(), scale, System.out);
      return 0;
    }
    var chosen =
        Stream.concat(Workload.ALL.stream(), TypedWorkloads.ALL.stream())
            .filter(workload -> workload.isQuick() || !isQuick)
            .filter(workload -> isSelected.test(workload.name()))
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
      header = "Load-test a running producer for capacity planning.",
      description = {
        "Advance new flows on a running producer as fast as possible, and print throughput and"
            + " latency. The events stay in the databases."
      })
  int load(
      @Option(
              names = "--producer",
              paramLabel = "URL",
              defaultValue = "http://127.0.0.1:8081",
              description = "The producer's URL (default: ${DEFAULT-VALUE}).")
          URI producer,
      @Option(
              names = "--clients",
              paramLabel = "N",
              defaultValue = "16",
              description = "Number of concurrent clients (default: ${DEFAULT-VALUE}).")
          int clients,
      @Option(
              names = "--seconds",
              paramLabel = "N",
              defaultValue = "10",
              description = "Duration in seconds (default: ${DEFAULT-VALUE}).")
          int seconds) {
    require("--clients", clients, MOST_CLIENTS);
    require("--seconds", seconds, MOST_SECONDS);
    Load.run(producer, clients, seconds, System.out);
    return 0;
  }

  private ParameterException wrongUse(String message) {
    return new ParameterException(new CommandLine(this), message);
  }

  private void require(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw wrongUse("%s must be 1 to %d, but is %d".formatted(option, most, value));
    }
  }
}
