package dev.inorder.system.release;

import static dev.inorder.fixtures.Takes.confirming;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.TestSize;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.CommandRun;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The releases' schema scripts and grants, and the previous release's library, on the current
 * schema.
 */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Processes({})
@Tag("proof")
class ReleasedSqlIT extends StackTest {
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off");

  private static final String APPENDS =
      """
      SELECT outbox.append('s', 'log.text', '{"a": 1.50}')
      UNION ALL SELECT outbox.append('s', 'log.json', '{"a":2}'::json, 's2', 1, 1, NULL)
      UNION ALL SELECT outbox.append(flow_id => 's', kind => 'log.jsonb', payload => '{"a":3}'::jsonb,
        event_id => 's3', expected_seq => 2, schema => 2, traceparent => 'malformed')
      UNION ALL SELECT outbox.append('s', 'log.empty', expected_seq => 3)
      """;

  /** How a database got the current schema. */
  enum Origin {
    NEW,
    UPGRADED_BY_SCRIPT,
    UPGRADED_BY_SERVICES
  }

  @BeforeAll
  static void createRoles() {
    SERVER.query("CREATE USER migrator; CREATE USER service; CREATE USER app");
  }

  @AfterAll
  static void stopServer() {
    SERVER.close();
  }

  /** An upgraded database is also compared with a new one. */
  static Stream<Arguments> origins() {
    var origins =
        TestSize.of(
            List.of(Origin.values()),
            List.of(Origin.UPGRADED_BY_SCRIPT, Origin.UPGRADED_BY_SERVICES));
    return Stream.of(Release.values())
        .flatMap(release -> origins.stream().map(origin -> Arguments.of(release, origin)));
  }

  static List<Release> releasesWithNodes() {
    return Release.since(Release.V0_3);
  }

  @ParameterizedTest
  @MethodSource("origins")
  void releasedApplicationWorksWithOnlyTheReleasedGrants(Release release, Origin origin)
      throws Exception {
    var database = prepare(release, origin);
    start(release, as(origin == Origin.UPGRADED_BY_SERVICES ? "migrator" : "service", database));

    assertThat(describe(database))
        .as("the same objects and rights as in a new database")
        .containsExactlyInAnyOrderElementsOf(describe(prepare(release, Origin.NEW)));
    callFunctions(as("app", database));
    if (release.compareTo(Release.V0_4) >= 0) {
      readFlow(as("app", database));
    }
    if (release.compareTo(Release.V0_3) >= 0) {
      subscribeAndErase(as("app", database));
    }
    if (release == Release.latest()) {
      addTimeout(release);
      runReleasedClient(release, as("app", database));
    }
  }

  @Test
  void upgradeKeepsViewsOnTheFunctionsAndGrantOptions() throws Exception {
    var release = Release.V0_2;
    var url = emptyDatabase();
    release.run(url, "schema/producer.sql", "schema/consumer.sql", "grants.sql");
    ReleasedData.execute(
        url,
        """
        CREATE VIEW taken AS SELECT * FROM inbox.take('lines', 5);
        CREATE VIEW appended AS SELECT outbox.append('s', 'log.text', '{}'::jsonb, schema => 0);
        GRANT SELECT ON taken, appended TO app;
        GRANT EXECUTE ON FUNCTION inbox.take TO app WITH GRANT OPTION
        """);

    ReleasedData.execute(url, script("producer", release.from("producer")));
    ReleasedData.execute(url, script("consumer", release.from("consumer")));

    var app = as("app", url);
    assertThatThrownBy(() -> Release.rows(app, "TABLE taken"))
        .hasMessageContaining("subscription 'lines' does not exist");
    assertThatThrownBy(() -> Release.rows(app, "TABLE appended"))
        .hasMessageContaining("schema is 0");
    var grants =
        "SELECT has_function_privilege('inbox.take'::regproc, 'EXECUTE WITH GRANT OPTION'), has_function_privilege('public', 'inbox.take'::regproc, 'EXECUTE')";
    assertThat(Release.rows(app, grants)).containsExactly("t f");
  }

  @Test
  void appendWorksAfterAnUpgradeIfOnlyTheOutboxHasAnotherOwner() throws Exception {
    var release = Release.V0_3;
    var url = emptyDatabase();
    release.run(url, "schema/producer.sql", "schema/consumer.sql", "grants.sql");
    var superuser = as("inorder", url);
    ReleasedData.execute(
        superuser,
        """
        ALTER TABLE outbox.outbox_log OWNER TO service; GRANT USAGE ON SCHEMA outbox TO service;
        GRANT ALL ON outbox.outbox_log TO migrator
        """);

    ReleasedData.execute(superuser, script("producer", release.from("producer")));
    ReleasedData.execute(superuser, script("consumer", release.from("consumer")));

    assertThat(
            Release.rows(
                superuser,
                "SELECT proname FROM pg_proc WHERE proowner = 'inorder'::regrole AND pronamespace::regnamespace::text ~ '^(in|out)box'"))
        .as("functions that the owner could not replace in the next upgrade")
        .isEmpty();
    start(release, superuser);
    assertThat(Release.rows(as("app", url), APPENDS)).containsExactly("1", "2", "3", "4");
  }

  @ParameterizedTest
  @MethodSource("releasesWithNodes")
  void nodeScriptUpgradesTheReleasedOneToWhatItCreatesAnew(Release release) throws Exception {
    var file =
        Files.writeString(
            folder.resolve("inorder.yaml"),
            "{name: billing, database: 'postgres://localhost/billing', upstreams: {library: {url: 8081, from: now}}}");
    var script = script("--node=" + file, "--app=app", "--eraser=app");
    var upgraded = emptyDatabase();
    release.run(upgraded, "schema/node.sql");
    var created = emptyDatabase();

    ReleasedData.execute(upgraded, script);
    ReleasedData.execute(created, script);

    assertThat(describe(upgraded)).containsExactlyInAnyOrderElementsOf(describe(created));
  }

  /** The library must be able to read a definition that has one. */
  private void addTimeout(Release release) throws IOException {
    var timed =
        Files.readString(release.file("flows/order.yaml"))
            .replace("{ on: { item_added", "{ after: { 1h: cancelled }, on: { item_added");
    assertThat(producer().put("/flow-types/order", timed).body().path("result").asText())
        .isEqualTo("updated");
  }

  private void callFunctions(String app) throws SQLException {
    assertThat(Release.rows(app, APPENDS)).containsExactly("1", "2", "3", "4");
    awaitLag("lines", 4);
    assertThat(columnsOf(app, "SELECT * FROM inbox.take('lines')"))
        .containsExactly(
            "source text",
            "flow_id text",
            "seq int8",
            "event_id text",
            "kind text",
            "schema int4",
            "payload json");
    assertThat(columnsOf(app, "SELECT * FROM inbox.take_with_context('lines')"))
        .hasSize(10)
        .endsWith("payload json", "committed_at timestamptz", "traceparent text", "attempt int4");
    var source = producer().get("/epoch").body().path("source").asText();
    var fails =
        """
        SELECT inbox.fail('lines', 's', 1, 'no'), inbox.fail('lines', 's', 9, 'no'),
          inbox.fail(subscription => 'lines', flow_id => 's', seq => 1, error => 'no', source => '%s')
        """
            .formatted(source);
    assertThat(Release.rows(app, fails)).containsExactly("t f t");

    var take =
        """
        SELECT source, flow_id, seq, kind, schema, payload FROM inbox.take(subscription => 'lines', max_events => 2)
        """;
    List<String> taken = new ArrayList<>();
    await().until(() -> taken.addAll(Release.rows(app, confirming(take))) && taken.size() >= 4);
    assertThat(taken)
        .containsExactly(
            source + " s 1 log.text 1 {\"a\":1.50}",
            source + " s 2 log.json 1 {\"a\":2}",
            source + " s 3 log.jsonb 2 {\"a\":3}",
            source + " s 4 log.empty 1 {}");
  }

  private static void readFlow(String app) throws SQLException {
    assertThat(
            Release.rows(
                app,
                "SELECT seq, state, legal FROM outbox.read_flow(flow_id => 's', type => 'log')"))
        .containsExactly("4 open null");
    var events =
        "SELECT seq, event_id, kind, schema, payload FROM outbox.read_events(flow_id => 's', after_seq => 1)";
    assertThat(Release.rows(app, events))
        .hasSize(3)
        .startsWith("2 s2 log.json 1 {\"a\":2}", "3 s3 log.jsonb 2 {\"a\":3}");
  }

  private void subscribeAndErase(String app) throws SQLException {
    var subscribe = "SELECT inbox.subscribe('forget', ARRAY['log.@erased'], start => 'now')";
    assertThat(Release.rows(app, subscribe)).containsExactly("created");
    var dryRun =
        "SELECT outbox.erase(flow_id => 's', actor => 'anna', reason => 'asked', dry_run => true)";
    assertThat(Release.rows(app, dryRun)).containsExactly("5");
    assertThat(Release.rows(app, "SELECT outbox.erase('s')")).containsExactly("5");
    awaitLag("forget", 1);
    // The lag also counts an applied event that is not queued yet.
    await()
        .untilAsserted(() ->
            assertThat(Release.rows(app, "SELECT flow_id, seq, kind FROM inbox.peek('forget')"))
                .containsExactly("s 5 log.@erased"));
  }

  private void runReleasedClient(Release release, String app) throws Exception {
    var output = folder.resolve("client.log");
    var process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                releasedClassPath(release),
                release.file("ReleasedClient.java").toString(),
                app,
                producer().url().toString(),
                consumer().url().toString())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      process.waitFor(2, TimeUnit.MINUTES);
    } finally {
      process.destroyForcibly();
    }
    assertThat(Files.readAllLines(output))
        .as(Files.readString(output))
        .filteredOn(line -> line.startsWith("> "))
        .containsExactly(
            "> seq 1",
            "> seq 1",
            "> refused IN400",
            "> refused IN409",
            "> refused IN412",
            "> refused IN422",
            "> Applied[eventId=j2, seq=2]",
            "> handled j1 order.placed {\"total\":12.50}",
            "> handled j2 order.paid {}",
            "> subscribed 201",
            "> verified j2 paid 0");
    awaitLag("stock", 0);
  }

  /** The released jars, and the producer's third-party libraries, which include theirs. */
  private static String releasedClassPath(Release release) throws IOException {
    try (var released = Files.list(release.file("jars"));
        var current = Files.list(HOME.resolve("producer-service/target/lib"))) {
      var thirdParty = current.filter(jar -> !jar.getFileName().toString().contains("SNAPSHOT"));
      return Stream.concat(released, thirdParty)
          .map(Path::toString)
          .collect(joining(File.pathSeparator));
    }
  }

  /** Returns the owner's URL. Upgraded databases get the grants before the upgrade. */
  private static String prepare(Release release, Origin origin) throws IOException, SQLException {
    var url = emptyDatabase();
    if (origin == Origin.NEW) {
      ReleasedData.execute(url, script("producer") + script("consumer"));
      ReleasedData.execute(url, script("consumer", "--source=" + Release.SECOND_SOURCE));
    } else {
      release.run(url, "schema/producer.sql", "schema/consumer.sql", "schema/source.sql");
    }
    release.run(url, "grants.sql");
    if (origin == Origin.UPGRADED_BY_SCRIPT) {
      ReleasedData.execute(url, script("producer", release.from("producer")));
      ReleasedData.execute(url, script("consumer", release.from("consumer")));
    }
    return url;
  }

  private static String emptyDatabase() {
    var name = "db" + UUID.randomUUID().toString().replace("-", "");
    SERVER.query("CREATE DATABASE %s OWNER migrator".formatted(name));
    return as("migrator", SERVER.url().replace("/postgres?", "/" + name + "?"));
  }

  private void start(Release release, String url) {
    var flows = release.file("flows").toString();
    var data = Release.in(url);
    stack.start(Service.PRODUCER, Map.of("PRODUCER_DB", data.producer(), "PRODUCER_FLOWS", flows));
    var source = producer().get("/epoch").body().path("source").asText();
    stack.start(
        Service.CONSUMER,
        Map.of(
            "CONSUMER_DB",
            data.consumer(),
            "CONSUMER_FLOWS",
            flows,
            "CONSUMER_SOURCES",
            source + "," + Release.SECOND_SOURCE));
    stack.start(Service.RELAY);
    for (var kinds : Map.of("lines", "log.*", "stock", "order.*").entrySet()) {
      var definition = "{\"kinds\":[\"%s\"],\"from\":\"beginning\"}".formatted(kinds.getValue());
      assertThat(consumer().put("/subscriptions/" + kinds.getKey(), definition).status())
          .isEqualTo(201);
    }
  }

  private void awaitLag(String subscription, int events) {
    var path = "/subscriptions/" + subscription;
    await().until(() -> consumer().get(path).body().path("lag").asInt(-1), lag -> lag == events);
  }

  /** Rolls back, so that a take marks nothing as handled. */
  private static List<String> columnsOf(String url, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      var columns = statement.executeQuery(sql).getMetaData();
      List<String> described = new ArrayList<>();
      for (int i = 1; i <= columns.getColumnCount(); i++) {
        described.add(columns.getColumnName(i) + " " + columns.getColumnTypeName(i));
      }
      connection.rollback();
      return described;
    }
  }

  /**
   * The lines of a dump. Only a script grants rights to the services' role, so those are left out.
   */
  private static List<String> describe(String url) {
    return SERVER
        .client("pg_dump", "--dbname=" + url.substring("jdbc:".length()), "--schema-only")
        .lines()
        .filter(line -> !line.matches("|--.*|\\\\(un)?restrict .*|GRANT .* TO service;"))
        .toList();
  }

  private static String script(String... arguments) {
    var command = Stream.concat(Stream.of("schema", "--grant=service"), Stream.of(arguments));
    return CommandRun.execute(command.toList()).ok();
  }

  private static String as(String role, String url) {
    return url.replaceFirst("user=\\w+", "user=" + role);
  }
}
