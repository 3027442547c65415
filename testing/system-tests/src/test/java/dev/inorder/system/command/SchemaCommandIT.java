package dev.inorder.system.command;

import static dev.inorder.fixtures.Takes.confirming;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.system.CommandRun;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import dev.inorder.system.release.ReleasedData;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scripts of {@code inorder schema}, run by psql. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Processes({})
@Tag("proof")
class SchemaCommandIT extends StackTest {
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off");
  private static final List<String> SERVICES = List.of("producer", "consumer");
  private static final String USERS_OBJECTS =
      """
      CREATE VIEW public.backlog AS SELECT * FROM producer.outbox WHERE accepted = 0;
      CREATE VIEW public.waiting AS SELECT flow_id FROM consumer.inbox WHERE state = 'pending';
      GRANT SELECT ON producer.outbox, consumer.inbox TO pg_monitor;
      """;

  @BeforeAll
  static void createRoles() {
    SERVER.query("CREATE USER migrator; CREATE USER service; CREATE USER app");
  }

  @AfterAll
  static void stopServer() {
    SERVER.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"outbox", "order", "My \"订单\", 'x' \\ ${a} $ddl$ $inorder$ %s :b;\n--"})
  void freshSchemaEqualsTheServices(String name) throws IOException {
    for (var service : SERVICES) {
      var scripted = newDatabase();
      var served = newDatabase();
      var script = script(service, "--schema=" + name);
      assertThat(script)
          .doesNotContain("${")
          .contains("version " + schemaOf(service).version() + ".");

      psql(scripted, script);
      open(served, name, service).close();

      assertThat(dump(scripted)).contains("CREATE TRIGGER").isEqualTo(dump(served));
      try (var database = open(scripted, name, service)) {
        assertThat(UUID.fromString(database.identity())).hasToString(database.incarnation());
      }
    }
  }

  @Test
  void eachRunGeneratesAnIdAndKeepsTheSearchPath() throws IOException {
    var script = script("producer");
    var check = "SHOW search_path; SELECT id FROM outbox.identity;";
    var first = psql(newDatabase(), "SET search_path = mine, public;" + script + check);
    var second = psql(newDatabase(), "SET search_path = mine, public;" + script + check);

    assertThat(List.of(first, second))
        .doesNotHaveDuplicates()
        .allMatch(s -> s.startsWith("mine, public\n"));
  }

  @Test
  void upgradedReleaseEqualsTheServicesWithUsersObjectsAndSecondSource() throws Exception {
    var scripted = release();
    var served = release();

    psql(scripted, script("producer", "--schema=producer", "--from=1"));
    psql(scripted, script("consumer", "--schema=consumer", "--from=1"));
    open(served, "producer", "producer").close();
    open(served, "consumer", "consumer").close();
    open(served, "consumer_" + ReleasedData.SECOND_SOURCE.replace('-', '_'), "consumer").close();

    assertThat(dump(scripted)).isEqualTo(dump(served));
    var counts = "SELECT count(*) FROM public.backlog; SELECT count(*) FROM public.waiting";
    assertThat(psql(scripted, counts)).isEqualTo("6\n2");
  }

  @Test
  void scriptUpgradesAnOlderSourceBesideASchemaThatNeedsThisRelease() throws IOException {
    var owner = newDatabase();
    psql(owner, script("consumer"));
    psql(owner, "UPDATE inbox.identity SET version = schema_version, oldest_release = '0.5'");
    var released = StackTest.HOME.resolve("testing/system-tests/src/test/released/0.4/schema");
    psql(owner, Files.readString(released.resolve("source.sql")));

    psql(owner, script("consumer", "--from=19"));

    var source = psql(owner, "SELECT nspname FROM pg_namespace WHERE nspname ~ '^inbox_'");
    assertThat(psql(owner, "SELECT schema_version FROM %s.identity".formatted(source)))
        .isEqualTo("" + schemaOf("consumer").version());
  }

  /** Loading only the rows of an older dump leaves the new columns at their defaults. */
  @Test
  void tablesWithTheIdentityOfAnOlderDumpAreUpgradedAgain() throws IOException {
    for (var service : SERVICES) {
      var owner = newDatabase();
      psql(owner, script(service, "--schema=mine"));
      psql(owner, "UPDATE mine.identity SET schema_version = DEFAULT");

      open(owner, "mine", service).close();

      assertThat(psql(owner, "SELECT schema_version FROM mine.identity"))
          .isEqualTo("" + schemaOf(service).version());
    }
  }

  @Test
  void serviceThatMayNotMigrateNamesTheScriptAndRunsAfterIt() throws Exception {
    var owner = release();
    var role = "user" + UUID.randomUUID().toString().substring(0, 8);
    psql(
        owner,
        """
        CREATE USER %1$s; GRANT USAGE ON SCHEMA producer TO %1$s;
        GRANT ALL ON ALL TABLES IN SCHEMA producer TO %1$s;
        """
            .formatted(role));
    var url = as(role, owner);
    assertThatThrownBy(() -> open(url, "producer", "producer"))
        .hasMessageContainingAll(
            "schema producer has version 1", "inorder schema SERVICE --from 1");

    for (var service : SERVICES) {
      psql(owner, script(service, "--schema=" + service, "--from=1", "--grant=" + role));
    }
    start(in(url, "producer"), in(url, "consumer"));

    await()
        .untilAsserted(
            () -> assertThat(consumer().get("/projection/unsent").status()).isEqualTo(200));
    assertThat(consumer().get("/sources").body().path("sources")).hasSize(2);
  }

  @Test
  void eventsFlowThroughServicesThatMayCreateNothing() throws IOException {
    var owner = newDatabase();
    psql(owner, "ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC");
    psql(owner, "CREATE SCHEMA outbox CREATE TABLE mine (secret text)");
    psql(owner, script("producer", "--grant=service") + script("consumer", "--grant=service"));
    psql(
        owner,
        "GRANT USAGE ON SCHEMA outbox, inbox TO app; GRANT EXECUTE ON FUNCTION outbox.append, inbox.take TO app");
    var before = dump(owner);
    var service = as("service", owner);
    start(in(service, "outbox"), in(service, "inbox"));
    assertThat(producer().put("/flow-types/order", "type: order").status()).isEqualTo(201);
    assertThat(consumer().put("/flow-types/order", "type: order").status()).isEqualTo(201);
    assertThat(consumer().put("/subscriptions/stock", "{}").status()).isEqualTo(201);

    var paid = "{\"kind\":\"order.paid\",\"payload\":{}}";
    assertThat(producer().post("/flows/A/advance?event_id=new", paid).status()).isEqualTo(201);

    awaitTaken(owner, "A|1");
    assertThat(psql(as("app", owner), "SELECT outbox.append('A', 'order.shipped')")).isEqualTo("2");
    awaitTaken(owner, "A|2");
    assertThat(dump(owner)).isEqualTo(before);
    assertThatThrownBy(() -> psql(service, "TABLE outbox.mine"))
        .hasMessageContaining("permission denied");
    assertSecondSourceNeedsItsScript(owner);
  }

  private void assertSecondSourceNeedsItsScript(String owner) throws IOException {
    var source = ReleasedData.SECOND_SOURCE;
    var refused = consumer().put("/sources/" + source, "{}");
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.body().path("detail").asText())
        .contains("permission denied", "inorder schema");

    psql(owner, script("consumer", "--source=" + source, "--grant=service"));

    var event =
        """
        {"event_id":"B1","flow_id":"B","seq":1,"kind":"order.paid","schema":1,"payload":{}}\
        """;
    assertThat(consumer().post("/inbox?source=" + source, event).status()).isEqualTo(202);
    awaitTaken(owner, "B|1");
  }

  @Test
  void serviceThatOwnsNothingRaisesASequenceOrLeavesItToTheNextInsert() throws IOException {
    var owner = newDatabase();
    psql(
        owner,
        script("producer", "--grant=service") + "INSERT INTO outbox.late_mark VALUES (7, 'a');");
    var service = as("service", owner);
    var sequence = "outbox.outbox_position_seq";

    open(service, "outbox", "producer").close();
    assertThat(psql(owner, "SELECT nextval('%s')".formatted(sequence))).isEqualTo("8");

    psql(
        owner,
        "ALTER SEQUENCE %1$s RESTART; REVOKE UPDATE ON %1$s FROM service".formatted(sequence));
    open(service, "outbox", "producer").close();
    assertThat(psql(owner, "SELECT is_called FROM " + sequence)).isEqualTo("f");
  }

  @Test
  void scriptRefusesASourcesSchemaThatAnotherRoleHasCreated() throws IOException {
    var owner = newDatabase();
    psql(owner, script("consumer"));
    var schema = "inbox_" + ReleasedData.SECOND_SOURCE.replace('-', '_');
    psql(
        as("inorder", owner),
        "CREATE SCHEMA %1$s AUTHORIZATION app; GRANT ALL ON SCHEMA %1$s TO PUBLIC"
            .formatted(schema));

    assertThatThrownBy(
            () -> psql(owner, script("consumer", "--source=" + ReleasedData.SECOND_SOURCE)))
        .hasMessageContaining(schema + " belongs to the role app");
  }

  @Test
  void scriptCallsNoFunctionThatAnotherRoleHasPutOnTheSearchPath() throws IOException {
    var owner = newDatabase();
    psql(owner, "GRANT CREATE ON SCHEMA public TO app");
    psql(
        as("app", owner),
        "CREATE FUNCTION quote_ident(name) RETURNS text LANGUAGE plpgsql AS $$ BEGIN RAISE 'ran'; END $$");

    psql(owner, script("consumer", "--grant=service"));

    assertThat(psql(owner, "SELECT schema_version FROM inbox.identity"))
        .isEqualTo("" + schemaOf("consumer").version());
  }

  @Test
  void sourceOfAnotherOwnerIsRefusedBecauseTakeWouldIgnoreIt() throws IOException {
    var owner = newDatabase();
    psql(owner, script("consumer"));
    var other = as("inorder", owner);
    var schema = "inbox_" + ReleasedData.SECOND_SOURCE.replace('-', '_');
    var message = schema + " must be created by migrator";

    assertThatThrownBy(() -> open(other, schema, "consumer"))
        .hasMessageContaining(message)
        .hasMessageEndingWith("--source");
    assertThatThrownBy(
            () -> psql(other, script("consumer", "--source=" + ReleasedData.SECOND_SOURCE)))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SELECT | producer                          | creates new tables; generate it with inorder schema producer --from
          UPDATE outbox.identity SET version = 1, schema_version = 1 | producer --from=2 | but this script upgrades version 2
          SELECT | consumer --schema=outbox          | belongs to another service than the consumer
          SELECT | consumer --schema=outbox --from=1 | belongs to another service than the consumer
          SELECT | consumer --from=1                 | the schema inbox is missing
          SELECT | consumer --schema=public --from=1 | has no Inorder tables to upgrade
          SELECT | consumer --grant=nobody           | role "nobody" does not exist
          SET TRANSACTION ISOLATION LEVEL SERIALIZABLE | producer --from=1 | needs read committed
          """)
  void scriptRefusesAnotherVersionOrService(String before, String arguments, String message)
      throws IOException {
    var owner = newDatabase();
    psql(owner, script("producer"));

    assertThatThrownBy(() -> psql(owner, before + ";" + script(arguments.split(" "))))
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          relay                   | must be producer or consumer
          producer --from=0       | --from is 0, but must be from 1 to
          producer --from=999     | --from is 999
          producer --schema=      | --schema has 0 bytes
          producer --grant=订单订单订单订单订单订单订单订单订单订单订单 | --grant has 66 bytes
          producer --grant=public | name a role
          producer --source=x     | only to the consumer
          consumer --source=X     | must be a lower-case UUID
          consumer --schema=longer_than_twenty_six_bytes --source=1ba75bdb-67d0-40af-965d-4caadd4c52d1 | exceeds 63 bytes
          """)
  void badArgumentsPrintNoScript(String arguments, String message) {
    var run = run(arguments.split(" "));

    assertThat(run.exitCode()).isEqualTo(2);
    assertThat(run.output()).isEmpty();
    assertThat(run.errors()).contains(message).hasLineCount(1);
  }

  private void start(String producer, String consumer) {
    stack.start(Service.PRODUCER, Map.of("PRODUCER_DB", producer));
    stack.start(Service.CONSUMER, Map.of("CONSUMER_DB", consumer));
    stack.start(Service.RELAY);
  }

  private static void awaitTaken(String database, String event) {
    var take = confirming("SELECT flow_id, seq FROM inbox.take('stock')");
    await().untilAsserted(() -> assertThat(psql(as("app", database), take)).isEqualTo(event));
  }

  /** The URL of a database with the release's tables, and a user's views and grants on them. */
  private String release() throws IOException, SQLException {
    var url = ReleasedData.installed(Engine.POSTGRES, folder).producer();
    var database = url.replaceFirst("&currentSchema=.*", "");
    psql(database, USERS_OBJECTS);
    return database;
  }

  /** The URL of an empty database for its owner, who is no superuser. */
  private static String newDatabase() {
    var name = "db" + UUID.randomUUID().toString().replace("-", "");
    SERVER.query("CREATE DATABASE %s OWNER migrator".formatted(name));
    return as("migrator", SERVER.url().replace("/postgres?", "/" + name + "?"));
  }

  private static String as(String role, String url) {
    return url.replaceFirst("user=\\w+", "user=" + role);
  }

  private static String in(String url, String schema) {
    var quoted = '"' + schema.replace("\"", "\"\"") + '"';
    return url + "&currentSchema=" + URLEncoder.encode(quoted, UTF_8);
  }

  private static PostgresDatabase open(String url, String schema, String service) {
    return PostgresDatabase.open(
        in(url, schema), schemaOf(service), InstantSource.system(), ignored -> {});
  }

  private static Schema schemaOf(String service) {
    return service.equals("producer") ? ProducerSchema.POSTGRES : ConsumerSchema.POSTGRES;
  }

  private static CommandRun run(String... arguments) {
    return CommandRun.execute(Stream.concat(Stream.of("schema"), Stream.of(arguments)).toList());
  }

  private static String script(String... arguments) {
    return run(arguments).ok();
  }

  /** The file is not in the test's folder, because psql may run as another user. */
  private static String psql(String url, String sql) throws IOException {
    var file = Files.writeString(Files.createTempFile("inorder-schema-", ".sql"), sql);
    try {
      assertThat(file.toFile().setReadable(true, false)).isTrue();
      return SERVER.client("psql", dbname(url), "-1qAtX", "-vON_ERROR_STOP=1", "--file=" + file);
    } finally {
      Files.delete(file);
    }
  }

  /** Without the random key that newer versions of pg_dump add. */
  private static String dump(String url) {
    return SERVER
        .client("pg_dump", dbname(url), "--schema-only")
        .replaceAll("(?m)^\\\\(un)?restrict .*", "");
  }

  private static String dbname(String url) {
    return "--dbname=" + url.substring("jdbc:".length());
  }
}
