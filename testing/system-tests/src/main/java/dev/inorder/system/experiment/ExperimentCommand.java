package dev.inorder.system.experiment;

import dev.inorder.kit.operations.StandardOutput;
import dev.inorder.launcher.client.Service;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ./inorder experiment}. */
@Command(
    name = "inorder experiment",
    description = {
      "Run crash, ordering and race scenarios against the real services in temporary folders,",
      "and print the results.",
      "Exit code 0 if every scenario ran and, with --check, the results match the golden file."
    },
    mixinStandardHelpOptions = true)
public final class ExperimentCommand implements Callable<Integer> {
  private static final int FAILED = 1;

  @Option(
      names = "--check",
      description = "Compare the results with the golden file, results.json.")
  private boolean isChecked;

  @Option(names = "--output", paramLabel = "FILE", description = "Write the results as JSON.")
  private Optional<Path> output = Optional.empty();

  @Parameters(
      paramLabel = "SCENARIO",
      arity = "0..*",
      description = "Scenarios to run. Default: all.")
  private List<String> chosen = new ArrayList<>();

  /** The system property {@code inorder.home} names the folder of the build. */
  public static void main(String[] arguments) {
    var command = new CommandLine(new ExperimentCommand());
    command.setExecutionExceptionHandler((failure, line, parsed) -> {
      command.getErr().println("inorder: " + failure.getMessage());
      return FAILED;
    });
    StandardOutput.exit("inorder", command.execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    var unknown = chosen.stream().filter(name -> !Experiment.names().contains(name)).toList();
    if (!unknown.isEmpty()) {
      System.err.printf(
          "inorder: unknown scenario %s; the scenarios are %s%n", unknown, Experiment.names());
      return CommandLine.ExitCode.USAGE;
    }
    var experiment = new Experiment(Service.home(), System.out);
    try (experiment) {
      Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(experiment::close));
      experiment.run(chosen.isEmpty() ? Experiment.names() : chosen);
    }
    if (output.isPresent()) {
      experiment.write(output.get());
    }
    return isChecked ? check(experiment.differences(Experiment.frozen())) : 0;
  }

  private static int check(List<String> differences) {
    if (differences.isEmpty()) {
      System.out.println("The results match the golden file.");
      return 0;
    }
    differences.forEach(difference -> System.out.println("DIFFERS " + difference));
    return FAILED;
  }
}
