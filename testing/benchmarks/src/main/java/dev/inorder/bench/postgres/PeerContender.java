package dev.inorder.bench.postgres;

import dev.inorder.bench.harness.Connection;
import dev.inorder.bench.harness.Databases;
import dev.inorder.fixtures.FreePort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A library from testing/benchmarks/peers in its own JVM. Its callers are threads of that JVM. */
final class PeerContender implements Contender {
  private final String name;
  private final Databases databases;
  private final int port = FreePort.find();
  private final PeerServices services;
  private final Process process;

  /** Also starts the processes that the peer needs. Without consumer databases it only commits. */
  PeerContender(PeerBuild build, String peer, Databases databases) {
    this.name = build.prefix() + peer;
    this.databases = databases;
    this.services = new PeerServices(build, peer, databases);
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var builder =
        new ProcessBuilder(
            java,
            "-Xmx2g",
            "-cp",
            build.classPath(),
            "dev.inorder.peers.PeerServer",
            peer,
            "" + port);
    builder.environment().put("PEERS_PRODUCER_URL", databases.producer());
    builder.environment().put("PEERS_CONSUMER_URL", String.join(" ", databases.consumers()));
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
    return Stream.concat(services.pids().stream(), Stream.of(process.pid())).toList();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    services.close();
  }

  @Override
  public String toString() {
    return name;
  }
}
