package dev.inorder.system.random;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.NodeProcess;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.random.Play.Step;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** One service of the network: the replicas of its node, and its database unless it uses SQLite. */
final class Peer implements AutoCloseable {
  final String name;
  final List<NodeProcess> replicas = new ArrayList<>();
  final List<String> subscriptions;

  private final Optional<Database> database;
  private boolean hasRetention = true;

  Peer(String name, Optional<Database> database, List<String> subscriptions) {
    this.name = name;
    this.database = database;
    this.subscriptions = subscriptions;
  }

  void addReplica(Surroundings surroundings) {
    var label = surroundings.folder().getFileName();
    replicas.add(
        new NodeProcess(name, surroundings, line -> System.out.println(label + " | " + line)));
  }

  /** Before it starts. */
  void keepEverything() {
    hasRetention = false;
  }

  boolean hasRetention() {
    return hasRetention;
  }

  /**
   * Its database's dump, or each byte of its SQLite files as a character, by a name. Files that a
   * restore has renamed are left out.
   */
  Map<String, String> contents() throws IOException {
    if (database.isPresent()) {
      return Map.of(name, database().dump());
    }
    Map<String, String> contents = new HashMap<>();
    try (var files =
        Files.newDirectoryStream(
            folder(),
            file -> !file.getFileName().toString().matches(".*(\\.until-.*|\\.lock|-shm)"))) {
      for (var file : files) {
        contents.put(file.toString(), Files.readString(file, ISO_8859_1));
      }
    }
    assertThat(contents).as("the SQLite files of %s", name).hasSizeGreaterThanOrEqualTo(10);
    return Map.copyOf(contents);
  }

  /** Starts all replicas with more keys in their files, and does not wait. */
  void start(String keys) {
    for (var replica : replicas) {
      configure(replica, keys);
      replica.start(Map.of());
    }
  }

  void configure(NodeProcess replica, String keys) {
    var storage =
        database.map(own -> "database: \"%s\"\n".formatted(own.url("service"))).orElse("");
    replica.configure(
        storage + (hasRetention ? "retention: " + Stage.RETENTION + "\n" : "") + keys);
  }

  InboxTables tables(String source) {
    return database
        .map(own -> InboxTables.of(own, "inbox_" + source))
        .orElseGet(() -> InboxTables.of(folder(), source));
  }

  Database database() {
    return database.orElseThrow();
  }

  NodeProcess node() {
    return replicas.getFirst();
  }

  Client producer() {
    return running().producer();
  }

  Client consumer() {
    return running().consumer();
  }

  /** As a load balancer without health checks would choose. */
  URI anyProducerUrl() {
    return replicas.get(ThreadLocalRandom.current().nextInt(replicas.size())).producer().url();
  }

  /** Runs {@code inorder} with its file, and requires success. */
  void run(String... arguments) {
    assertThat(errorsOf(arguments)).as("inorder %s at %s", arguments[0], name).isEmpty();
  }

  List<String> errorsOf(String... arguments) {
    return Stage.errorsOf(
        Stream.concat(Stream.of(arguments), Stream.of("--node=" + node().file()))
            .toArray(String[]::new));
  }

  /** A way to back up the consumer's SQLite files. */
  interface Backup {
    /** Returns the step that restores them while the node is down. */
    Step<Peer> take(Peer peer, Path into) throws IOException;
  }

  Step<Peer> backUp(Path into) {
    run("backup", into.toString());
    return peer -> peer.run("restore", "consumer", into.toString());
  }

  /** The restore overwrites the files as {@code cp} does, so the node cannot notice it. */
  Step<Peer> copyFiles(Path into) throws IOException {
    node().process().kill();
    overwrite(folder(), Files.createDirectory(into));
    node().start(Map.of());
    node().awaitStart();
    return peer -> overwrite(into, peer.folder());
  }

  private static void overwrite(Path from, Path to) throws IOException {
    try (var files = Files.newDirectoryStream(from, "consumer*")) {
      for (var file : files) {
        Files.write(to.resolve(file.getFileName()), Files.readAllBytes(file));
      }
    }
  }

  @Override
  public void close() {
    replicas.forEach(NodeProcess::close);
  }

  @Override
  public String toString() {
    return name;
  }

  /** The first replica, or the last while that is down. */
  private NodeProcess running() {
    return replicas.size() == 1 || node().process().isAlive() ? node() : replicas.getLast();
  }

  private Path folder() {
    return node().file().resolveSibling("data/" + name);
  }
}
