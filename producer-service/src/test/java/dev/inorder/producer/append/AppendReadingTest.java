package dev.inorder.producer.append;

import static dev.inorder.producer.append.AppendFixture.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.HostileSession;
import dev.inorder.producer.append.AppendFixture.Call;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** The SQL functions {@code read_flow} and {@code read_events}. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class AppendReadingTest {
  private final AppendFixture fixture;

  AppendReadingTest(@TempDir Path folder) throws SQLException {
    this.fixture = new AppendFixture(folder);
  }

  @AfterEach
  void close() throws SQLException {
    fixture.close();
  }

  private String flow(String id, String type) throws SQLException {
    return fixture.column("SELECT read_flow('%s', '%s')".formatted(id, type)).getFirst();
  }

  @Test
  void legalEventsFollowTheStateAndAreNullInAFreeStream() throws SQLException {
    assertThat(flow("A", "order")).isEqualTo("(0,new,{order.placed})");
    fixture.bySql(Call.of("A", "order.placed"));
    assertThat(flow("A", "order")).isEqualTo("(1,placed,\"{order.item.added,order.paid}\")");
    fixture.byHttp(Call.of("A", "order.paid"));
    assertThat(flow("A", "order")).isEqualTo("(2,paid,{})");

    assertThat(flow("L", "log")).isEqualTo("(0,open,)");
    fixture.bySql(Call.of("L", "log.line"));
    assertThat(flow("L", "log")).isEqualTo("(1,open,)");
    fixture.column("SELECT erase('L')");
    assertThat(flow("L", "log")).isEqualTo("(2,@erased,{})");
  }

  @Test
  void archivedAndLiveEventsAreReadInOrderWithTheirExactPayloads() throws SQLException {
    var id = "é \",\"kind\":\"\\";
    var payload = "{\"a\":\"\\u0000é\",\"b\":{\"c\":12.50},\"schema\":7,\"seq\":9}";
    fixture.bySql(Call.of(id, "log.first").id(id).payload(payload).schema(12));
    fixture.column(
        """
        WITH moved AS (DELETE FROM outbox_log RETURNING *) INSERT INTO typed_archive
        SELECT position, event_id, flow_id, seq, committed_at, accepted_at, history, body FROM moved\
        """);
    fixture.bySql(Call.of(id, "log.second").id("two"));
    fixture.bySql(Call.of("other", "log.line"));
    var read =
        "SELECT concat_ws(' ', seq, event_id, kind, schema, payload) FROM read_events('%s'%s)";

    assertThat(fixture.column(read.formatted(id, "")))
        .containsExactly("1 " + id + " log.first 12 " + payload, "2 two log.second 1 {}");
    assertThat(fixture.column(read.formatted(id, ", after_seq => 1"))).hasSize(1);
    assertThat(fixture.column(read.formatted("unknown", ""))).isEmpty();
  }

  @Test
  void wrongArgumentsAndDamagedBodiesAreErrors() throws SQLException {
    fixture.bySql(Call.of("L", "log.line"));
    fixture.byHttp(Call.of("B", "reserved").payload("{\"amount\":1}").expecting(0));
    fixture.column("UPDATE outbox_log SET body = replace(body, '{}', '{]}') WHERE flow_id = 'L'");

    Map.of(
            "read_flow('L', 'typo')", "IN400",
            "read_flow('L', NULL)", "IN400",
            "read_flow(NULL, 'log')", "IN400",
            "read_flow('L', 'order')", "IN422",
            "read_flow('B', 'order')", "IN422",
            "read_events('')", "IN400",
            "read_events('B')", "IN422",
            "read_events('L')", "XX001")
        .forEach((call, state) ->
            assertThatThrownBy(() -> fixture.column("SELECT " + call), call)
                .hasFieldOrPropertyWithValue("SQLState", state));
  }

  @Test
  void eachFunctionNeedsItsOwnGrantAndIgnoresTheCallersSession() throws SQLException {
    var role = "app_" + fixture.schema;
    fixture.bySql(Call.of("é", "order.placed"));
    fixture.column(
        "CREATE USER %s; GRANT USAGE ON SCHEMA %s TO %1$s; GRANT EXECUTE ON FUNCTION append TO %1$s"
            .formatted(role, fixture.schema));
    var app =
        fixture.begin(
            fixture.url.replaceFirst("user=\\w+", "user=" + role),
            Connection.TRANSACTION_READ_COMMITTED);
    app.setAutoCommit(true);
    HostileSession.shadowTypes(app, fixture.schema);
    column(app, "SET default_transaction_read_only = on");

    for (var call : List.of("read_flow(%s, 'order')", "read_events(%s)")) {
      var query = "SELECT seq FROM " + call.formatted(HostileSession.withoutCollation("é"));
      assertThatThrownBy(() -> column(app, query)).hasFieldOrPropertyWithValue("SQLState", "42501");
      fixture.column(
          "GRANT EXECUTE ON FUNCTION %s TO %s".formatted(call.split("[(]", -1)[0], role));
      assertThat(column(app, query)).containsExactly("1");
    }
  }
}
