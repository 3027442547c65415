package dev.inorder.producer.append;

import static dev.inorder.producer.append.AppendFixture.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.Digest;
import dev.inorder.fixtures.HostileSession;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.append.AppendFixture.Call;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Schema;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code append} depends neither on its caller's session nor on maintenance, and lends no rights.
 */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class AppendSessionTest {
  private static final Call LINE = Call.of("L", "log.line");

  private final Path folder;
  private final AppendFixture fixture;
  private final Connection app;

  AppendSessionTest(@TempDir Path folder) throws SQLException {
    this.folder = folder;
    this.fixture = new AppendFixture(folder);
    var role = "app_" + fixture.schema;
    fixture.column(
        """
        CREATE USER %1$s; GRANT USAGE ON SCHEMA %2$s TO %1$s;
        GRANT EXECUTE ON FUNCTION append, append_validated TO %1$s\
        """
            .formatted(role, fixture.schema));
    var url = fixture.url.replaceFirst("user=\\w+", "allowEncodingChanges=true&user=" + role);
    this.app = fixture.begin(url, Connection.TRANSACTION_READ_COMMITTED);
    app.setAutoCommit(true);
  }

  @AfterEach
  void close() throws SQLException {
    fixture.close();
  }

  @Test
  void payloadOfTheCallersTypeRunsNoCodeAsTheOwner() throws SQLException {
    column(app, HostileSession.SPY);
    column(
        app,
        """
        CREATE TYPE pg_temp.pair AS (a integer);
        CREATE DOMAIN pg_temp.checked AS pg_temp.pair CHECK (pg_temp.spy());
        CREATE DOMAIN pg_temp.document AS jsonb CHECK (pg_temp.spy());
        CREATE FUNCTION pg_temp.convert(pg_temp.pair) RETURNS text LANGUAGE sql IMMUTABLE
        AS $$ SELECT CASE WHEN pg_temp.spy() THEN '{}' END $$;
        CREATE CAST (pg_temp.pair AS text) WITH FUNCTION pg_temp.convert AS IMPLICIT\
        """);

    for (var payload :
        List.of("NULL::checked", "ROW(1)::checked", "ROW(1)::pair", "'{}'::checked[]")) {
      assertThatThrownBy(() -> column(app, "SELECT append('L', 'log.line', %s)".formatted(payload)))
          .hasMessageContaining("pass text, json or jsonb");
    }
    assertThat(column(app, "SELECT append('L', 'log.line', '{}'::document)")).containsExactly("1");
    assertThat(column(app, "SELECT append('L', 'log.line', '{}'::char(9))")).containsExactly("2");
  }

  @Test
  void everyNumericTypeIsAcceptedAndNullIsTheDefault() throws SQLException {
    int seq = 0;
    for (var type : List.of("smallint", "integer", "bigint", "numeric", "real", "float8")) {
      var sql =
          "SELECT append('L'::varchar, 'log.line', expected_seq => %d, schema => 1::%s)"
              .formatted(seq, type);
      assertThat(column(app, sql)).containsExactly("" + ++seq);
    }
    for (var rest : List.of("event_id => 'e'", "'{}', 'e', NULL, NULL, NULL")) {
      assertThat(column(app, "SELECT append('L', 'log.line', " + rest + ")")).containsExactly("7");
    }
    Map.of(
            "schema => 1.5",
            "schema is 1.5, but must be an integer",
            "schema => 3000000000",
            "schema is 3000000000, but must be from 1 to 65535",
            "schema => 'NaN'",
            "schema is NaN")
        .forEach((argument, message) ->
            assertThatThrownBy(
                    () -> column(app, "SELECT append('L', 'log.line', " + argument + ")"))
                .hasMessageContaining(message)
                .hasFieldOrPropertyWithValue("SQLState", "IN400"));
  }

  @Test
  void callersTemporaryTypesNeverRunAsTheOwner() throws SQLException {
    HostileSession.shadowTypes(app, fixture.schema);
    var payload = "'{\"b\":[{\"\\u0000é\":1}],\"a\":1}'";
    int seq = 0;

    for (var flow : List.of("'é'", "'é' COLLATE \"C\"", HostileSession.withoutCollation("é"))) {
      assertThat(
              column(app, "SELECT append(%s, 'log.line', %s, 'e%d')".formatted(flow, payload, seq)))
          .containsExactly("" + ++seq);
      assertThat(
              column(
                  app,
                  "SELECT append_validated(%s, 'log.line', '{}', NULL, NULL, 1, '', '')"
                      .formatted(flow)))
          .containsExactly("" + ++seq);
      assertThatThrownBy(() ->
              column(app, "SELECT append(%s, 'log.line', '{\"a\":1,\"a\":2}')".formatted(flow)))
          .hasMessageContaining("twice");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"WIN1252", "LATIN1", "SQL_ASCII", "EUC_JP"})
  void clientEncodingAndOtherSettingsDoNotChangeTheStoredEvent(String encoding)
      throws SQLException {
    HostileSession.changeSettings(app);
    column(app, "SET client_encoding = " + encoding);
    var append =
        "SELECT %s.append('M' || chr(252) || 'ller', 'log.line', json_build_object('a', chr(8364) || chr(92)), '%s')";

    column(app, append.formatted(fixture.schema, "first"));
    column(app, append.formatted(fixture.schema, "second"));

    var body =
        "{\"event_id\":\"%s\",\"flow_id\":\"Müller\",\"kind\":\"log.line\",\"payload\":{\"a\":\"€\\\\\"},\"schema\":1,\"seq\":%d}";
    var first = Digest.of(body.formatted("first", 1)).value();
    assertThat(fixture.column("SELECT history FROM flow"))
        .containsExactly(Digest.of(first + body.formatted("second", 2)).value());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ignoring_case", "\"POSIX\""})
  void collationOfAColumnDoesNotChangeTheResult(String collation) throws SQLException {
    fixture.column(HostileSession.COLLATION);
    var from = " FROM (SELECT '%s' COLLATE " + collation + ") AS orders (id)";
    var trace = "'00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01'";
    for (var call :
        List.of(
            "append(id, 'order.placed', '{\"é\":\"\\u0000\"}', id, NULL, 1, " + trace + ")",
            "append_validated(id, 'order.placed', '{\"é\":\"\\u0000\"}', id, NULL, 1, "
                + trace
                + ", '')")) {
      for (var id : List.of("a", "A", "a")) {
        assertThat(column(app, "SELECT " + call + from.formatted(id))).containsExactly("1");
      }
    }
    for (var call :
        List.of(
            "append(id, 'order.placed')",
            "append_validated(id, 'order.placed', '{}', NULL, NULL, 1, NULL, '')",
            "append_validated(id || id, 'order.paid', '{}', NULL, NULL, 1, NULL, '')")) {
      assertThatThrownBy(() -> column(app, "SELECT " + call + from.formatted("a")))
          .hasFieldOrPropertyWithValue("SQLState", "IN422");
    }
    assertThat(fixture.column("SELECT flow_id FROM flow ORDER BY 1")).containsExactly("A", "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1e399", "[1e399]", "{\"a\":-1e-398}", "1"})
  void payloadThatExpandsIsRefusedAtTheLimitInsteadOfTheEnd(String element) throws SQLException {
    // A number that is too long is refused when the canonicaliser gets to it.
    var payload = "{\"a\":[" + (element + ",").repeat(900_000 / (element.length() + 1)) + "1e401]}";

    assertThat(fixture.bySql(LINE.payload(payload))).contains("IN400", "more than 262144 bytes");
    assertThat(fixture.byHttp(LINE.payload(payload))).matches("(?s)IN4(00|13).*");
  }

  @Test
  void upgradeCorrectsAHistoryThatWasHashedInTheClientsEncoding() throws SQLException {
    var url = PostgresServer.newPlace();
    var current = ProducerSchema.POSTGRES;
    var released =
        new Schema(current.applicationId(), current.owner(), current.scripts().subList(0, 9));
    PostgresDatabase.open(url, released, InstantSource.system(), ignored -> {}).close();
    var old =
        fixture.begin(url + "&allowEncodingChanges=true", Connection.TRANSACTION_READ_COMMITTED);
    column(
        old,
        """
        INSERT INTO flow_type VALUES ('log', '', '{}'); INSERT INTO epoch (number, incarnation, opened_at) VALUES (1, '', 0);
        UPDATE epoch SET stamp = epoch_stamp(pg_current_xact_id()::xid, tableoid); SET LOCAL client_encoding = WIN1252;
        SELECT append(id, 'log.line') FROM unnest(ARRAY[chr(252), chr(252), 'foreign']) AS id;
        INSERT INTO diverged SELECT flow_id, seq, 0 FROM flow; COMMIT\
        """);

    PostgresDatabase.open(url, current, InstantSource.system(), ignored -> {}).close();

    var bodies = column(old, "SELECT body FROM outbox WHERE flow_id = 'ü' ORDER BY seq");
    var first = Digest.of(bodies.getFirst()).value();
    var second = Digest.of(first + bodies.getLast()).value();
    assertThat(column(old, "SELECT history FROM outbox WHERE flow_id = 'ü' ORDER BY seq"))
        .containsExactly(first, second);
    assertThat(column(old, "SELECT history FROM flow WHERE flow_id = 'ü'")).containsExactly(second);
    assertThat(column(old, "SELECT flow_id FROM diverged")).containsExactly("foreign");
    assertThat(column(old, "SELECT append('ü', 'log.line')")).containsExactly("3");
  }

  @Test
  void appendsGoOnAfterEveryRowOfTheEpochWasRewritten() throws SQLException {
    fixture.producer.stop().join();
    // As pg_repack does: the table keeps its OID, and each row gets a new xmin.
    fixture.column(
        "CREATE TEMP TABLE copy AS TABLE epoch; TRUNCATE epoch; INSERT INTO epoch TABLE copy");

    assertThat(fixture.bySql(app, LINE)).isEqualTo("1");
  }

  @Test
  void runningProducerAdmitsAppendsAfterTheEpochsTableWasRecreated() throws SQLException {
    fixture.column(
        """
        CREATE TABLE copy (LIKE epoch INCLUDING ALL); INSERT INTO copy TABLE epoch;
        DROP TABLE epoch; ALTER TABLE copy RENAME TO epoch\
        """);

    await().until(() -> fixture.bySql(app, LINE).equals("1"));
  }

  @Test
  void copyOfTheDatabaseRefusesAppends() throws SQLException {
    try (var server = PostgresServer.with("fsync=off")) {
      server.query("CREATE DATABASE orders");
      var url = server.place().replace("/postgres?", "/orders?");
      new AppendFixture(folder, url).close();
      server.query("CREATE DATABASE staging TEMPLATE orders");

      var copy =
          fixture.begin(
              url.replace("/orders?", "/staging?"), Connection.TRANSACTION_READ_COMMITTED);
      assertThatThrownBy(() -> column(copy, "SELECT append('L', 'log.line')"))
          .hasFieldOrPropertyWithValue("SQLState", "IN503");
    }
  }

  @Test
  void appendsWorkInASnapshotFromBeforeTheSequenceWasCached() throws SQLException {
    var old = fixture.begin(fixture.url, Connection.TRANSACTION_REPEATABLE_READ);
    fixture.bySql(Call.of("other", "log.line"));
    column(old, "SELECT 1");
    fixture.column("ALTER SEQUENCE outbox_position_seq CACHE 20");

    assertThat(fixture.bySql(old, LINE)).isEqualTo("1");
    fixture.bySql(Call.of("other", "log.line"));
    assertThat(fixture.bySql(old, LINE)).isEqualTo("2");
    old.commit();

    assertThat(fixture.column("SELECT flow_id FROM outbox ORDER BY position"))
        .containsExactly("other", "L", "other", "L");
  }

  @Test
  void positionsContinueAfterARestoreWithoutSequenceValues() throws SQLException {
    try (var server = PostgresServer.with("fsync=off");
        var own = new AppendFixture(folder, server.place())) {
      own.bySql(LINE.id("a"));
      own.column("INSERT INTO late_mark VALUES (7, 'a')");
      own.column("SELECT setval(oid, 1, false) FROM pg_class WHERE relkind = 'S'");
      server.client("pg_dump", "--format=custom", "--file=dump");
      own.column("ALTER SCHEMA %s RENAME TO old".formatted(own.schema));
      server.client("pg_restore", "dump");

      await()
          .until(() ->
              own.producer.post("/epoch", "{\"actor\":\"a\",\"reason\":\"moved\"}").status() < 300);

      assertThat(own.bySql(LINE)).isEqualTo("2");
      assertThat(own.column("SELECT position FROM outbox ORDER BY 1")).containsExactly("1", "8");
    }
  }
}
