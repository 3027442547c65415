package dev.inorder.bench;

import dev.inorder.scratch.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

/** A library from benchmarks/peers in its own JVM. Its callers are threads of that JVM. */
final class PeerContender implements Contender {
  private final Databases databases;
  private final int port = FreePort.find();
  private final Process process;

  PeerContender(String classPath, String name, Databases databases) {
    this.databases = databases;
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var builder =
        new ProcessBuilder(
            java, "-Xmx2g", "-cp", classPath, "dev.inorder.peers.PeerServer", name, "" + port);
    builder.environment().put("PEERS_PRODUCER_URL", databases.producer());
    builder.environment().put("PEERS_CONSUMER_URL", databases.consumer());
    try {
      process = builder.redirectError(Redirect.INHERIT).start();
      var line = process.inputReader().readLine();
      if (!"ready".equals(line)) {
        close();
        throw new IllegalStateException(name + " did not start; it printed " + line);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(this::close));
  }

  @Override
  public Databases databases() {
    return databases;
  }

  @Override
  public URI url() {
    return URI.create("http://127.0.0.1:" + port);
  }

  @Override
  public void advance(int callers, long flows) {
    try (var connection = new Connection(url())) {
      connection.post("/load/%d/%d".formatted(callers, flows), "").require(201);
    }
  }

  @Override
  public List<Long> pids() {
    return List.of(process.pid());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
