package dev.inorder.system.handlers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A worker or a {@link Receiver} in a process of its own. The process prints a line when it begins
 * to handle events, and ends when its standard input closes.
 */
public final class Handler implements AutoCloseable {
  static final String BUSY = "busy";
  static final String HOLDING = "holding";
  static final String CALL = "call ";

  private final Process process;
  private final AtomicLong activity = new AtomicLong();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile boolean isHolding;
  private volatile String lastException = "";

  public Handler(Class<?> main, Object... arguments) {
    this(java(main), arguments);
  }

  public Handler(List<String> program, Object... arguments) {
    List<String> command = new ArrayList<>(program);
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    try {
      this.process = new ProcessBuilder(command).redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Thread.ofPlatform().daemon().start(() -> process.inputReader().lines().forEach(this::read));
  }

  /** The command that runs a class of the tests. */
  public static List<String> java(Class<?> main) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xmx64m"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    return command;
  }

  /** The seq and the idempotency key of each external call that it has made. */
  public List<String> calls() {
    return List.copyOf(calls);
  }

  /** Sends SIGTERM. */
  public CompletableFuture<Process> terminate() {
    process.toHandle().destroy();
    return process.onExit();
  }

  /** How often it has begun to handle events. */
  public long activity() {
    requireAlive();
    return activity.get();
  }

  /** Asks a worker to stop after it has taken events and before it has written all of them. */
  public void hold() throws IOException {
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
  }

  public boolean isHolding() {
    requireAlive();
    return isHolding;
  }

  public void requireAlive() {
    if (!process.isAlive()) {
      throw new AssertionError(
          "a handler exited by itself, with code %d: %s"
              .formatted(process.exitValue(), lastException));
    }
  }

  /** Sends SIGKILL. */
  @Override
  public void close() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }

  private void read(String line) {
    switch (line) {
      case BUSY -> activity.incrementAndGet();
      case HOLDING -> isHolding = true;
      default -> {
        System.out.println("handler | " + line);
        if (line.startsWith("Exception in thread")) {
          lastException = line;
        } else if (line.startsWith(CALL)) {
          calls.add(line.substring(CALL.length()));
        }
      }
    }
  }
}
