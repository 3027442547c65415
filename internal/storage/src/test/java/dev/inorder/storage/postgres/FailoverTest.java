package dev.inorder.storage.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.CommitUnknown;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import dev.inorder.storage.Snapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
@Timeout(90)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isLocal")
class FailoverTest {
  private static final Schema SCHEMA = new Schema(79, FailoverTest.class, List.of("001-note.sql"));
  private static final String WAITING =
      "FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND backend_type = 'client backend'";

  private final PostgresServer primary = PostgresServer.with("fsync=off");
  private final PostgresServer standby = primary.synchronousStandby();

  @AfterEach
  void stop() {
    standby.close();
    primary.close();
  }

  @Test
  void cancelledWaitIsUnknownToEveryInstanceUntilTheStandbyIsBack() {
    primary.query(
        "ALTER ROLE inorder SET client_min_messages = error; ALTER ROLE inorder SET synchronous_commit = local");
    try (var one = open(primary.url());
        var other = open(primary.url())) {
      standby.crash();
      var write = CompletableFuture.runAsync(() -> add(one), Thread::startVirtualThread);
      await().until(() -> primary.query("SELECT pg_cancel_backend(pid) " + WAITING).equals("t"));

      assertThatThrownBy(write::join).hasCauseInstanceOf(CommitUnknown.class);
      assertThatThrownBy(() -> other.write(FailoverTest::count)).isInstanceOf(CommitUnknown.class);
      assertThatThrownBy(() -> other.read(FailoverTest::count))
          .isInstanceOf(StorageUnavailable.class);

      standby.start();
      await().ignoreExceptions().until(() -> other.write(FailoverTest::count) == 1);
      standby.promote();
      assertThat(standby.query("SELECT count(*) FROM note")).isEqualTo("1");
    }
  }

  @Test
  void timedOutCommitLeavesNoWaitingBackend() {
    var url = primary.url() + "&socketTimeout=3";
    try (var database = open(url)) {
      standby.crash();
      assertThatThrownBy(() -> add(database)).isInstanceOf(CommitUnknown.class);
      assertThat(database.fault().orElseThrow()).contains("synchronous standby");
      await().until(() -> primary.query("SELECT pid " + WAITING).isEmpty());
    }
  }

  @Test
  void writesMoveToThePromotedStandbyWhenThePrimaryTurnsReadOnly() throws IOException {
    try (var address = new MovingAddress(primary.port());
        var listed = open(bothHosts());
        var moving = open(primary.url().replace(":" + primary.port(), ":" + address.port()))) {
      add(listed);
      add(moving);
      primary.query("ALTER SYSTEM SET default_transaction_read_only = on");
      primary.query("SELECT pg_reload_conf()");
      await()
          .until(
              () -> listed.fault().isPresent() && moving.fault().orElse("").contains("read-only"));

      standby.promote();
      address.moveTo(standby.port());

      await().ignoreExceptions().until(() -> add(listed) == 1);
      await().ignoreExceptions().until(() -> add(moving) == 1);
      assertThat(standby.query("SELECT count(*) FROM note")).isEqualTo("4");
      assertThat(listed.incarnation()).isEqualTo(listed.identity());
    }
  }

  @Test
  void writesMoveToThePromotedStandbyWhenThePrimaryHangs() throws IOException {
    try (var database = open(bothHosts() + "&socketTimeout=0")) {
      add(database);
      primary.signal("STOP");
      try {
        standby.promote();
        await().atMost(Duration.ofSeconds(20)).ignoreExceptions().until(() -> add(database) == 1);
      } finally {
        primary.signal("CONT");
      }
      assertThat(standby.query("SELECT count(*) FROM note")).isEqualTo("2");
    }
  }

  @Test
  void passwordFileIsReadForEachHost(@TempDir Path folder) throws IOException {
    primary.query("CREATE ROLE app SUPERUSER LOGIN PASSWORD 'made-up'");
    Files.writeString(
        Path.of(primary.query("SHOW hba_file")),
        "host all app 127.0.0.1/32 md5\nhost all,replication all 127.0.0.1/32 trust\n");
    primary.query("SELECT pg_reload_conf()");
    var url =
        "jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/postgres?user=app"
            .formatted(standby.port(), primary.port());
    var file = Files.createTempFile(folder, "pgpass", "");
    System.setProperty("org.postgresql.pgpassfile", file.toString());
    try {
      assertThatThrownBy(() -> open(url)).hasMessageContaining(".pgpass");
      Files.writeString(
          file,
          "127.0.0.1:%d:*:app:other\n127.0.0.1:%d:*:app:made-up\n"
              .formatted(standby.port(), primary.port()));
      try (var database = open(url);
          var frozen = FrozenSchema.open(url, SCHEMA.applicationId(), Map.of())) {
        assertThat(add(database)).isOne();
        assertThat(frozen.hasColumn("note", "size")).isTrue();
      }
    } finally {
      System.clearProperty("org.postgresql.pgpassfile");
    }
  }

  private String bothHosts() {
    return primary
        .url()
        .replace(
            "/postgres?",
            ",127.0.0.1:%d/postgres?targetServerType=primary&".formatted(standby.port()));
  }

  private static Database open(String url) {
    return PostgresDatabase.open(url, SCHEMA, InstantSource.system(), ignored -> {});
  }

  private static int add(Database database) {
    return database.write(tx ->
        tx.change("INSERT INTO note (text, size) VALUES (?, 1)", UUID.randomUUID().toString()));
  }

  private static long count(Snapshot view) {
    return view.find("SELECT count(*) FROM note", row -> row.integer(1)).orElseThrow();
  }
}
