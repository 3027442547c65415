package dev.inorder.system.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.Container;
import com.github.dockerjava.api.model.HostConfig;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.StackTest;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.ComposeContainer;
import org.testcontainers.containers.ContainerLaunchException;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.startupcheck.OneShotStartupCheckStrategy;
import org.testcontainers.utility.DockerImageName;

/**
 * The project's own compose file, built and brought up under a name of its own and on ports that
 * are free. What compose, the engine and the containers say is in {@code target/compose.log}.
 */
final class ComposeStack implements AutoCloseable {
  private static final File FILE =
      StackTest.HOME.resolve("docker-compose.yml").toAbsolutePath().normalize().toFile();
  private static final Path LOG_FILE = Path.of("target", "compose.log");
  private static final Logger LOG = LoggerFactory.getLogger("tc.compose");
  private static final String PROJECT_LABEL = "com.docker.compose.project";
  private static final String SERVICE_LABEL = "com.docker.compose.service";

  /** Port 0 is one that is free; it is another one after each start. */
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "PRODUCER_PORT", "0",
          "CONSUMER_PORT", "0",
          "RELAY_PORT", "0",
          "PRODUCERS_PORT", "0",
          "CONSUMERS_PORT", "0",
          "RELAYS_PORT", "0");

  private String project = "inorder-it-that-did-not-start";
  private final DockerClient engine = DockerClientFactory.lazyClient();
  private final ComposeContainer compose =
      new ComposeContainer("inorder-it", FILE)
          .withEnv(ENVIRONMENT)
          .withBuild(true)
          .withPull(false)
          .withRemoveVolumes(true)
          .withRemoveImages(ComposeContainer.RemoveImages.LOCAL);

  /** Builds the images and starts everything. */
  void start() {
    try {
      compose.start();
    } catch (ContainerLaunchException e) {
      throw new IllegalStateException("docker compose up failed:\n" + log(), e);
    }
    project =
        compose
            .getContainerByServiceName("producer-service-1")
            .map(container -> container.getContainerInfo().getConfig().getLabels())
            .map(labels -> labels.get(PROJECT_LABEL))
            .orElseThrow();
  }

  /** A client of a program at the port where it is published now. */
  Client client(Service service) {
    return new Client(URI.create("http://" + published(service)));
  }

  /** The address on the host at which a program is published. */
  String published(Service service) {
    return published(
        switch (service) {
          case PRODUCER, CONSUMER -> service.module();
          case RELAY -> "relay-port";
        });
  }

  /** The same of any container, by its name in compose. */
  String published(String container) {
    var ports = inspect(containers(container).getFirst()).getNetworkSettings().getPorts();
    var binding = ports.getBindings().values().iterator().next()[0];
    return binding.getHostIp() + ":" + binding.getHostPortSpec();
  }

  /** What the engine says of a program's only container, now. */
  InspectContainerResponse inspect(Service service) {
    return inspect(containers(service.module()).getFirst());
  }

  private InspectContainerResponse inspect(Container container) {
    return engine.inspectContainerCmd(container.getId()).exec();
  }

  /** Kills a container; the engine takes that as a stop that was asked for, so it stays down. */
  void kill(Service service) {
    kill(containers(service.module()).getFirst());
  }

  void kill(Container container) {
    engine.killContainerCmd(container.getId()).withSignal("KILL").exec();
  }

  /**
   * Kills a container's process (SIGKILL) behind the engine's back, as the kernel does where memory
   * is short. From inside, the first process of a container is safe from that, so it is done by a
   * container that sees the processes of the engine's host.
   */
  void crash(Service service) {
    var victim = inspect(service);
    var kill = "kill -KILL " + victim.getState().getPidLong();
    var image = DockerImageName.parse(victim.getConfig().getImage());
    try (var killer = new GenericContainer<>(image)) {
      killer
          .withImagePullPolicy(ignored -> false)
          .withStartupCheckStrategy(new OneShotStartupCheckStrategy())
          .withCreateContainerCmdModifier(command ->
              command
                  .withUser("0")
                  .withEntrypoint("bash", "-c", kill)
                  .withHostConfig(HostConfig.newHostConfig().withPidMode("host")))
          .start();
    }
  }

  /** How a command ended, and all that it wrote. */
  record Run(int exitCode, String output) {}

  /** Runs a command of compose, as its user would. */
  Run compose(String... arguments) {
    List<String> command = new ArrayList<>(List.of("docker", "compose", "-p", project));
    command.addAll(List.of("-f", FILE.getPath()));
    command.addAll(List.of(arguments));
    return run(new ProcessBuilder(command));
  }

  /** Runs a script from the manual in a folder, against this project instead of "inorder". */
  Run shell(Path folder, String script) {
    var command = FILE.toPath().resolveSibling("inorder");
    var adapted =
        script
            .replace("\"inorder_", "\"" + project + "_")
            .replace("./inorder", "'" + command + "'");
    var builder = new ProcessBuilder("bash", "-ec", adapted).directory(folder.toFile());
    builder.environment().put("COMPOSE_PROJECT_NAME", project);
    builder.environment().put("COMPOSE_FILE", FILE.getPath());
    return run(builder);
  }

  private static Run run(ProcessBuilder builder) {
    var command = builder.redirectErrorStream(true).command();
    builder.environment().putAll(ENVIRONMENT);
    try {
      var process = builder.start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
      LOG.info("{}\n{}", command, output);
      return new Run(process.waitFor(), output);
    } catch (IOException e) {
      throw new UncheckedIOException(command.toString(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("not waited for: " + command, e);
    }
  }

  /** The containers of a service, by its name in compose. */
  List<Container> containers(String service) {
    var labels = Map.of(PROJECT_LABEL, project, SERVICE_LABEL, service);
    return engine.listContainersCmd().withShowAll(true).withLabelFilter(labels).exec();
  }

  private static String log() {
    try {
      return Files.readString(LOG_FILE);
    } catch (IOException e) {
      return LOG_FILE + " cannot be read: " + e;
    }
  }

  /** Removes everything: containers, network, volumes and images. */
  @Override
  public void close() {
    try {
      compose("logs", "--no-color");
      compose("--profile", "postgres", "down", "--volumes", "--rmi", "local");
    } finally {
      compose.stop();
    }
  }
}
