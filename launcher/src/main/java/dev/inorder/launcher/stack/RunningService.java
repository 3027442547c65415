package dev.inorder.launcher.stack;

import dev.inorder.launcher.client.Service;
import dev.inorder.storage.Schema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** One of the programs as a process of its own. */
public final class RunningService implements Stack.Member, AutoCloseable {
  private static final Duration LONGEST_START = Duration.ofSeconds(30);

  /** A node sets up a schema for each upstream too, and several nodes start at once. */
  private static final Duration LONGEST_NODE_START = Duration.ofMinutes(2);

  /** Longer than a service's own deadline, so that its log can say what it waited for. */
  private static final Duration LONGEST_STOP = Duration.ofSeconds(20);

  private static final Pattern SERVING = Pattern.compile("serving (https?)://[^ \"]*(:\\d+)");

  private static final Pattern NODE_READY =
      Pattern.compile("is ready: producer (https?)://[^ \"]*(:\\d+)");

  private final Program program;
  private final Process process;
  private final CompletableFuture<URI> url =
      new CompletableFuture<URI>()
          .orTimeout(Schema.MIGRATION_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  private final CompletableFuture<?> reading;
  private volatile boolean isMigrating;

  /** The pattern finds the line that announces the URL of the service. */
  private record Program(
      String name, Path jar, Service service, Pattern ready, Duration longestStart) {}

  private RunningService(Program program, Process process, Consumer<String> log) {
    this.program = program;
    this.process = process;
    CompletableFuture.delayedExecutor(program.longestStart.toSeconds(), TimeUnit.SECONDS)
        .execute(this::timeOutStart);
    // Reading a pipe holds the thread below a virtual one, and three of those can be all there are.
    this.reading =
        CompletableFuture.runAsync(
                () -> read(log), Thread.ofPlatform().daemon().name(program.name + " log")::start)
            .handle((ignored, failure) ->
                url.completeExceptionally(
                    new IllegalStateException("the process exited", failure)));
  }

  /**
   * Starts a program from its jar.
   *
   * @param log told of each line that it writes
   */
  public static RunningService start(Service service, Surroundings in, Consumer<String> log) {
    return start(
        new Program(service.word(), service.jar(in.home()), service, SERVING, LONGEST_START),
        in,
        log);
  }

  /**
   * Starts the node of the folder's {@code inorder.yaml}. Its service and URL are its producer's.
   */
  static RunningService startNode(Surroundings in, Consumer<String> log) {
    var jar = in.home().resolve("node/target/node.jar");
    return start(
        new Program("node", jar, Service.PRODUCER, NODE_READY, LONGEST_NODE_START), in, log);
  }

  private static RunningService start(Program program, Surroundings in, Consumer<String> log) {
    var builder = new ProcessBuilder(command(program.jar, in)).directory(in.folder().toFile());
    builder.environment().clear();
    builder.environment().putAll(in.environment());
    builder.redirectErrorStream(true);
    try {
      return new RunningService(program, builder.start(), log);
    } catch (IOException e) {
      throw new UncheckedIOException("failed to start the " + program.name, e);
    }
  }

  public Service service() {
    return program.service;
  }

  /**
   * Where it serves, once it does.
   *
   * @throws IllegalStateException if it ends before, or takes too long
   */
  @Override
  public URI url() {
    try {
      return url.join();
    } catch (CompletionException e) {
      throw new IllegalStateException(program.name + " did not start", e);
    }
  }

  public long pid() {
    return process.pid();
  }

  @Override
  public boolean isAlive() {
    return process.isAlive();
  }

  /** Completed with the exit code when it ends. */
  public CompletableFuture<Integer> ended() {
    return process.onExit().thenApply(Process::exitValue);
  }

  /** Ends it at once, with no chance to finish anything (SIGKILL). */
  public void kill() {
    process.toHandle().destroyForcibly();
    awaitEnd();
  }

  /** Asks it to end (SIGTERM) and waits until it has; returns its exit code. */
  public int stop() {
    // Unlike the process, its handle leaves the log open for what is still to be said.
    process.toHandle().destroy();
    awaitEnd();
    return process.exitValue();
  }

  @Override
  public void close() {
    stop();
  }

  /** Stopping a long migration would roll it back, on every attempt. */
  private void timeOutStart() {
    if (!isMigrating) {
      url.completeExceptionally(new TimeoutException());
    }
  }

  private void awaitEnd() {
    process.onExit().completeOnTimeout(process, LONGEST_STOP.toSeconds(), TimeUnit.SECONDS).join();
    process.toHandle().destroyForcibly();
    process.onExit().join();
    reading.join();
  }

  private void read(Consumer<String> log) {
    process
        .inputReader()
        .lines()
        .forEach(line -> {
          log.accept(line);
          if (line.contains("migrating the database")) {
            isMigrating = true;
          }
          var serving = program.ready.matcher(line);
          if (serving.find()) {
            url.complete(URI.create(serving.group(1) + "://127.0.0.1" + serving.group(2)));
          }
        });
  }

  private static List<String> command(Path jar, Surroundings in) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-Xmx256m", "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(archive(jar));
    command.addAll(in.options());
    command.addAll(List.of("-jar", jar.toString()));
    return command;
  }

  /**
   * Has the JVM map the classes that the build archived beside the jar. It loads them itself, and
   * is to say nothing of it, where the archive is damaged or of another jar or JVM.
   */
  private static List<String> archive(Path jar) {
    var archive = Path.of(jar.toString().replaceFirst("jar$", "jsa"));
    return Files.exists(archive)
        ? List.of(
            "-XX:SharedArchiveFile=" + archive,
            "-XX:+VerifySharedSpaces",
            "-Xlog:cds*=off,aot*=off")
        : List.of();
  }
}
