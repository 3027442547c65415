package dev.inorder.launcher.stack;

import dev.inorder.launcher.client.Service;
import java.nio.file.Path;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ./inorder up}. */
@Command(
    header = "Run the services until Ctrl-C.",
    description = {
      "Run the producer, consumer and relay on loopback until Ctrl-C, with their data in ./data."
          + " Name services to run only those, for example one per terminal.",
      "The producer and consumer register the flow types in ./flows, or else the examples that come with Inorder.",
      "If one service exits, the others are stopped.",
      "The default ports are 8081, 8082 and 8083. Settings are environment variables; see"
          + " docs/reference/configuration.md."
    },
    footer = {"", "Example: CONSUMER_APPLY=manual ./inorder up"})
public final class UpCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "SERVICE",
      split = ",",
      defaultValue = "producer,consumer,relay",
      description = "producer, consumer or relay. Default: all three.")
  private SortedSet<Service> services = new TreeSet<>();

  @Override
  public Integer call() {
    var folder = Path.of("").toAbsolutePath();
    return new Up(Service.home(), folder, services, System.out).run();
  }
}
