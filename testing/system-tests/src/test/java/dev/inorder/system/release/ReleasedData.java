package dev.inorder.system.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.system.StackTest;
import dev.inorder.system.command.RecordedSession;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Map;

/** A working copy of the databases that a release wrote: two files or two JDBC URLs. */
public record ReleasedData(String producer, String consumer) {
  static final Path FIXTURES = StackTest.HOME.resolve("testing/system-tests/src/test/released");
  static final Path FIRST_RELEASE = FIXTURES.resolve("0.1");
  public static final String SECOND_SOURCE = "1ba75bdb-67d0-40af-965d-4caadd4c52d1";

  /** Without this, the services treat a loaded dump as a restored backup. */
  private static final String AS_IF_WRITTEN_HERE =
      """
      UPDATE producer.identity SET cluster = (
        SELECT system_identifier || '-' || oid FROM pg_control_system(), pg_database
        WHERE datname = current_database());
      UPDATE consumer.identity SET cluster = (SELECT cluster FROM producer.identity);
      """;

  /** A server that wrote these rows would be past their transaction IDs. */
  static final String PASS_TRANSACTION_IDS =
      "DO $$ BEGIN WHILE pg_current_xact_id() < '10000' LOOP COMMIT; END LOOP; END $$";

  /** The clock of this machine may be behind the one that wrote the dump. */
  private static final String MAKE_DUE = "UPDATE producer.outbox SET ready_at = position";

  /** The databases as an upgrade in place finds them. */
  public static ReleasedData installed(Engine engine, Path folder)
      throws IOException, SQLException {
    if (engine == Engine.POSTGRES) {
      var data = loadDumps();
      execute(data.producer, AS_IF_WRITTEN_HERE);
      execute(data.consumer, PASS_TRANSACTION_IDS);
      return data;
    }
    copy(FIRST_RELEASE.resolve("sqlite"), folder);
    return in(folder);
  }

  static ReleasedData in(Path folder) {
    return new ReleasedData(
        folder.resolve("producer.db").toString(), folder.resolve("consumer.db").toString());
  }

  /** Loads both dumps into a new PostgreSQL database. */
  static ReleasedData loadDumps() throws IOException, SQLException {
    var url = newDatabase();
    execute(url, Files.readString(FIRST_RELEASE.resolve("postgres/producer.sql")));
    execute(url, Files.readString(FIRST_RELEASE.resolve("postgres/consumer.sql")));
    execute(url, MAKE_DUE);
    return new ReleasedData(url + "&currentSchema=producer", url + "&currentSchema=consumer");
  }

  /** The URL of an empty database on the shared PostgreSQL server. */
  static String newDatabase() {
    return PostgresServer.newDatabase("template1");
  }

  static void copy(Path fixture, Path folder) throws IOException {
    Files.createDirectories(folder);
    try (var files = Files.newDirectoryStream(fixture)) {
      for (var file : files) {
        Files.copy(file, folder.resolve(file.getFileName()));
      }
    }
  }

  public Map<String, String> settings() {
    return Map.of("PRODUCER_DB", producer, "CONSUMER_DB", consumer);
  }

  /** Runs {@code inorder check}, which must find nothing and report these counts. */
  void check(String counts) throws IOException {
    var json = new ObjectMapper();
    var report =
        StackTest.runCommand(
            "check", "--json", "--producer-db=" + producer, "--consumer-db=" + consumer);
    assertThat(
            RecordedSession.differences(
                "", json.readTree(counts), json.readTree(report).path("counts")))
        .isEmpty();
  }

  static void execute(String url, String sql) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}
