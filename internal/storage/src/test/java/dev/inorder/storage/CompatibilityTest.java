package dev.inorder.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.kit.service.ReleaseNumber;
import dev.inorder.kit.service.Version;
import dev.inorder.storage.postgres.Pools;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.postgres.schema.SchemaScript;
import dev.inorder.storage.service.Migration;
import dev.inorder.storage.service.Storage;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Schemas of 1 to 4 migrations stand for the releases 0.4, 0.5, 98.0 and 99.0. */
class CompatibilityTest {
  private static final String ENGINES = "dev.inorder.fixtures.Engine#all";
  private static final String HAS_POSTGRES = "dev.inorder.fixtures.PostgresServer#isInstalled";
  private static final List<String> SCRIPTS =
      List.of(
          "releases/001-note.sql",
          "releases/002-oldest-release.sql",
          "releases/003-compatible.sql",
          "releases/004-breaking.sql");
  private static final OldestRelease LABELS = needs("0.5", "users' labels?");
  private static final OldestRelease COLOURS = needs("98.0", "colours");

  @TempDir Path folder;
  private final List<DatabaseEvent> events = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @MethodSource(ENGINES)
  void compatibleMigrationLeavesTheCheckedVersionAndRunsOnce(Engine engine) {
    var place = place(engine);
    int note = 0;
    for (int known : List.of(1, 2, 1, 2)) {
      try (var database = open(place, known)) {
        var text = "note " + ++note;
        database.write(tx -> tx.change("INSERT INTO note (text) VALUES (?)", text));
      }
    }

    try (var database = open(place, 1)) {
      assertThat(database.read(Compatibility::read))
          .isEqualTo(new Compatibility(2, 1, Optional.of(needs("0.4", "its tables"))));
      assertThat(notes(database)).isEqualTo(4);
    }
    assertThat(events).filteredOn(DatabaseEvent.Migrating.class::isInstance).hasSize(1);
  }

  @ParameterizedTest
  @MethodSource(ENGINES)
  void migrationAdmitsOnlyTheReleasesThatItDeclares(Engine engine) {
    var place = place(engine);
    open(place, 3).close();

    open(place, 2).close();
    assertThatThrownBy(() -> open(place, 1))
        .isInstanceOf(DatabaseUnusable.class)
        .hasMessageContaining("needs schema version 2, but this version supports up to 1");

    open(place, 4).close();
    assertThatThrownBy(() -> open(place, 3))
        .hasMessageContainingAll(
            "was written by a newer version",
            "needs Inorder 99.0 or newer for its tables, but this is " + Version.CURRENT);
  }

  @ParameterizedTest
  @MethodSource(ENGINES)
  void featureKeepsOutOlderReleasesOnlyOnceItsWriteHasCommitted(Engine engine) {
    var place = place(engine);
    try (var database = open(place, 2)) {
      assertThatThrownBy(() ->
              database.write(tx -> {
                database.requireRelease(tx, LABELS);
                throw new IllegalStateException("refused");
              }))
          .hasMessage("refused");
    }
    open(place, 1).close();

    events.clear();
    try (var database = open(place, 2)) {
      use(database, LABELS);
      use(database, LABELS);
      assertThat(database.read(Compatibility::read))
          .isEqualTo(new Compatibility(2, 2, Optional.of(LABELS)));
    }

    assertThat(events)
        .filteredOn(DatabaseEvent.OldestReleaseRaised.class::isInstance)
        .singleElement()
        .asString()
        .contains("Inorder 0.5 or newer for users' labels?");
    assertThatThrownBy(() -> open(place, 1)).hasMessageContaining("written by a newer version");
    open(place, 2).close();
  }

  @ParameterizedTest
  @MethodSource(ENGINES)
  void neitherAnOlderFeatureNorALaterMigrationLowersTheRequirement(Engine engine) {
    var place = place(engine);
    try (var database = open(place, 2)) {
      use(database, needs("0.5", "the first feature"));
    }
    try (var database = open(place, 3)) {
      assertThat(database.read(Compatibility::read).oldest())
          .contains(needs("0.5", "the first feature"));
      database.write(tx -> {
        COLOURS.record(tx, schema(3));
        LABELS.record(tx, schema(3));
        assertThat(Compatibility.read(tx)).isEqualTo(new Compatibility(3, 3, Optional.of(COLOURS)));
        return true;
      });
    }
  }

  @ParameterizedTest
  @MethodSource(ENGINES)
  void featureOfAReleaseWithoutMigrationsKeepsOutTheOneBefore(Engine engine) {
    var place = place(engine);
    try (var database = open(place, 2)) {
      database.write(tx -> {
        COLOURS.record(tx, schema(2));
        return true;
      });
    }

    assertThatThrownBy(() -> open(place, 2)).hasMessageContaining("98.0 or newer for colours");
  }

  @Test
  @EnabledIf(HAS_POSTGRES)
  void moveToPostgresKeepsTheRequirement() {
    var file = place(Engine.SQLITE);
    var url = place(Engine.POSTGRES);
    try (var database = open(file, 2)) {
      use(database, LABELS);
    }

    migrate(file, url);

    try (var database = open(url, 2)) {
      assertThat(database.read(Compatibility::read).oldest()).contains(LABELS);
    }
    assertThatThrownBy(() -> open(url, 1)).hasMessageContaining("written by a newer version");
  }

  @Test
  @EnabledIf(HAS_POSTGRES)
  void moveToPostgresRefusesAFileWithColumnsThatItWouldLeaveBehind() {
    var file = place(Engine.SQLITE);
    var url = place(Engine.POSTGRES);
    open(file, 3).close();

    assertThatThrownBy(() -> migrate(file, url))
        .hasMessageContaining("has schema version 3, but this version can copy only up to 2");
    assertThat(Path.of(file)).exists();
  }

  @Test
  @EnabledIf(HAS_POSTGRES)
  void firstUseWaitsOnlyForOlderReplicasOfTheSameSchema() throws SQLException {
    var url = place(Engine.POSTGRES);
    try (var neighbour = open(place(Engine.POSTGRES), 2);
        var database = open(url, 2);
        var connection = DriverManager.getConnection(url);
        var session = connection.createStatement()) {
      session.execute(statementOf(database, "0.4.7"));
      assertThatThrownBy(() -> use(database, LABELS))
          .isInstanceOf(Database.ReplicaTooOld.class)
          .hasMessageContainingAll("0.5 or newer for users' labels?", "replica of Inorder 0.4.7");
      assertThat(events).noneMatch(DatabaseEvent.Unwritable.class::isInstance);

      use(neighbour, LABELS);
      assertThat(neighbour.read(Compatibility::read).oldest()).contains(LABELS);

      session.execute("COMMIT");
      assertThatThrownBy(() -> use(database, LABELS))
          .as("while the replica's last statement does not show its version")
          .isInstanceOf(Database.ReplicaTooOld.class);
    }
  }

  @ParameterizedTest
  @CsvSource({"' inorder 0.4.7', Inorder 0.4.7", "'', Inorder before 0.5"})
  @EnabledIf(HAS_POSTGRES)
  void upgradeIsRefusedWhileAReplicaRunsThatIsTooOldForIt(String comment, String name)
      throws SQLException {
    var url = place(Engine.POSTGRES);
    var neighbour = place(Engine.POSTGRES);
    open(neighbour, 2).close();
    try (var database = open(url, 2);
        var connection = DriverManager.getConnection(url);
        var session = connection.createStatement()) {
      var script =
          new SchemaScript(schema(3), "notes", connection.getSchema(), List.of()).upgrade(2);
      session.execute(statementOf(database, "").replace(" inorder ", comment));

      assertThatThrownBy(() -> open(url, 3)).hasMessageContainingAll(name, Version.UPGRADE_STEP);
      assertThatThrownBy(() -> execute(url, script))
          .hasMessageContainingAll(name, Version.UPGRADE_STEP);
      assertThat(database.read(Compatibility::read).applied()).isEqualTo(2);
      open(neighbour, 3).close();

      session.execute(statementOf(database, "0.5.0"));
      execute(url, script);
      assertThat(database.read(Compatibility::read).applied()).isEqualTo(3);
    }
  }

  private static void execute(String url, String script) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      statement.execute(script);
    }
  }

  @Test
  @Tag("proof")
  @EnabledIf(HAS_POSTGRES)
  void runningReplicaStopsUsingAllItsSchemasOnceItIsTooOldForOne() {
    var url = place(Engine.POSTGRES);
    var pools = Pools.of(Pools.MIN_CONNECTIONS);
    var clock = InstantSource.system();
    try (var older = PostgresDatabase.open(url, pools, schema(2), clock, events::add);
        var source = PostgresDatabase.open(url + "_second", pools, schema(2), clock, events::add)) {
      older.write(tx -> {
        needs("99.0", "labels").record(tx, schema(2));
        return true;
      });

      await().until(() -> older.fault().isPresent());

      assertThat(older.fault().orElseThrow()).contains("needs Inorder 99.0 or newer");
      assertThatThrownBy(() -> notes(older)).isInstanceOf(StorageUnavailable.class);
      assertThatThrownBy(() -> source.write(tx -> tx.change("INSERT INTO note VALUES ('late')")))
          .hasMessageContaining("was written by a newer version");
    }
  }

  @Test
  @Tag("proof")
  @EnabledIf(HAS_POSTGRES)
  void checksContinueAfterThePrivilegeToSeeSessionsIsRevoked() throws SQLException {
    try (var server = PostgresServer.with("fsync=off")) {
      server.query("CREATE ROLE app LOGIN; GRANT CREATE ON SCHEMA public TO app");
      var url = "jdbc:postgresql://127.0.0.1:%d/postgres?user=app".formatted(server.port());
      try (var database = open(url, 2);
          var connection = DriverManager.getConnection(url);
          var session = connection.createStatement()) {
        var olderStatement = statementOf(database, "0.3.7");
        await()
            .until(() ->
                session.execute(olderStatement)
                    && events.stream().anyMatch(DatabaseEvent.OldReplica.class::isInstance));

        server.query("REVOKE SELECT ON pg_stat_activity FROM PUBLIC");
        open(url, 4).close();

        await().until(() -> database.fault().isPresent());
        assertThat(database.fault().orElseThrow()).contains("needs Inorder 99.0 or newer");
      }
    }
  }

  /** What a replica of another version would send. */
  private static String statementOf(Database database, String version) {
    return database
        .read(view -> view.one("SELECT current_query()", row -> row.text(1)))
        .replace(Version.CURRENT, version);
  }

  private static void use(Database database, OldestRelease feature) {
    database.write(tx -> {
      database.requireRelease(tx, feature);
      return true;
    });
  }

  private static long notes(Database database) {
    return database.read(view -> view.one("SELECT count(*) FROM note", row -> row.integer(1)));
  }

  private static void migrate(String file, String url) {
    new Migration(schema(2), schema(2))
        .run(new Storage.LocalFile(Path.of(file)), new Storage.Server(url), line -> {});
  }

  private static OldestRelease needs(String release, String reason) {
    return new OldestRelease(ReleaseNumber.of(release), reason);
  }

  private static Schema schema(int known) {
    return new Schema(294, CompatibilityTest.class, SCRIPTS.subList(0, known));
  }

  private String place(Engine engine) {
    return engine == Engine.SQLITE ? folder.resolve("a.db").toString() : PostgresServer.newPlace();
  }

  private Database open(String place, int known) {
    var clock = InstantSource.system();
    return place.startsWith("jdbc:")
        ? PostgresDatabase.open(place, schema(known), clock, events::add)
        : SqliteDatabase.open(Path.of(place), schema(known), clock, events::add);
  }
}
