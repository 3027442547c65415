package dev.inorder.system.experiment;

import dev.inorder.launcher.client.Client;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;

/**
 * A client that is a process of its own. It connects, says that it is ready, and asks when it is
 * let go, so that several can ask at the same moment, or one later than others.
 */
public record Contestant(Process process) implements AutoCloseable {
  private static final String READY = "ready";

  /** What a contestant asks: a POST. */
  public record Request(URI url, String path, String body) {}

  /** The process itself: URL, path and body are its arguments. */
  public static void main(String[] arguments) throws IOException {
    var client = new Client(URI.create(arguments[0]));
    client.get("/health/live");
    System.out.println(READY);
    System.in.read();
    var reply = client.post(arguments[1], arguments[2]);
    System.out.println(answer(reply));
  }

  /** Starts one; it may not be connected yet. */
  public static Contestant start(Request request) {
    return new Contestant(
        OwnProcess.start(
            Contestant.class, request.url().toString(), request.path(), request.body()));
  }

  /** Waits until it is connected. */
  public void awaitReady() {
    var line = answer();
    if (!READY.equals(line)) {
      throw new IllegalStateException("a client process is not ready; it printed " + line);
    }
  }

  /** Has it ask. */
  public void letGo() {
    try {
      process.outputWriter().newLine();
      process.outputWriter().flush();
    } catch (IOException e) {
      throw new UncheckedIOException("lost the connection to a client process", e);
    }
  }

  /** Its next line; once it is let go, the status and the word of its answer. */
  public String answer() {
    try {
      return String.valueOf(process.inputReader().readLine());
    } catch (IOException e) {
      throw new UncheckedIOException("lost the connection to a client process", e);
    }
  }

  @Override
  public void close() {
    process.destroy();
  }

  private static String answer(Client.Reply reply) {
    var body = reply.body();
    return body.has("applied")
        ? "%d applied %s, %s"
            .formatted(reply.status(), body.path("applied").asText(), body.path("stopped").asText())
        : reply.summary();
  }
}
