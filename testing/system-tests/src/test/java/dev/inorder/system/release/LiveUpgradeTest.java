package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.store.ConsumerSchema;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.postgres.schema.Ddl;
import dev.inorder.storage.postgres.schema.MigrationLocks;
import dev.inorder.storage.postgres.schema.SchemaScript;
import dev.inorder.system.api.Served;
import dev.inorder.system.handlers.Jdbc;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Upgrades each release's PostgreSQL database while an application appends and takes. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class LiveUpgradeTest {
  private static final String STRONG_LOCKS =
      """
      SELECT DISTINCT relation FROM pg_locks WHERE pid = pg_backend_pid() AND relation IS NOT NULL
      AND mode NOT IN ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock')\
      """;

  private static final String WAITING_UPGRADE =
      "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'PgSleep' AND query LIKE '%DO $%'";

  @TempDir Path folder;

  enum Upgrader {
    SERVICES,
    SCRIPT_OF_EACH_SERVICE,
    SCRIPT_OF_A_NODE
  }

  static Stream<Arguments> upgrades() {
    return Stream.of(Release.values())
        .flatMap(release -> Stream.of(Upgrader.values()).map(how -> Arguments.of(release, how)));
  }

  @ParameterizedTest
  @MethodSource("upgrades")
  void noCallFailsAndEachEventIsHandledOnce(Release release, Upgrader upgrader) throws Exception {
    var data = release.installed(Engine.POSTGRES, folder);
    var url = data.producer();
    try (var load = new LiveUpgradeLoad(url, Duration.ZERO);
        var slowQuery = DriverManager.getConnection(url)) {
      slowQuery.setAutoCommit(false);
      Jdbc.run(slowQuery, "SELECT count(*) FROM outbox.flow, inbox.inbox");
      load.awaitProgress();

      var upgrade = new FutureTask<>(() -> upgradeAndStart(upgrader, data));
      Thread.startVirtualThread(upgrade);
      await().until(() -> upgrade.isDone() || !Release.rows(url, WAITING_UPGRADE).isEmpty());
      load.awaitProgress();
      slowQuery.commit();

      var services = upgrade.get();
      try {
        load.awaitProgress();
        load.assertEachEventIsHandledOnceAndInOrder();
      } finally {
        services.forEach(Served::close);
      }
    }
  }

  private List<Served> upgradeAndStart(Upgrader upgrader, ReleasedData data) throws SQLException {
    for (var script : scripts(upgrader, data.producer())) {
      ReleasedData.execute(data.producer(), script);
    }
    var consumer =
        Served.consumer(
            folder, 100_000, Map.of("CONSUMER_DB", data.consumer(), "CONSUMER_APPLY", "auto"));
    var producer = Served.producer(folder, 100_000, data.settings());
    return List.of(Served.relay(producer.port(), consumer.port()), producer, consumer);
  }

  static Stream<Named<Schema>> schemas() {
    return Stream.of(
        Named.of("producer", ProducerSchema.POSTGRES),
        Named.of("consumer", ConsumerSchema.POSTGRES));
  }

  /** A lock that is taken in the middle of an upgrade can deadlock with the application. */
  @ParameterizedTest
  @MethodSource("schemas")
  void everyMigrationLocksOnlyWhatWasLockedBeforeIt(Schema schema) throws SQLException {
    var url = PostgresServer.newPlace();
    PostgresDatabase.open(url, upTo(schema, 1), InstantSource.system(), ignored -> {}).close();
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (int version = 2; version <= schema.version(); version++) {
        var changed =
            MigrationLocks.changedAfter(upTo(schema, version), String.valueOf(version - 1));
        var others =
            Jdbc.run(
                connection,
                "SELECT oid FROM pg_class WHERE relkind IN ('r', 'v') AND oid <> ALL (%s)"
                    .formatted(changed));
        for (var sql : new Ddl(schema).migration(version)) {
          statement.execute(sql);
        }
        assertThat(Jdbc.run(connection, STRONG_LOCKS).stream().filter(others::contains))
            .as(schema.scripts().get(version - 1))
            .isEmpty();
        connection.commit();
      }
    }
  }

  private static Schema upTo(Schema schema, int version) {
    return new Schema(
        schema.applicationId(),
        schema.owner(),
        schema.scripts().subList(0, version),
        List.of(),
        Map.of(),
        schema.lockedFirst());
  }

  private static List<String> scripts(Upgrader upgrader, String url) throws SQLException {
    var producer = new SchemaScript(ProducerSchema.POSTGRES, "producer", "outbox", List.of());
    var consumer = new SchemaScript(ConsumerSchema.POSTGRES, "consumer", "inbox", List.of());
    return switch (upgrader) {
      case SERVICES -> List.of();
      case SCRIPT_OF_EACH_SERVICE ->
          List.of(
              consumer.upgrade(version(url, "inbox")), producer.upgrade(version(url, "outbox")));
      case SCRIPT_OF_A_NODE ->
          List.of(
              SchemaScript.ofNode(
                  producer.createOrUpgrade(List.of()), consumer.createOrUpgrade(List.of())));
    };
  }

  private static int version(String url, String schema) throws SQLException {
    return Integer.parseInt(
        Release.rows(url, "SELECT version FROM %s.identity".formatted(schema)).getFirst());
  }
}
