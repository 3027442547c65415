package dev.inorder.scratch.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.scratch.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A Kafka broker of its own, which is its own controller, in a process of its own, in a temporary
 * folder and on a free port of this machine. Topics come into being when they are first used.
 */
public final class KafkaBroker implements AutoCloseable {
  private static final int LONGEST_START_SECONDS = 60;
  private static final String CLUSTER = "aW5vcmRlci1pbm9yZGVyLQ";

  private final Path folder;
  private final int port;
  private Optional<Process> process = Optional.empty();

  private KafkaBroker(Path folder, int port) {
    this.folder = folder;
    this.port = port;
  }

  /** Starts one, and waits until it serves. */
  public static KafkaBroker begin() {
    try {
      var folder = Files.createTempDirectory("inorder-kafka-");
      int port = FreePort.find();
      int control = FreePort.find();
      Files.writeString(
          folder.resolve("broker.properties"),
          """
          process.roles=broker,controller
          node.id=1
          controller.quorum.voters=1@127.0.0.1:%2$d
          listeners=BROKER://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
          inter.broker.listener.name=BROKER
          controller.listener.names=CONTROLLER
          listener.security.protocol.map=BROKER:PLAINTEXT,CONTROLLER:PLAINTEXT
          log.dirs=%3$s
          num.partitions=4
          offsets.topic.num.partitions=1
          offsets.topic.replication.factor=1
          group.initial.rebalance.delay.ms=0
          broker.session.timeout.ms=3000
          broker.heartbeat.interval.ms=500
          log.cleaner.dedupe.buffer.size=4194304
          """
              .formatted(port, control, folder.resolve("log")));
      var broker = new KafkaBroker(folder, port);
      broker.format();
      broker.start();
      return broker;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Its host and port. */
  public String address() {
    return "127.0.0.1:" + port;
  }

  /** Starts it again after {@link #kill}, with what was on its disk, and waits until it serves. */
  public void start() {
    var started = run("kafka.Kafka", folder.resolve("broker.properties").toString());
    process = Optional.of(started);
    var serves = new CompletableFuture<String>();
    // Whatever it says is read to the end: it would stand still before a full pipe.
    Thread.ofPlatform()
        .daemon()
        .name("kafka log")
        .start(() -> {
          var said = new StringBuilder();
          started
              .inputReader()
              .lines()
              .forEach(line -> {
                said.append(line).append('\n');
                if (line.contains("Kafka Server started")) {
                  serves.complete(line);
                }
              });
          serves.completeExceptionally(new IllegalStateException("Kafka ended: " + said));
        });
    serves.orTimeout(LONGEST_START_SECONDS, TimeUnit.SECONDS).join();
  }

  /** Ends it at once, with no chance to finish anything (SIGKILL). */
  public void kill() {
    process.ifPresent(running -> running.destroyForcibly().onExit().join());
  }

  @Override
  public void close() {
    kill();
    try (var files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void format() throws IOException {
    var config = folder.resolve("broker.properties").toString();
    var formatting =
        run("kafka.tools.StorageTool", "format", "--cluster-id", CLUSTER, "--config", config);
    var said = new String(formatting.getInputStream().readAllBytes(), UTF_8);
    if (formatting.onExit().join().exitValue() != 0) {
      throw new IllegalStateException("Kafka's folder cannot be prepared: " + said);
    }
  }

  private Process run(String program, String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx256m"));
    command.add("-Dorg.slf4j.simpleLogger.defaultLogLevel=warn");
    command.add("-Dorg.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer=info");
    command.addAll(List.of("-cp", classPath(), program));
    command.addAll(List.of(arguments));
    try {
      return new ProcessBuilder(command)
          .directory(folder.toFile())
          .redirectErrorStream(true)
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The build wrote down where the broker's jars are. */
  private static String classPath() {
    try (var written = KafkaBroker.class.getResourceAsStream("broker.classpath")) {
      if (written == null) {
        throw new IllegalStateException("scratch-kafka was not built by Maven");
      }
      return new String(written.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
