package dev.inorder.launcher.command;

import dev.inorder.launcher.Service;
import dev.inorder.launcher.Up;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ./inorder up}. */
@Command(
    name = "up",
    header = "Run the programs until Ctrl-C.",
    description = {
      "Run producer, consumer and relay on loopback until Ctrl-C, with their data under ./data; or"
          + " only those that are named, so that each has a terminal of its own.",
      "Both services register the flow types in ./flows, or else in the checkout's flows folder.",
      "If one of them ends by itself, the others are stopped.",
      "Ports are 8081, 8082 and 8083; every setting of docs/configuration.md may be given as an"
          + " environment variable."
    },
    footer = {"", "Example: CONSUMER_APPLY=manual ./inorder up"})
final class UpCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "PROGRAM",
      completionCandidates = Candidates.Programs.class,
      split = ",",
      defaultValue = "producer,consumer,relay",
      description = "producer, consumer or relay; all three unless named.")
  private SortedSet<Service> services = new TreeSet<>();

  @Override
  public Integer call() {
    var folder = Path.of("").toAbsolutePath();
    return new Up(InorderCommand.home(), folder, services, System.out).run();
  }
}
