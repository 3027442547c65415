package dev.inorder.launcher.stack;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.Stack.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A node of a checkout as a process, which keeps its folder and ports over restarts. */
public final class NodeProcess implements AutoCloseable {
  private final String name;
  private final Surroundings surroundings;
  private final Consumer<String> log;
  private final int producerPort = Ports.next();
  private final int consumerPort = Ports.next();
  private volatile Optional<RunningService> running = Optional.empty();

  /**
   * Prepares the node; nothing runs yet.
   *
   * @param surroundings whose folder is for this process alone
   * @param log told of each line that it writes
   */
  public NodeProcess(String name, Surroundings surroundings, Consumer<String> log) {
    this.name = name;
    this.surroundings = surroundings;
    this.log = log;
  }

  public String name() {
    return name;
  }

  public Path file() {
    return surroundings.folder().resolve("inorder.yaml");
  }

  /** Writes its file, with more keys after {@code name} and {@code ports}. */
  public void configure(String keys) {
    var text =
        "name: %s\nports: { producer: %d, consumer: %d, console: 0 }\n%s\n"
            .formatted(name, producerPort, consumerPort, keys);
    try {
      Files.createDirectories(surroundings.folder());
      Files.writeString(file(), text);
    } catch (IOException e) {
      throw new UncheckedIOException("failed to write " + file(), e);
    }
  }

  /** Starts it with more variables, and does not wait for it. */
  public void start(Map<String, String> settings) {
    running = Optional.of(RunningService.startNode(surroundings.with(settings), log));
  }

  /** Starts the node of another checkout in its place, and does not wait for it. */
  public void startFrom(Path home) {
    var other =
        new Surroundings(
            home, surroundings.folder(), surroundings.environment(), surroundings.options());
    running = Optional.of(RunningService.startNode(other, log));
  }

  /**
   * Returns once it has announced that it is ready.
   *
   * @throws IllegalStateException if it ends before, or takes too long
   */
  public void awaitStart() {
    process().url();
  }

  public RunningService process() {
    return running.orElseThrow(() -> new IllegalStateException(name + " was never started"));
  }

  public Client producer() {
    return client(producerPort);
  }

  public Client consumer() {
    return client(consumerPort);
  }

  @Override
  public void close() {
    running.ifPresent(RunningService::close);
  }

  private static Client client(int port) {
    return new Client(URI.create("http://127.0.0.1:" + port));
  }
}
