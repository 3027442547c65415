package dev.inorder.system.command;

import static dev.inorder.fixtures.Takes.confirming;
import static dev.inorder.system.StackTest.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.node.Node;
import dev.inorder.node.NodeSettings;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.system.CommandRun;
import dev.inorder.system.PemFiles;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Commands that are given a node's file. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class NodeCommandsIT {
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off");
  private static final String ON_SERVER =
      """
      name: order-desk
      database: ${NODE_TEST_DATABASE}
      ports: 0
      subscriptions:
        ship: { from: beginning, roles: [worker] }
      upstreams:
        order-desk: { from: beginning }
      """;
  private static final String LATER_UPSTREAM =
      "  stock: { url: '127.0.0.1:%d', from: now }\n".formatted(FreePort.find());

  @TempDir Path folder;

  @BeforeAll
  static void createRoles() {
    SERVER.query("CREATE USER migrator; CREATE USER service; CREATE USER app; CREATE USER worker");
  }

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  @Test
  void commandsFindAddressesTokenCertificateAndDatabases() throws Exception {
    PemFiles.make(folder, "own", "EC");
    write(
        """
        name: orders
        ports: { producer: %d, consumer: %d, console: 0 }
        tls: { certificate: own.crt, key: own.key }
        tokens: { write: 0123456789abcdef, feed: { stock: "${NODE_TEST_DATABASE}" } }
        """
            .formatted(FreePort.find(), FreePort.find()));

    try (var node = start("fedcba9876543210")) {
      run("advance", "A", "order.placed", "--data={}").ok();

      assertThat(run("outbox").ok()).contains("order.placed");
      assertThat(run("inbox").ok()).contains("No results");
      assertThat(run("check").ok()).contains("1 committed");
      assertThat(run("outbox", "--producer=" + node.producerUrl()).exitCode()).isNotZero();
    }
  }

  @Test
  void faultyFileStopsACommandThatHasAllItsFlags() throws IOException {
    write("name: orders\nprots: 9081");

    for (var run :
        List.of(
            run("outbox", "--producer=http://127.0.0.1:" + FreePort.find()),
            run("check", "--producer-db=a", "--consumer-db=b"),
            run("schema"))) {
      assertThat(run.exitCode()).isEqualTo(2);
      assertThat(run.errors()).contains("inorder.yaml:2: prots is not a key; did you mean ports?");
    }
  }

  @Test
  void scriptLetsANodeThatMayCreateNothingDeliverAndCanBeRepeated() throws Exception {
    var owner = newDatabase();
    write(ON_SERVER);
    sql(owner, run("schema", "--grant=service", "--app=app").ok());
    write(ON_SERVER + LATER_UPSTREAM);
    var script = run("schema", "--grant=service", "--app=app", "--eraser=worker").ok();
    sql(owner, script);
    sql(owner, script);

    try (var ignored = start(as("service", owner))) {
      sql(as("app", owner), "SELECT outbox.append('A', 'order.placed', '{}')");

      await()
          .until(
              () -> sql(as("worker", owner), confirming("SELECT source FROM inbox.take('ship')")),
              List.of("order-desk")::equals);
      assertThat(
              sql(
                  as("app", owner),
                  "SELECT kind FROM outbox.read_events('A'), outbox.read_flow('A', 'order')"))
          .containsExactly("order.placed");
      assertThatThrownBy(() -> sql(as("app", owner), "SELECT outbox.erase('A')"))
          .hasMessageContaining("permission denied for function erase");
      assertThat(sql(as("worker", owner), "SELECT outbox.erase('A')")).containsExactly("2");
    }
    assertThat(sql(owner, "SELECT nspname FROM pg_namespace WHERE nspname ~ 'box'"))
        .containsExactlyInAnyOrder("outbox", "inbox", "inbox_order_desk", "inbox_stock");
  }

  /** Only in its own process does the launcher lack the services' classes and read their jars. */
  @Test
  void launcherPrintsTheSameScriptInItsOwnProcess() throws Exception {
    write(ON_SERVER);
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Dinorder.home=" + StackTest.HOME,
                "-jar",
                StackTest.HOME.resolve("launcher/target/launcher.jar").toString(),
                "schema",
                "--node=" + folder)
            .redirectErrorStream(true)
            .start();

    assertThat(process.getInputStream()).asString(UTF_8).contains(run("schema").ok());
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void scriptUpgradesTheSchemasOfARelease() throws Exception {
    var owner = newDatabase();
    var released = StackTest.HOME.resolve("testing/system-tests/src/test/released/0.2/schema");
    for (var name : List.of("producer.sql", "consumer.sql", "source.sql")) {
      sql(owner, Files.readString(released.resolve(name)));
    }
    write(ON_SERVER);

    sql(owner, run("schema", "--grant=service").ok());

    var versions = new ArrayList<String>();
    for (var schema : sql(owner, "SELECT nspname FROM pg_namespace WHERE nspname ~ '^inbox'")) {
      versions.addAll(sql(owner, "SELECT schema_version FROM %s.identity".formatted(schema)));
    }
    assertThat(versions).hasSize(3).containsOnly(versions.getFirst());
    start(as("service", owner)).close();
  }

  @Test
  void upstreamsSchemaOfAnotherRoleIsRefusedByScriptAndNode() throws Exception {
    var owner = newDatabase();
    write("name: order-desk");
    sql(owner, run("schema").ok());
    sql(as("inorder", owner), "CREATE SCHEMA inbox_order_desk AUTHORIZATION app");
    sql(as("app", owner), "GRANT ALL ON SCHEMA inbox_order_desk TO PUBLIC");
    write(ON_SERVER);

    assertThatThrownBy(() -> sql(owner, run("schema").ok()))
        .hasMessageContaining("belongs to the role app");
    try (var ignored = start(owner)) {
      assertThat(
              sql(owner, "SELECT tablename FROM pg_tables WHERE schemaname = 'inbox_order_desk'"))
          .isEmpty();
    }
  }

  @Test
  void roleThatTheNodeMayNotGrantStopsTheStartWithTheRemedy() throws Exception {
    var owner = newDatabase();
    write(ON_SERVER.replace(", roles: [worker]", ""));
    sql(owner, run("schema", "--grant=service").ok());
    write(ON_SERVER);

    assertThatThrownBy(() -> start(as("service", owner)))
        .hasMessageContainingAll("the role worker may not take events", "inorder schema");

    start(owner).close();
    assertThat(sql(as("worker", owner), confirming("SELECT source FROM inbox.take('ship')")))
        .isEmpty();
  }

  private void write(String text) throws IOException {
    Files.writeString(folder.resolve("inorder.yaml"), text);
    Files.writeString(
        Files.createDirectories(folder.resolve("flows")).resolve("order.yaml"), "type: order");
  }

  /** Only the node gets the variable, so the commands must do without it. */
  private Node start(String variable) {
    var file = NodeFile.read(folder, new Settings(Map.of("NODE_TEST_DATABASE", variable)));
    var kit = new KitTelemetry(() -> {}, Optional.empty());
    return Node.start(NodeSettings.from(file), InstantSource.system(), kit);
  }

  private CommandRun run(String... arguments) {
    return CommandRun.execute(
        Stream.concat(Stream.of(arguments), Stream.of("--node=" + folder)).toList());
  }

  private static String newDatabase() {
    var name = "db" + UUID.randomUUID().toString().replace("-", "");
    SERVER.query("CREATE DATABASE %s OWNER migrator".formatted(name));
    return as("migrator", SERVER.url().replace("/postgres?", "/" + name + "?"));
  }

  private static String as(String role, String url) {
    return url.replaceFirst("user=\\w+", "user=" + role);
  }

  /** The first column of the rows, if there are any. */
  private static List<String> sql(String url, String text) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      List<String> values = new ArrayList<>();
      if (statement.execute(text)) {
        for (var rows = statement.getResultSet(); rows.next(); ) {
          values.add(rows.getString(1));
        }
      }
      return values;
    }
  }
}
