package dev.inorder.system.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/**
 * The packaged producer on a database that it makes, while strace writes down what it asks of the
 * system.
 */
final class RecordedProducer implements AutoCloseable {
  static final String DATABASE = "producer.db";

  private static final Pattern SERVING = Pattern.compile("serving (http://\\S+)\\s");
  private static final Duration LONGEST_START = Duration.ofSeconds(30);

  private final Path data;
  private final Path log;
  private final Path recorded;
  private final Process strace;

  /** Starts it on what is in the folder, with settings beside those of its place. */
  RecordedProducer(Path folder, Map<String, String> settings) throws IOException {
    this.data = Files.createDirectories(folder.resolve("data"));
    this.log = folder.resolve("log");
    this.recorded = folder.resolve("recorded");
    var place = Map.of("PRODUCER_DB", database().toString(), "PRODUCER_PORT", "0");
    var surroundings = Surroundings.closed(StackTest.HOME, folder).with(place).with(settings);
    var builder = new ProcessBuilder(strace(recorded, producer()));
    builder.environment().clear();
    builder.environment().putAll(surroundings.environment());
    this.strace = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  /** The command that runs another one and writes down what {@link Recording} reads. */
  static List<String> strace(Path recorded, List<String> command) {
    List<String> strace = new ArrayList<>();
    strace.addAll(List.of("strace", "--follow-forks", "--seccomp-bpf"));
    strace.addAll(List.of("--trace=" + Recording.CALLS, "--output=" + recorded));
    strace.addAll(List.of("--decode-fds=path", "--strings-in-hex=all", "--string-limit=1000000"));
    strace.addAll(command);
    return strace;
  }

  private static List<String> producer() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-jar",
        Service.PRODUCER.jar(StackTest.HOME).toString());
  }

  /** A client, once it serves. */
  Client client() throws IOException {
    Awaitility.await()
        .atMost(LONGEST_START)
        .untilAsserted(() -> assertThat(log).content().containsPattern(SERVING));
    var serving = SERVING.matcher(Files.readString(log)).results().findFirst().orElseThrow();
    return new Client(URI.create(serving.group(1)));
  }

  Path database() {
    return data.resolve(DATABASE);
  }

  /** Has it stop, and returns what it asked from its first moment to its last. */
  List<Call> finish() throws IOException {
    close();
    return Recording.read(recorded, data);
  }

  /** Kills it, and returns what it asked until then. */
  List<Call> kill() throws IOException {
    strace.children().forEach(ProcessHandle::destroyForcibly);
    strace.onExit().join();
    return Recording.read(recorded, data);
  }

  @Override
  public void close() {
    // The signal is for the program alone; strace ends after it.
    strace.children().forEach(ProcessHandle::destroy);
    strace.onExit().join();
  }
}
