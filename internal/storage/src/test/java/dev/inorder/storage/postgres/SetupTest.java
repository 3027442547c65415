package dev.inorder.storage.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.database.DatabaseUnusable;
import dev.inorder.storage.Database;
import dev.inorder.storage.Schema;
import java.net.URLEncoder;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.util.Throwables;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class SetupTest {
  private static final Schema SCHEMA = new Schema(80, SetupTest.class, List.of("001-note.sql"));
  private static final PostgresServer SERVER = PostgresServer.with("fsync=off");

  @AfterAll
  static void stop() {
    SERVER.close();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stock,public        | stock
          Folded , public     | folded
          "My, ""Stock"" $1?" | My, "Stock" $1?
          my-stock            | my-stock
          order               | order
          """)
  void eachSourceHasItsOwnSchema(String path, String schema) {
    var url = SERVER.url() + "&currentSchema=" + URLEncoder.encode(path, UTF_8);
    try (var first = open(url);
        var second = open(PostgresUrl.beside(first.place(), "s-2"));
        var frozen = FrozenSchema.open(url, SCHEMA.applicationId(), Map.of())) {
      assertThat(ask(first, "SELECT current_schema()")).isEqualTo(schema);
      assertThat(ask(second, "SELECT current_schema()")).isEqualTo(schema + "_s_2");
      assertThat(second.identity()).isNotEqualTo(first.identity());
      assertThat(first.others()).containsExactly("s-2");
      assertThat(frozen.hasColumn("note", "size")).isTrue();
    }
  }

  @Test
  void existingTablesAreFoundBehindAUsersTablesOfTheSameName() {
    SERVER.query("CREATE SCHEMA app; CREATE TABLE app.identity (login text)");
    try (var original = open(SERVER.url() + "&currentSchema=behind");
        var listed = open(SERVER.url() + "&currentSchema=absent,app,behind");
        var fresh = open(SERVER.url() + "&currentSchema=fresh,app")) {
      assertThat(listed.identity()).isEqualTo(original.identity()).isNotEqualTo(fresh.identity());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CREATE SCHEMA a CREATE TABLE identity (x int) | postgres?user=inorder&currentSchema=a | "identity" already exists; give the service a schema
          CREATE SCHEMA b CREATE TABLE note (x int) | postgres?user=inorder&currentSchema=b | "note" already exists; give the service a schema
          CREATE USER c | postgres?user=c&currentSchema=c | the schema "c" is missing and cannot be created
          CREATE USER d; CREATE SCHEMA d | postgres?user=d&currentSchema=d | grant USAGE and CREATE
          CREATE USER e; ALTER USER e SET default_transaction_read_only = on | postgres?user=e | read-only; connect to the primary
          CREATE USER f CONNECTION LIMIT 0 | postgres?user=f | raise the connection limit
          CREATE DATABASE g ENCODING LATIN1 LOCALE "C" TEMPLATE template0 | g?user=inorder | encoding LATIN1
          SELECT 1 | absent?user=inorder | create it with CREATE DATABASE
          SELECT 1 | postgres?user=absent | check user, password
          """)
  void unsuitableDatabaseGetsOneLine(String setup, String rest, String expected) {
    SERVER.query(setup);
    assertRefused("jdbc:postgresql://127.0.0.1:%d/%s".formatted(SERVER.port(), rest), expected);
  }

  @ParameterizedTest
  @CsvSource({
    "DROP TABLE note, note is missing; restore",
    "DELETE FROM identity, identity table is empty; restore"
  })
  void damagedInstallationGetsOneLine(String damage, String expected) {
    var url = SERVER.place();
    try (var database = open(url)) {
      database.write(tx -> tx.change(damage));
    }
    assertRefused(url, expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "app:secret@HOST/postgres",
        "app:secret?x@HOST/postgres",
        "HOST?user=absent&password=secret",
        "HOST/postgres&password=secret",
        "HOST/postgres?user=a;password=secret",
        "HOST/postgres?user=a?password=secret",
        "HOST/postgres?password=secret%zz",
        "HOST/a/b?password=secret"
      })
  void passwordOfAMistypedUrlIsInNoMessage(String rest) {
    var url = "jdbc:postgresql://" + rest.replace("HOST", "127.0.0.1:" + SERVER.port());
    for (var failure :
        List.of(
            catchThrowable(() -> open(url)),
            catchThrowable(() -> FrozenSchema.open(url, 1, Map.of())))) {
      assertThat(failure).isInstanceOf(DatabaseUnusable.class);
      assertThat(Throwables.getStackTrace(failure)).doesNotContain("secret");
    }
  }

  @Test
  void directConnectionsKeepPreparedStatements() {
    try (var database = open(SERVER.place())) {
      assertThat(
              Stream.generate(() -> ask(database, "SELECT count(*) FROM pg_prepared_statements"))
                  .limit(100))
          .anyMatch(count -> !count.equals("0"));
    }
  }

  @Test
  void queryOnATableThatCountsAsLargeStartsNoParallelWorker() {
    try (var database = open(SERVER.place())) {
      var plan =
          database.write(tx -> {
            tx.defer("CREATE TABLE grown AS SELECT generate_series(1, 10000) AS position");
            tx.defer("CREATE INDEX ON grown (position)");
            Stream.of(
                    "parallel_setup_cost",
                    "parallel_tuple_cost",
                    "min_parallel_table_scan_size",
                    "min_parallel_index_scan_size")
                .forEach(setting -> tx.defer("SELECT set_config(?, '0', true)", setting));
            return tx.list(
                "EXPLAIN SELECT count(*) FROM grown WHERE position > 1", row -> row.text(1));
          });
      assertThat(String.join("\n", plan)).contains("Index").doesNotContain("Gather");
    }
  }

  @Test
  void checkWarnsWithoutPageChecksums() {
    var url = SERVER.place();
    open(url).close();
    try (var frozen = FrozenSchema.open(url, SCHEMA.applicationId(), Map.of())) {
      assertThat(frozen.warning().isPresent())
          .isEqualTo(SERVER.query("SHOW data_checksums").equals("off"));
    }
  }

  private static void assertRefused(String url, String expected) {
    assertThatThrownBy(() -> open(url))
        .isInstanceOf(DatabaseUnusable.class)
        .message()
        .contains(expected)
        .hasLineCount(1);
  }

  private static PostgresDatabase open(String url) {
    return PostgresDatabase.open(url, SCHEMA, InstantSource.system(), ignored -> {});
  }

  private static String ask(Database database, String sql) {
    return database.read(view -> view.find(sql, row -> row.text(1))).orElseThrow();
  }
}
