package dev.inorder.consumer.subscription.queue;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.HostileSession;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Argument types, {@code roles} and {@code peek}. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TakeAccessTest extends TakeFixture {
  private static final String PEEK = "SELECT flow_id || seq FROM $.peek('stock')";
  private static final List<String> CALLS =
      List.of(
          "take('stock')",
          "take_with_context('stock')",
          "peek('stock')",
          "fail('stock', 'A', 1, 'no')");

  @Test
  void everyNumericTypeIsAcceptedAndNullIsTheDefault() throws SQLException {
    queue("", logged("A", 1), logged("A", 2));
    // The consumer would count the rollbacks as failures.
    consumer.stop();
    var worker = worker();
    for (var type : List.of("smallint", "integer", "bigint", "numeric", "real", "float8")) {
      for (var function : List.of("peek", "take", "take_with_context")) {
        var sql = "SELECT seq FROM $.%s('stock'::varchar, 1::%s)".formatted(function, type);
        assertThat(query(worker, sql)).containsExactly("1");
        worker.rollback();
      }
    }
    assertThat(query(worker, "SELECT seq FROM $.peek('stock', NULL::bigint)")).hasSize(2);
    assertThat(query(worker, "SELECT $.fail('stock', 'A', 2::smallint, 'no', NULL)"))
        .containsExactly("t");
  }

  @Test
  void otherRolesAreRefusedUntilTheyAreMembers() throws SQLException {
    change("CREATE ROLE \"$ Team\"");
    subscribe("stock", "\"roles\":[\"%s Team\"]".formatted(schema));
    queue("", logged("A", 1));
    var worker = worker();
    assertRefused(worker);

    change("GRANT \"$ Team\" TO $_worker");

    assertThat(query(worker, PEEK)).containsExactly("A1");
    assertThat(take(worker, 1)).containsExactly("A1");
    assertThat(status("stock").path("roles").toString()).contains(" Team");
  }

  @Test
  void roleThatWasSetCountsInPlaceOfTheLogin() throws SQLException {
    change(
        "CREATE ROLE $_other; GRANT $_other TO $_worker; GRANT USAGE ON SCHEMA $ TO $_other; GRANT EXECUTE ON FUNCTION take, fail TO $_other");
    subscribe("stock", "\"roles\":\"%s_worker\"".formatted(schema));
    var worker = worker();
    query(worker, "SELECT set_config('role', '$_other', false)");
    worker.commit();

    assertRefused(worker);
  }

  @Test
  void superuserMayPeekButMustSetTheRoleToTake() throws SQLException {
    change(
        "CREATE ROLE $_team; GRANT USAGE ON SCHEMA $ TO $_team; GRANT EXECUTE ON FUNCTION take TO $_team");
    subscribe("stock", "\"roles\":[\"%s_team\"]".formatted(schema));
    queue("", logged("A", 1));
    change("ALTER ROLE $_worker SUPERUSER");
    var admin = worker();

    assertThat(query(admin, PEEK)).containsExactly("A1");
    assertRaises(() -> take(admin, 1), "42501", "its roles are");
    admin.rollback();
    query(admin, "SELECT set_config('role', '$_team', true)");
    assertThat(take(admin, 1)).containsExactly("A1");
  }

  @Test
  void unknownRoleIsRefusedAndADroppedOneAdmitsNobody() throws SQLException {
    var roles = "\"roles\":[\"%s_gone\"]".formatted(schema);
    assertThat(consumer.put("/subscriptions/stock", "{" + roles + "}").items("errors", "pointer"))
        .containsExactly("/roles/0");
    change("CREATE ROLE $_gone");
    subscribe("stock", roles);

    change("DROP ROLE $_gone");

    assertRefused(worker());
    subscribe("stock", "");
    assertThat(take(worker(), 1)).isEmpty();
  }

  @Test
  void rolesOfTheFileAreGrantedTheFunctions() throws Exception {
    change("REVOKE ALL ON FUNCTION take, fail FROM $_worker; REVOKE ALL ON SCHEMA $ FROM $_worker");
    var file =
        Files.writeString(
            folder.resolve("s.yaml"), "stock: {roles: [%s_worker]}".formatted(schema));
    settings.put("CONSUMER_SUBSCRIPTIONS", file.toString());
    restart();
    queue("", logged("A", 1));

    assertThat(take(worker(), 1)).containsExactly("A1");
  }

  @Test
  void peekShowsHeldFailedAndPausedEventsOfAllSourcesAndWritesNothing() throws SQLException {
    queue("?source=" + SOURCE, logged("A", 1), logged("B", 1), logged("A", 2), logged("C", 1));
    consumer.put("/sources/" + OTHER_SOURCE, "{}");
    applyTo("?source=" + OTHER_SOURCE, logged("D", 1));
    var looker = worker();
    looker.setReadOnly(true);
    HostileSession.changeSettings(looker);
    eventually(() -> assertThat(query(looker, PEEK)).hasSize(5));
    var worker = worker();
    query(worker, "SELECT $.fail('stock', 'A', 1, 'no')");
    worker.commit();
    assertThat(take(worker, 1)).hasSize(1);
    consumer.post("/subscriptions/stock/pause", BY);

    assertThat(query(looker, PEEK)).containsExactly("A1", "A2", "B1", "C1", "D1");
    assertThat(
            query(
                looker,
                "SELECT source, flow_id, seq, event_id, kind, schema, payload FROM $.peek('stock', 1)"))
        .containsExactly(SOURCE + "|A|1|A-1|log.noted|1|{}");
    assertThat(query(looker, "SELECT txid_current_if_assigned() IS NULL")).containsExactly("t");
  }

  @Test
  void peekNeedsTheGrantOnTakeOrItsOwn() throws SQLException {
    queue("", logged("A", 1));
    change("REVOKE ALL ON FUNCTION take FROM $_worker");
    var worker = worker();
    worker.setAutoCommit(true);
    assertRaises(() -> query(worker, PEEK), "42501", "permission denied for function peek");

    change("GRANT EXECUTE ON FUNCTION peek TO $_worker");

    assertThat(query(worker, PEEK)).containsExactly("A1");
    assertThat(query(worker, PEEK)).containsExactly("A1");
    assertRaises(() -> take(worker, 1), "42501", "permission denied for function take");
  }

  private void assertRefused(Connection worker) throws SQLException {
    for (var call : CALLS) {
      assertRaises(
          () -> query(worker, "SELECT $." + call),
          "42501",
          "permission denied for subscription 'stock'");
      worker.rollback();
    }
  }

  private void change(String sql) {
    consumer.tables().change(sql.replace("$", schema));
  }
}
