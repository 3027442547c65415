package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.service.Migration;
import dev.inorder.storage.service.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The nodes of one test, each with databases of its own on one engine. */
abstract class Network {
  static final String SIGNED = "{'actor':'ann','reason':'a test'}";
  static final String FORCED = "{'actor':'ann','reason':'a test','force':true}";
  static final String BEGINNING = "from: beginning";

  private static final AtomicInteger DATABASES = new AtomicInteger();

  @TempDir Path folder;

  private final Deque<TestNode> nodes = new ArrayDeque<>();

  @AfterEach
  void closeNodes() {
    nodes.forEach(TestNode::close);
  }

  static void eventually(ThrowingRunnable assertion) {
    await().untilAsserted(assertion);
  }

  TestNode node(Engine engine, String name) throws IOException, SQLException {
    return node(
        name,
        engine == Engine.SQLITE
            ? Optional.empty()
            : Optional.of(PostgresServer.newDatabase("template1")));
  }

  TestNode node(String name, Optional<String> database) throws IOException {
    nodes.push(new TestNode(name, folder.resolve(name + nodes.size()), database));
    return nodes.getFirst();
  }

  /** A running node {@code orders} with the types {@code order} and {@code refund}. */
  TestNode orders(Engine engine) throws IOException, SQLException {
    return node(engine, "orders").define("order", "").define("refund", "").start("");
  }

  /** A running node that has fetched from an upstream. */
  TestNode reader(Engine engine, String name, TestNode upstream, String options)
      throws IOException, SQLException {
    var reader = node(engine, name).start(upstreams(upstream.asUpstream(options)));
    eventually(() ->
        assertThat(reader.upstream().path("state").asText())
            .as("%s", reader.upstream())
            .isEqualTo("reading"));
    return reader;
  }

  static String upstreams(String... entries) {
    return "upstreams: { " + String.join(", ", entries) + " }";
  }

  /** Copies the data of a node, and returns what puts the copy back. Both restart the node. */
  Callable<TestNode> backUp(TestNode node) throws IOException, SQLException {
    node.stop();
    var data = node.folder.resolve("data/" + node.name);
    var copy =
        node.database().isPresent()
            ? nameOf(PostgresServer.newDatabase(nameOf(node.database().get())))
            : copy(data, node.folder.resolve("copy" + DATABASES.incrementAndGet()));
    node.restart();
    return () -> {
      node.stop();
      if (node.database().isPresent()) {
        onServer("DROP DATABASE " + nameOf(node.database().get()) + " WITH (FORCE)");
        onServer("ALTER DATABASE " + copy + " RENAME TO " + nameOf(node.database().get()));
      } else {
        Files.move(data, node.folder.resolve("lost" + DATABASES.incrementAndGet()));
        Files.move(Path.of(copy), data);
      }
      return node.restart();
    };
  }

  /** Like {@link #backUp}, but a reader's SQLite files keep their inodes, as they do with cp. */
  Callable<TestNode> backUpInPlace(TestNode node) throws IOException {
    node.stop();
    Map<Path, byte[]> contents = new HashMap<>();
    try (var files =
        Files.newDirectoryStream(node.folder.resolve("data/" + node.name), "consumer*")) {
      for (var file : files) {
        contents.put(file, Files.readAllBytes(file));
      }
    }
    node.restart();
    return () -> {
      node.stop();
      for (var file : contents.entrySet()) {
        Files.write(file.getKey(), file.getValue());
      }
      return node.restart();
    };
  }

  /** Stops a node, and returns another with a copy of its data. Neither is running. */
  TestNode copyOf(TestNode node) throws IOException, SQLException {
    node.stop();
    if (node.database().isPresent()) {
      return node(
          node.name, Optional.of(PostgresServer.newDatabase(nameOf(node.database().get()))));
    }
    var other = node(node.name, Optional.empty());
    copy(
        node.folder.resolve("data/" + node.name),
        Files.createDirectory(other.folder.resolve("data")).resolve(node.name));
    return other;
  }

  static void awaitErased(TestNode producer, String flow) {
    eventually(() ->
        assertThat(producer.producer("/flows/" + flow).path("erasure").asText())
            .isEqualTo("erased"));
  }

  static void awaitMetric(TestNode producer, String pattern) {
    eventually(() -> assertThat(producer.producer("/metrics").asText()).containsPattern(pattern));
  }

  /** The command runs these two migrations from the services' jars. */
  static void migrate(TestNode node) throws SQLException {
    node.stop();
    var url = PostgresServer.newDatabase("template1");
    var data = node.folder.resolve("data/" + node.name);
    new Migration(ProducerSchema.SQLITE, ProducerSchema.POSTGRES)
        .run(
            new Storage.LocalFile(data.resolve("producer.db")),
            new Storage.Server(url + "&currentSchema=outbox"),
            ignored -> {});
    new Migration(ConsumerSchema.SQLITE, ConsumerSchema.POSTGRES)
        .run(
            new Storage.LocalFile(data.resolve("consumer.db")),
            new Storage.Server(url + "&currentSchema=inbox"),
            ignored -> {});
    node.useDatabase(url);
  }

  static String producerDb(TestNode node) {
    return node.database()
        .map(url -> url + "&currentSchema=outbox")
        .orElse(node.folder.resolve("data/" + node.name + "/producer.db").toString());
  }

  private static String copy(Path from, Path to) throws IOException {
    Files.createDirectory(to);
    try (var files = Files.list(from)) {
      for (var file : files.toList()) {
        Files.copy(file, to.resolve(file.getFileName()));
      }
    }
    return to.toString();
  }

  private static String nameOf(String url) {
    return url.replaceFirst(".*/(\\w+)\\?.*", "$1");
  }

  private static void onServer(String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(PostgresServer.shared().url());
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  static void awaitBase(TestNode producer, String flow, int seq) {
    eventually(() ->
        assertThat(producer.producer("/flows/" + flow).at("/base/seq").asInt()).isEqualTo(seq));
  }
}
