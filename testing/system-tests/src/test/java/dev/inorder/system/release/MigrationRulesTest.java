package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Statements;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.postgres.schema.Requirements;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every migration since the latest release must leave that release able to run. This checks the
 * declarations and the structure; {@link RollbackIT} runs the release itself, also with the new
 * bodies of the functions.
 */
class MigrationRulesTest {
  private static final String ENGINES = "dev.inorder.fixtures.Engine#all";
  private static final ReleaseNumber PREVIOUS = ReleaseNumber.of(Release.latest().number());

  /**
   * The changes since the latest release that look risky but are harmless to it, each with the
   * reason and the test that shows it. A key is like {@code trigger outbox_log.outbox_count}.
   */
  private static final Map<String, String> HARMLESS =
      Map.of(
          "rows consumer_position.*",
              "The flags get the values that 0.5 sets for its own consumer. See RollbackIT.",
          "rows epoch.*",
              "Only the stamp changes, to the result of a function that 0.5 calls. See RollbackIT.",
          "rows flow_type.*",
              "Only untimed_digest changes, to the NULL that 0.5 expects. See RollbackIT.",
          "rows purged_queue.*",
              "Its rows become queues, which 0.5 examines too. See PostgresLostSubscriptionTest.",
          "rows subscription_feed.*", "These are the same rows.",
          "trigger subscription.subscription_needs_source",
              "It refuses only at a node that has never had a source. See NodeWithoutSourceTest.",
          "function -.subscribe",
              "Only its default changes, and 0.5 passes a start. See RollbackIT.",
          "trigger subscription_cursor.subscription_guard",
              "It passes the libraries of 0.5, and workers that call done. See RollbackIT.");

  /** What a migration drops because the latest release no longer uses it. */
  private static final Set<String> UNUSED =
      Set.of(
          "constraint identity.upgrade_this_replica_after_a_restore",
          "trigger subscription_feed.subscription_purge",
          "function -.subscription_purge",
          // It loses only its default, and 0.5 always writes it.
          "column effect.may_follow_restore");

  private static final List<String> RELEASED =
      List.of(
          "CREATE TABLE note (id integer PRIMARY KEY, words text, size integer CHECK (size > (0)))",
          "CREATE INDEX note_by_size ON note (size)",
          "CREATE VIEW long_note AS SELECT id FROM note WHERE size > 9");

  private static final List<String> BREAKING =
      List.of(
          "ALTER TABLE note DROP COLUMN words",
          "ALTER TABLE note RENAME TO memo",
          "DROP INDEX note_by_size",
          "ALTER TABLE note ADD COLUMN colour text NOT NULL",
          "ALTER TABLE note ADD COLUMN colour text CHECK(colour IS NOT NULL)",
          "ALTER TABLE note ADD COLUMN tag text DEFAULT ''; CREATE UNIQUE INDEX once ON note (tag)",
          "CREATE UNIQUE INDEX note_by_words ON note (lower(words))",
          "CREATE TABLE label (owner integer REFERENCES note (id))",
          "CREATE TABLE label (owner integer NOT NULL REFERENCES note (id) ON DELETE SET NULL)",
          "DROP VIEW long_note; CREATE VIEW long_note AS SELECT id FROM note WHERE size > 8",
          "UPDATE note SET size = size * 1000");

  private static final List<String> ADDITIVE =
      List.of(
          "CREATE TABLE label (owner integer NOT NULL UNIQUE REFERENCES note (id) ON DELETE CASCADE)",
          "ALTER TABLE note ADD COLUMN colour text NOT NULL DEFAULT 'red'",
          "CREATE INDEX note_by_words ON note (words)");

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource(ENGINES)
  void latestReleaseCanRunOnItsUpgradedDatabases(Engine engine) throws Exception {
    var data = Release.latest().installed(engine, folder);
    boolean isFile = engine == Engine.SQLITE;

    assertRunnable(data.producer(), isFile ? ProducerSchema.SQLITE : ProducerSchema.POSTGRES);
    assertRunnable(data.consumer(), isFile ? ConsumerSchema.SQLITE : ConsumerSchema.POSTGRES);
  }

  /** Grants, checks and the move from SQLite all go by this list. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void everyTableIsFoundInTheMigrations() {
    for (var schema : List.of(ProducerSchema.POSTGRES, ConsumerSchema.POSTGRES)) {
      try (var database = open(PostgresServer.newPlace(), schema)) {
        List<String> created =
            database.read(view ->
                view.list(
                    "SELECT tablename FROM pg_tables WHERE schemaname = current_schema()",
                    row -> row.text(1)));
        assertThat(Requirements.tables(schema)).containsExactlyInAnyOrderElementsOf(created);
      }
    }
  }

  /** A service whose role does not own its tables must start after the upgrade. */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void newTablesGetTheGrantsOfTheReleasedOnes() throws Exception {
    var data = Release.latest().installed(Engine.POSTGRES, folder);

    assertGrantsAreCopied(data.producer(), ProducerSchema.POSTGRES);
    assertGrantsAreCopied(data.consumer(), ConsumerSchema.POSTGRES);
  }

  private static void assertGrantsAreCopied(String url, Schema schema) throws SQLException {
    var name = url.replaceFirst(".*currentSchema=", "");
    run(url, "GRANT INSERT ON ALL TABLES IN SCHEMA %s TO pg_monitor".formatted(name));
    try (var database = open(url, schema)) {
      var sql = "SELECT 1 WHERE has_table_privilege('pg_monitor', CAST(? AS text), 'INSERT')";
      assertThat(Requirements.tables(schema))
          .allMatch(table -> database.read(view -> view.exists(sql, table)));
    }
  }

  private static void assertRunnable(String place, Schema schema) throws SQLException {
    boolean isFile = !place.startsWith("jdbc:");
    var url = isFile ? "jdbc:sqlite:" + place : place;
    var released = SchemaParts.of(url);
    int known;
    try (var connection = DriverManager.getConnection(url)) {
      var dialect = isFile ? Dialect.SQLITE : Dialect.POSTGRES;
      known = Compatibility.read(new Statements(connection, dialect)).applied();
    }
    var scripts = new StringBuilder();
    for (int version = known + 1; version <= schema.version(); version++) {
      scripts.append(schema.script(version));
      assertThat(ReleaseNumber.CURRENT)
          .as("a patch release has no migration")
          .isGreaterThan(PREVIOUS);
      assertThat(schema.declaration(version).map(Schema.Declaration::release))
          .as(
              "%s must begin with \"-- Added in %s. Oldest release that can run on it: %s.\"",
              schema.scripts().get(version - 1), ReleaseNumber.CURRENT, PREVIOUS)
          .contains(ReleaseNumber.CURRENT);
    }

    try (var database = open(place, schema)) {
      var upgraded = database.read(Compatibility::read);
      assertThat(upgraded.applied()).isEqualTo(schema.version());
      assertThat(upgraded.oldest().orElseThrow().number()).isLessThanOrEqualTo(PREVIOUS);
      assertThat(upgraded.required()).isLessThanOrEqualTo(known);
    }
    assertThat(released.endangeredBy(scripts.toString(), SchemaParts.of(url)))
        .as("changes that may break %s, and are not listed as harmless or unused", PREVIOUS)
        .allMatch(part -> HARMLESS.containsKey(part.label()) || UNUSED.contains(part.label()));
  }

  /**
   * {@code pg_restore --clean} with a dump from before the trigger drops it, and leaves its
   * function.
   */
  @Test
  @EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
  void repeatedMigrationRestoresTheTriggerThatGuardsBatches() throws SQLException {
    var url = PostgresServer.newPlace();
    open(url, ConsumerSchema.POSTGRES).close();
    var drop = "DROP TRIGGER subscription_guard ON subscription_cursor";
    run(url, drop);

    run(url, ConsumerSchema.POSTGRES.script(21));

    assertThatCode(() -> run(url, drop)).doesNotThrowAnyException();
  }

  /** The control. */
  @ParameterizedTest
  @MethodSource(ENGINES)
  void comparisonTellsBreakingMigrationsFromAdditiveOnes(Engine engine) throws SQLException {
    for (var script : Stream.concat(BREAKING.stream(), breakingOn(engine).stream()).toList()) {
      assertThat(endangeredBy(script, engine)).as(script).isNotEmpty();
    }
    for (var script : ADDITIVE) {
      assertThat(endangeredBy(script, engine)).as(script).isEmpty();
    }
  }

  private static List<String> breakingOn(Engine engine) {
    return engine == Engine.SQLITE
        ? List.of("CREATE TRIGGER drop_all BEFORE INSERT ON note BEGIN SELECT RAISE(IGNORE); END")
        : List.of(
            "ALTER TABLE note ENABLE ROW LEVEL SECURITY",
            "CREATE TRIGGER drop_some BEFORE UPDATE ON note FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()");
  }

  private List<SchemaParts.Part> endangeredBy(String script, Engine engine) throws SQLException {
    var url = "jdbc:sqlite:" + folder.resolve(UUID.randomUUID() + ".db");
    if (engine == Engine.POSTGRES) {
      url = PostgresServer.newPlace();
      run(url, "CREATE SCHEMA " + url.replaceFirst(".*currentSchema=", ""));
    }
    run(url, String.join(";", RELEASED));
    var before = SchemaParts.of(url);
    run(url, script);
    return before.endangeredBy(script, SchemaParts.of(url));
  }

  private static void run(String url, String script) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      statement.executeUpdate(script);
    }
  }

  private static Database open(String place, Schema schema) {
    var clock = InstantSource.system();
    return place.startsWith("jdbc:")
        ? PostgresDatabase.open(place, schema, clock, ignored -> {})
        : SqliteDatabase.open(Path.of(place), schema, clock, ignored -> {});
  }
}
