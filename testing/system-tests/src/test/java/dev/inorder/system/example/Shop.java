package dev.inorder.system.example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.stack.Surroundings;
import dev.inorder.system.StackTest;
import dev.inorder.system.experiment.Tables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** What examples/compose.yaml starts, as processes on free ports. They log to the test's output. */
final class Shop implements AutoCloseable {
  static final Path EXAMPLES = StackTest.HOME.resolve("examples").toAbsolutePath().normalize();
  static final Path PAYMENTS = EXAMPLES.resolve("payment-service");

  /** Only cogs sell out. */
  static final Map<String, Integer> UNITS =
      Map.of("anvil", 1_000_000, "bolt", 1_000_000, "cog", 20);

  /** In the order in which they can be started. */
  enum Part {
    ORDER_DB,
    STOCK_DB,
    PAYMENT_DB,
    ORDER_SERVICE,
    STOCK_SERVICE,
    PAYMENT_NODE,
    PAYMENT_SERVICE
  }

  private static final Set<Part> NODES = EnumSet.range(Part.ORDER_SERVICE, Part.PAYMENT_NODE);

  private record Ports(int own, int producer, int consumer) {
    static Ports free() {
      return new Ports(FreePort.find(), FreePort.find(), FreePort.find());
    }
  }

  private final Map<Part, PostgresServer> databases = new EnumMap<>(Part.class);
  private final Map<Part, Ports> ports = new EnumMap<>(Part.class);
  private final Map<Part, ProcessHandle> processes = new EnumMap<>(Part.class);
  private final Map<Part, Path> otherJars = new EnumMap<>(Part.class);
  private final List<ProcessHandle> earlierReplicas = new ArrayList<>();
  private final Path folder;

  Shop(Path folder) {
    this.folder = folder;
    for (var part : Part.values()) {
      if (part.name().endsWith("_DB")) {
        databases.put(part, PostgresServer.with());
      } else {
        ports.put(part, Ports.free());
      }
    }
  }

  static Path jar(String application) {
    return EXAMPLES.resolveSibling("target/examples/" + application + "/" + application + ".jar");
  }

  /** Outlasts the longest backoff of a flow, which is three minutes. */
  static ConditionFactory await() {
    return Awaitility.await()
        .dontCatchUncaughtExceptions()
        .atMost(Duration.ofMinutes(4))
        .pollInterval(Duration.ofMillis(50))
        .ignoreExceptionsInstanceOf(UncheckedIOException.class);
  }

  void startAll() {
    start(ports.keySet());
    UNITS.forEach((product, units) ->
        database(Part.STOCK_DB)
            .query(
                "UPDATE stock SET available = %d WHERE product = '%s'".formatted(units, product)));
  }

  /** Starts them together, and returns once they all respond. */
  void start(Set<Part> parts) {
    for (var part : parts) {
      switch (part) {
        case ORDER_DB, STOCK_DB, PAYMENT_DB -> database(part).start();
        case ORDER_SERVICE ->
            startSpring(
                part,
                Part.ORDER_DB,
                Map.of("stock", Part.STOCK_SERVICE, "payments", Part.PAYMENT_NODE));
        case STOCK_SERVICE ->
            startSpring(part, Part.STOCK_DB, Map.of("orders", Part.ORDER_SERVICE));
        case PAYMENT_NODE -> startPaymentNode();
        case PAYMENT_SERVICE ->
            run(
                part,
                List.of("node", PAYMENTS + "/target/main.js"),
                Map.of("DATABASE_URL", paymentsUrl(), "PORT", "" + ports(part).own()));
      }
    }
    parts.stream()
        .filter(ports::containsKey)
        .forEach(part ->
            await()
                .failFast(this::requireAlive)
                .until(() -> client(part).get("/none").status() == 404));
  }

  /** Makes the next start of an application use another jar. */
  void useOnce(Part application, Path jar) {
    otherJars.put(application, jar);
  }

  /** Starts a replica on new ports. Other services keep reading the earlier one. */
  void addReplica(Part application) {
    earlierReplicas.add(Objects.requireNonNull(processes.remove(application)));
    var earlier = ports(application);
    ports.put(application, Ports.free());
    start(Set.of(application));
    ports.put(application, earlier);
  }

  /** Kills the earlier replica of an application, and starts another on its ports. */
  void replaceEarlierReplica(Part application) {
    kill(earlierReplicas.removeLast());
    earlierReplicas.add(Objects.requireNonNull(processes.remove(application)));
    start(Set.of(application));
  }

  /** Sends SIGKILL, or stops PostgreSQL in immediate mode, which forces crash recovery. */
  void kill(Part part) {
    if (databases.containsKey(part)) {
      database(part).crash();
    } else {
      kill(Objects.requireNonNull(processes.remove(part)));
    }
  }

  /** Nothing restarts a process here, so each must survive the loss of the others. */
  void requireAlive() {
    processes.forEach(
        (part, process) -> assertThat(process.isAlive()).as("%s is running", part).isTrue());
  }

  Client client(Part part) {
    return new Client(url(ports(part).own()));
  }

  Client consumer(Part node) {
    return new Client(url(node, "/admin/consumer", ports(node).consumer()));
  }

  PostgresServer database(Part part) {
    return Objects.requireNonNull(databases.get(part));
  }

  Tables tables(Part part) {
    return new Tables(database(part).url());
  }

  /** Waits until every reader has read its feed, and every subscription has handled that. */
  void awaitDrained() {
    for (var node : NODES) {
      awaitNoLag(new Client(url(node, "/admin/producer", ports(node).producer())), "/readers");
    }
    for (var node : NODES) {
      awaitNoLag(consumer(node), "/subscriptions");
    }
  }

  @Override
  public void close() {
    processes.values().forEach(Shop::kill);
    earlierReplicas.forEach(Shop::kill);
    databases.values().forEach(PostgresServer::close);
  }

  private static void awaitNoLag(Client service, String list) {
    await()
        .untilAsserted(() ->
            assertThat(service.get(list).body().path("items"))
                .isNotEmpty()
                .allMatch(item -> item.path("lag").asLong(-1) == 0));
  }

  private void startSpring(Part part, Part database, Map<String, Part> upstreams) {
    Map<String, String> settings = new HashMap<>();
    settings.put("SERVER_ADDRESS", "127.0.0.1");
    settings.put("SERVER_PORT", "" + ports(part).own());
    settings.put("SPRING_DATASOURCE_URL", database(database).url().replaceFirst("[?].*", ""));
    settings.put("SPRING_DATASOURCE_USERNAME", "inorder");
    // One application serves its node on its own port, and the other on the node's ports.
    if (part == Part.ORDER_SERVICE) {
      settings.put("INORDER_EMBEDDED_FEED_PATH", "/feed");
      settings.put("INORDER_EMBEDDED_ADMIN_PATH", "/admin");
      settings.put("INORDER_GUARDED", "elsewhere");
    } else {
      settings.put("INORDER_PORTS_PRODUCER", "" + ports(part).producer());
      settings.put("INORDER_PORTS_CONSUMER", "" + ports(part).consumer());
    }
    upstreams.forEach((name, node) ->
        settings.put(
            "INORDER_UPSTREAMS_%s_URL".formatted(name.toUpperCase(Locale.ROOT)), feed(node)));
    // More than the example needs, so that workers compete for events and rows.
    settings.put("INORDER_HANDLERS_CONCURRENCY", "4");
    settings.put("LOGGING_EXCEPTIONCONVERSIONWORD", "%ex{0}");
    var usual = jar(part.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    run(part, java(Objects.requireNonNullElse(otherJars.remove(part), usual)), settings);
  }

  private void startPaymentNode() {
    var own = ports(Part.PAYMENT_NODE);
    var command = java(EXAMPLES.resolveSibling("node/target/node.jar"));
    command.add(PAYMENTS + "/inorder.yaml");
    run(
        Part.PAYMENT_NODE,
        command,
        Map.of(
            "DATABASE_URL", paymentsUrl(),
            "ORDERS_URL", feed(Part.ORDER_SERVICE),
            "PRODUCER_PORT", "" + own.producer(),
            "CONSUMER_PORT", "" + own.consumer(),
            "RELAY_PORT", "" + own.own()));
  }

  private void run(Part part, List<String> command, Map<String, String> settings) {
    var builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().clear();
    builder
        .environment()
        .putAll(Surroundings.closed(StackTest.HOME, folder).with(settings).environment());
    try {
      var process = builder.redirectErrorStream(true).start();
      processes.put(part, process.toHandle());
      Thread.ofPlatform()
          .daemon()
          .start(() ->
              process
                  .inputReader()
                  .lines()
                  .forEach(line -> System.out.println(part + " | " + line)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Its temporary files go into the test's folder, because a killed process leaves them. */
  private List<String> java(Path jar) {
    return new ArrayList<>(
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Xmx256m",
            "-Djava.io.tmpdir=" + folder,
            "-jar",
            jar.toString()));
  }

  private String paymentsUrl() {
    return database(Part.PAYMENT_DB).url().substring("jdbc:".length());
  }

  private String feed(Part node) {
    return url(node, "/feed", ports(node).producer()).toString();
  }

  private Ports ports(Part part) {
    return Objects.requireNonNull(ports.get(part));
  }

  private URI url(Part node, String path, int port) {
    return node == Part.ORDER_SERVICE ? url(ports(node).own()).resolve(path) : url(port);
  }

  private static URI url(int port) {
    return URI.create("http://127.0.0.1:" + port);
  }

  private static void kill(ProcessHandle process) {
    process.destroyForcibly();
    process.onExit().join();
  }
}
