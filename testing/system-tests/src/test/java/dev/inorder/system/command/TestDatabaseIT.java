package dev.inorder.system.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.system.CommandRun;
import dev.inorder.system.api.ServedNode;
import dev.inorder.system.handlers.Jdbc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The script of {@code inorder schema --test}, run by a role that only owns its database. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
@SuppressWarnings("NullAway.Init")
class TestDatabaseIT {
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off");
  private static final String READS_ITSELF = "upstreams: { shop: { from: beginning } }";
  private static final String ORDER =
      """
      type: order
      initial: new
      states:
        new: { on: { placed: open } }
        open: { on: { reminded: open }, after: { 1d: reminded } }
      events:
        placed: { 1: { description: "it's $test$ $node$ @inbox@ \\\\ 订单" } }
        reminded: { 1: { required: [note] }, 2: {} }
      """;
  private static final String PLACE = "SELECT outbox.append('A', 'order.placed')";
  private static final String TAKE =
      "SELECT concat_ws(' ', source, flow_id, seq, kind, payload) FROM inorder_test.take(?, '{order.*}')";

  @TempDir private Path folder;

  @BeforeAll
  static void createRole() {
    SERVER.query("CREATE USER tester");
  }

  @AfterAll
  static void stopServer() {
    SERVER.close();
  }

  @Test
  void copyOfATemplateAppendsAndResets() throws Exception {
    var template = prepared(READS_ITSELF);
    var copy = newDatabase(template);

    assertThat(sql(copy, PLACE)).containsExactly("1");
    assertThat(sql(copy, "SELECT outbox.erase('A')")).containsExactly("2");
    sql(copy, "SELECT inorder_test.reset()");

    assertThat(sql(copy, "SELECT kind FROM inorder_test.appended")).isEmpty();
    assertThat(sql(copy, PLACE)).containsExactly("1");
    assertThat(sql(copy, "SELECT outbox.erase('A')")).containsExactly("2");
  }

  @Test
  void eachSubscriptionTakesOwnAndDeliveredEventsOnceAndInOrder() throws Exception {
    var database =
        prepared("upstreams: { shop: { from: now }, web: { url: '${UNSET}', from: now } }");
    var deliver = "SELECT inorder_test.deliver(NULL, 'A', ?, '{\"a\":1}', 1, NULL)";
    sql(database, deliver, "order.placed");
    sql(database, "SELECT outbox.append('A', 'order.placed', '{\"payload\":{\"schema\":2}}')");
    sql(database, deliver, "order.@erased");

    for (var subscription : List.of("first", "second")) {
      assertThat(sql(database, TAKE, subscription))
          .containsExactly("web A 1 order.placed {\"a\":1}");
      assertThat(sql(database, TAKE, subscription))
          .containsExactly("shop A 1 order.placed {\"payload\":{\"schema\":2}}");
      assertThat(sql(database, TAKE, subscription)).isEmpty();
    }
  }

  @Test
  void nodeThatDoesNotReadItselfTakesNoOwnEvent() throws Exception {
    var database = prepared("schemas: { outbox: order, inbox: user }");
    sql(database, "SELECT \"order\".append('A', 'order.placed')");

    assertThat(sql(database, "SELECT kind FROM inorder_test.appended")).hasSize(1);
    assertThat(sql(database, TAKE, "first")).isEmpty();
  }

  @Test
  void timeoutFiresOnceWithItsSchemaVersion() throws Exception {
    var database = prepared(READS_ITSELF);
    var fire = "SELECT inorder_test.append_timeout('A')";
    sql(database, PLACE);
    sql(database, fire);

    assertThat(sql(database, "SELECT kind || schema FROM inorder_test.appended WHERE seq = 2"))
        .containsExactly("order.reminded2");
    assertThatThrownBy(() -> sql(database, fire)).hasMessageContaining("no running timeout");
  }

  @Test
  void secondRunReplacesTheFlowTypes() throws Exception {
    var database = newDatabase("template1");
    var script = script(ORDER, READS_ITSELF);
    execute(database, CommandRun.execute(List.of("schema", "--node", folder.toString())).ok());
    execute(database, script);
    sql(database, PLACE);

    execute(
        database, script("{ type: order, initial: a, states: { a: { on: { made: a } } } }", ""));

    assertThatThrownBy(() -> sql(database, PLACE)).hasMessageContaining("order.placed");
    assertThat(sql(database, "SELECT outbox.append('A', 'order.made')")).containsExactly("1");
  }

  @Test
  void databaseOfANodeIsRefusedAndKeepsItsEvents() throws Exception {
    var database = newDatabase("template1");
    try (var node = startNode(database)) {
      node.append("A", "placed", "{}");
    }

    assertThatThrownBy(() -> execute(database, script(ORDER, READS_ITSELF)))
        .hasMessageContaining("Inorder has run on the schema");
    assertThat(sql(database, "SELECT count(*) FROM outbox.outbox")).containsExactly("1");
    assertThat(sql(database, "SELECT 1 FROM pg_namespace WHERE nspname = 'inorder_test'"))
        .isEmpty();
  }

  @Test
  void usersSchemaOfTheSameNameIsKept() throws Exception {
    var database = newDatabase("template1");
    execute(database, "CREATE SCHEMA inorder_test; CREATE TABLE inorder_test.mine AS SELECT 1");

    assertThatThrownBy(() -> execute(database, script(ORDER, "")))
        .hasMessageContaining("\"inorder_test\" already exists");
    assertThat(sql(database, "TABLE inorder_test.mine")).containsExactly("1");
  }

  @Test
  void nodeRefusesTheDatabaseOfTests() throws Exception {
    var database = prepared(READS_ITSELF);

    assertThatThrownBy(() -> startNode(database).close())
        .hasStackTraceContaining("prepared for tests");
    assertThat(sql(database, PLACE)).containsExactly("1");
  }

  @Test
  void restoredDumpCannotBeReset() throws Exception {
    var restored = newDatabase("template1");
    var source = "--dbname=" + url(prepared(READS_ITSELF)).substring("jdbc:".length());
    var dump = SERVER.client("pg_dump", source, "--inserts");
    execute(restored, dump.replaceAll("(?m)^\\\\(un)?restrict .*", ""));

    assertThatThrownBy(() -> sql(restored, "SELECT inorder_test.reset()"))
        .hasMessageContaining("restored from a dump");
  }

  @Test
  void faultyFlowTypeIsNamed() {
    assertThatThrownBy(() -> script("{ type: order, state: {} }", ""))
        .hasMessageContaining("order.yaml");
  }

  private ServedNode startNode(String database) throws IOException {
    var lines = "database: \"%s\"".formatted(url(database));
    return ServedNode.start(folder, "shop", lines, InstantSource.system());
  }

  private String prepared(String lines) throws IOException, SQLException {
    var database = newDatabase("template1");
    execute(database, script(ORDER, lines));
    return database;
  }

  private String script(String type, String lines) throws IOException {
    Files.writeString(Files.createDirectories(folder.resolve("flows")).resolve("order.yaml"), type);
    Files.writeString(folder.resolve("inorder.yaml"), "name: shop\ndatabase: ${UNSET}\n" + lines);
    return CommandRun.execute(List.of("schema", "--test", "--node", folder.toString())).ok();
  }

  private static String newDatabase(String template) {
    var name = "db" + UUID.randomUUID().toString().replace("-", "");
    SERVER.query("CREATE DATABASE %s OWNER tester TEMPLATE %s".formatted(name, template));
    return name;
  }

  private static String url(String database) {
    return SERVER
        .url()
        .replace("/postgres?", "/" + database + "?")
        .replaceFirst("user=\\w+", "user=tester");
  }

  private static void execute(String database, String script) throws SQLException {
    try (var connection = DriverManager.getConnection(url(database));
        var statement = connection.createStatement()) {
      statement.execute(script);
    }
  }

  private static List<String> sql(String database, String statement, Object... arguments)
      throws SQLException {
    try (var connection = DriverManager.getConnection(url(database))) {
      return Jdbc.run(connection, statement, arguments);
    }
  }
}
