package dev.inorder.system.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.FreePort;
import dev.inorder.system.StackTest;
import dev.inorder.system.command.ShownCommandsIT;
import dev.inorder.system.example.NeedsPsycopg;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs the commands of the examples' READMEs, under another project name and on free ports. */
@ExtendWith({NeedsEngine.class, NeedsPsycopg.class})
@Tag("proof")
@ResourceLock(StackTest.NETWORK_INTERFACES)
class ExampleComposeIT {
  private static final Map<String, String> DOCUMENTED_PORTS =
      Map.of(
          "CONSOLE_PORT", "8094",
          "ORDER_PORT", "8091",
          "STOCK_PORT", "8092",
          "PAYMENT_PORT", "8093",
          "ORDER_DB_PORT", "5491",
          "STOCK_DB_PORT", "5492",
          "PRODUCER_PORT", "8081",
          "CONSUMER_PORT", "8082",
          "RELAY_PORT", "8083");

  /** Saves waiting for the timeout. */
  private static final String MAKE_DUE =
      "exec order-db psql -U orders -c 'UPDATE outbox.flow_state SET due_at = due_at - 60000 WHERE due_at IS NOT NULL'";

  private final Map<String, String> environment = new HashMap<>();
  private String compose = "";

  ExampleComposeIT() {
    environment.put("COMPOSE_PROJECT_NAME", "inorder-example-" + ProcessHandle.current().pid());
    DOCUMENTED_PORTS.keySet().forEach(name -> environment.put(name, "" + FreePort.find()));
  }

  @AfterEach
  void removeEverything() throws Exception {
    try {
      System.out.println(run(compose + "logs --no-color"));
    } finally {
      run(compose + "down --timeout 0 --volumes --rmi local");
    }
  }

  @Test
  void shopPrintsWhatItsReadmeShows() throws Exception {
    for (var shown : start("examples")) {
      if (shown.output().contains("EXPIRED")) {
        run(compose + MAKE_DUE);
      }
      StackTest.await().untilAsserted(() -> assertPrints(shown));
    }
    assertThat(run("curl -s localhost:8094/console/")).contains("<title>");
    assertThat(
            run(
                "curl -s -X PUT localhost:8091/orders/9 --json '{\"customer\":7,\"product\":\"cog\",\"quantity\":0}'"))
        .contains("\"status\":400");
  }

  @Test
  void relayExamplePrintsWhatItsReadmeShows() throws Exception {
    for (var shown : start("examples/relay")) {
      StackTest.await().untilAsserted(() -> assertPrints(shown));
    }
  }

  /** Runs the first command of a folder's README, and returns the others. */
  private List<ShownCommandsIT.Shown> start(String folder) throws Exception {
    compose = "docker compose -f " + folder + "/compose.yaml ";
    var all =
        ShownCommandsIT.shown(Files.readString(StackTest.HOME.resolve(folder + "/README.md")));
    assertThat(all).hasSizeGreaterThan(1);
    assertThat(all.getFirst().command()).isEqualTo(compose + "up --wait");
    run(all.getFirst().command());
    assertThat(run(compose + "ps --format '{{.Ports}}'").split("[,\n] ?"))
        .filteredOn(port -> port.contains("->"))
        .isNotEmpty()
        .allMatch(port -> port.startsWith("127.0.0.1:"));
    return all.subList(1, all.size());
  }

  private void assertPrints(ShownCommandsIT.Shown shown) throws IOException, InterruptedException {
    assertThat(run(shown.command())).as(shown.command()).isEqualTo(shown.output());
  }

  /** Returns the output of a command that must succeed. */
  private String run(String shown) throws IOException, InterruptedException {
    var command = shown;
    if (command.startsWith("python3 ")) {
      command = command.replaceFirst("python3", NeedsPsycopg.python().orElseThrow());
    }
    for (var port : DOCUMENTED_PORTS.entrySet()) {
      command = command.replace(":" + port.getValue() + "/", ":$" + port.getKey() + "/");
    }
    var builder = new ProcessBuilder("bash", "-c", command).directory(StackTest.HOME.toFile());
    builder.environment().putAll(environment);
    var process = builder.redirectErrorStream(true).start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
    return output;
  }
}
