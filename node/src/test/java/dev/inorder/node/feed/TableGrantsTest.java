package dev.inorder.node.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inorder.fixtures.Engine;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Positions stay ascending for a role that may use the tables but not their sequences. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TableGrantsTest extends TunedNetwork {

  /** The session plays an applier, which takes its snapshot before it waits for its turn. */
  @Test
  void effectWithAnOlderSnapshotDoesNotFillAHoleAfterSetval() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    append(orders);
    awaitAll(payments);
    try (var session = connect(payments);
        var statement = session.createStatement()) {
      statement.execute("SET ROLE " + roleWithOnlyTableGrants(session));
      statement.execute("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1");
      payments.inSource("orders", "SELECT nextval('effect_position_seq')");
      append(orders);
      awaitAll(payments);
      payments.inSource("orders", "SELECT setval('effect_position_seq', 1)");
      var insert =
          "INSERT INTO inbox_orders.effect (event_id, flow_id, seq, kind, held) VALUES ('B-1', 'B', 1, 'order.noted', 0)";

      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> statement.execute(insert))
          .returns("40001", SQLException::getSQLState);
      statement.execute("ROLLBACK");
      statement.execute(insert);
    }
    assertThat(payments.rows("SELECT event_id FROM inbox_orders.effect ORDER BY position"))
        .containsExactly("A-1", "A-2", "B-1");
  }

  @Test
  void servicesWithoutPrivilegesOnTheSequencesDoNotFillHolesAfterSetval() throws Exception {
    var orders = orders(Engine.POSTGRES);
    var payments = reader(Engine.POSTGRES, "payments", orders, BEGINNING);
    try (var outbox = connect(orders);
        var inbox = connect(payments)) {
      restartWithOnlyTableGrants(orders, outbox);
      restartWithOnlyTableGrants(payments, inbox);

      for (int value : List.of(100, 10)) {
        execute(outbox, "SELECT setval('outbox.outbox_position_seq', %d)".formatted(value));
        execute(inbox, "SELECT setval('inbox_orders.effect_position_seq', %d)".formatted(value));
        append(orders);
        awaitAll(payments);
      }
    }
    assertThat(orders.rows("SELECT event_id FROM outbox.outbox ORDER BY position")).isEqualTo(sent);
  }

  @Test
  void stallIsReportedAfterTheSequenceOfAnEmptiedTableIsRestarted() throws Exception {
    var orders = orders(Engine.POSTGRES);
    try (var admin = connect(orders)) {
      restartWithOnlyTableGrants(orders, admin);
      assertThat(orders.consumer("PUT", "/flow-types/order", "{'type':'order'}").status())
          .isEqualTo(201);
      deliver(orders, "A", 2);
      eventually(() -> assertThat(orders.rows("SELECT flow_id FROM inbox.stall")).hasSize(1));
      var cursor = orders.consumer("/progress").path("next").asText();
      execute(admin, "ALTER SEQUENCE inbox.stall_position_seq RESTART");
      assertThat(orders.consumer("/progress?after=" + cursor).findValuesAsText("flow_id"))
          .as("the cursor stays valid")
          .isEmpty();
      deliver(orders, "A", 1);
      eventually(() -> assertThat(orders.rows("SELECT flow_id FROM inbox.stall")).isEmpty());

      deliver(orders, "B", 2);

      eventually(() -> assertThat(orders.rows("SELECT flow_id FROM inbox.stall")).hasSize(1));
      assertThat(orders.consumer("/progress?after=" + cursor).findValuesAsText("flow_id"))
          .contains("B");
    }
  }

  @Test
  void triggersWorkInARenamedSchemaButNotOnAnotherRolesTable() throws Exception {
    var orders = orders(Engine.POSTGRES);
    orders.stop();
    try (var session = connect(orders)) {
      var role = roleWithOnlyTableGrants(session);
      execute(
          session,
          """
          GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA inbox TO %1$s; ALTER SCHEMA inbox RENAME TO renamed; SET ROLE %1$s\
          """
              .formatted(role));
      var insert =
          "INSERT INTO renamed.effect (event_id, flow_id, seq, kind, held) VALUES ('A-%1$d', 'A', %1$d, 'order.noted', 0)";

      execute(session, insert.formatted(1));
      orders.rows("SELECT setval('renamed.effect_position_seq', 1, false)");
      execute(session, insert.formatted(2));

      for (var function : List.of("position_refresh", "position_order")) {
        var attach =
            """
            CREATE TEMPORARY TABLE effect (position serial); CREATE TEMPORARY SEQUENCE effect_high_water_mark;
            CREATE TRIGGER mine AFTER INSERT ON effect REFERENCING NEW TABLE AS added EXECUTE FUNCTION renamed.%s();
            INSERT INTO effect DEFAULT VALUES\
            """
                .formatted(function);
        assertThatExceptionOfType(SQLException.class)
            .isThrownBy(() -> execute(session, attach))
            .withMessageContaining(function + " is only for Inorder's own tables");
      }
    }
    assertThat(orders.rows("SELECT position FROM renamed.effect ORDER BY seq"))
        .containsExactly("1", "100002");
  }

  private static void deliver(TestNode consumer, String flow, int seq) {
    var event =
        "{'event_id':'%1$s-%2$d','flow_id':'%1$s','seq':%2$d,'kind':'order.noted','schema':1,'payload':{}}"
            .formatted(flow, seq);
    assertThat(consumer.consumer("POST", "/inbox", event).status()).isEqualTo(202);
  }

  private static void restartWithOnlyTableGrants(TestNode node, Connection admin) throws Exception {
    var role = roleWithOnlyTableGrants(admin);
    node.useDatabase(node.database().orElseThrow().replaceFirst("user=.*", "user=" + role));
    node.restart();
  }

  private static String roleWithOnlyTableGrants(Connection admin) throws SQLException {
    var role = "writer_" + admin.getCatalog();
    execute(
        admin,
        """
        CREATE ROLE %1$s LOGIN;
        DO $$ DECLARE place name; BEGIN
          FOR place IN SELECT nspname FROM pg_namespace WHERE nspname ~ '^(in|out)box' LOOP
            EXECUTE format('GRANT USAGE ON SCHEMA %%1$I TO %1$s;'
              ' GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA %%1$I TO %1$s', place);
          END LOOP;
        END $$\
        """
            .formatted(role));
    return role;
  }
}
