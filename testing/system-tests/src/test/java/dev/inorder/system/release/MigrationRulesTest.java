package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Compatibility;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.ReleaseNumber;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Statements;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every migration since the latest release must leave that release able to run. This checks the
 * declarations and the structure; {@link RollbackIT} runs the release itself.
 */
class MigrationRulesTest {
  private static final String ENGINES = "dev.inorder.fixtures.Engine#all";
  private static final ReleaseNumber PREVIOUS = ReleaseNumber.of(Release.latest().number());

  private static final String TABLE =
      "CREATE TABLE note (id integer PRIMARY KEY, words text, size integer CHECK (size > (0)))";
  private static final String INDEX = "CREATE INDEX note_by_size ON note (size)";

  /** By migration, whether it breaks a release that has {@link #TABLE}. */
  private static final Map<String, Boolean> EXAMPLES =
      Map.of(
          "ALTER TABLE note DROP COLUMN words", true,
          "ALTER TABLE note RENAME TO memo", true,
          "DROP INDEX note_by_size", true,
          "ALTER TABLE note ADD COLUMN colour text NOT NULL", true,
          "ALTER TABLE note ADD COLUMN colour text CHECK (size < 9)", true,
          "CREATE UNIQUE INDEX note_by_words ON note (words)", true,
          "CREATE TABLE label (owner integer REFERENCES note (id))", true,
          "CREATE TABLE label (owner integer NOT NULL REFERENCES note (id) ON DELETE CASCADE)",
              false,
          "ALTER TABLE note ADD COLUMN colour text NOT NULL DEFAULT 'red' CHECK (colour <> '')",
              false,
          "CREATE INDEX note_by_words ON note (words)", false);

  @TempDir Path folder;

  @ParameterizedTest
  @MethodSource(ENGINES)
  void latestReleaseCanRunOnItsUpgradedDatabases(Engine engine) throws Exception {
    var data = Release.latest().installed(engine, folder);
    boolean isFile = engine == Engine.SQLITE;

    assertRunnable(data.producer(), isFile ? ProducerSchema.SQLITE : ProducerSchema.POSTGRES);
    assertRunnable(data.consumer(), isFile ? ConsumerSchema.SQLITE : ConsumerSchema.POSTGRES);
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
    for (int version = known + 1; version <= schema.version(); version++) {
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
    assertThat(released.brokenBy(SchemaParts.of(url))).isEmpty();
  }

  /** The control. */
  @ParameterizedTest
  @MethodSource(ENGINES)
  void comparisonTellsBreakingMigrationsFromAdditiveOnes(Engine engine) throws SQLException {
    int files = 0;
    for (var example : EXAMPLES.entrySet()) {
      var url =
          engine == Engine.SQLITE
              ? "jdbc:sqlite:" + folder.resolve(++files + ".db")
              : PostgresServer.newPlace();
      if (engine == Engine.POSTGRES) {
        ReleasedData.execute(url, "CREATE SCHEMA " + url.replaceFirst(".*currentSchema=", ""));
      }
      ReleasedData.execute(url, TABLE);
      ReleasedData.execute(url, INDEX);
      var before = SchemaParts.of(url);

      ReleasedData.execute(url, example.getKey());

      assertThat(!before.brokenBy(SchemaParts.of(url)).isEmpty())
          .as(example.getKey())
          .isEqualTo(example.getValue());
    }
  }

  private static Database open(String place, Schema schema) {
    var clock = InstantSource.system();
    return place.startsWith("jdbc:")
        ? PostgresDatabase.open(place, schema, clock, ignored -> {})
        : SqliteDatabase.open(Path.of(place), schema, clock, ignored -> {});
  }
}
