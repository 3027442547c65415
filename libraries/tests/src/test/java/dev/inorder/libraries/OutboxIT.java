package dev.inorder.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.inorder.client.AppendRefusedException;
import dev.inorder.client.AppendRefusedException.Reason;
import dev.inorder.client.EraseRefusedException;
import dev.inorder.client.Erasure;
import dev.inorder.client.NewEvent;
import dev.inorder.client.Outbox;
import dev.inorder.client.Violation;
import dev.inorder.fixtures.PgBouncer;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledIf(Stack.NEEDED)
class OutboxIT {
  private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  private final Outbox outbox = new Outbox();
  private final String flow = Stack.newName();
  private final NewEvent placed = NewEvent.of(flow, "order.placed", "{\"total\":1}");
  private final Connection connection;

  OutboxIT() throws SQLException {
    connection = Stack.transaction();
  }

  @AfterEach
  void disconnect() throws SQLException {
    connection.close();
  }

  @Test
  void commitStoresTheCanonicalEventAndRollbackLeavesNoHole() throws SQLException {
    assertThat(outbox.append(connection, placed)).isEqualTo(1);
    connection.rollback();
    var event =
        NewEvent.of(flow, "order.placed", "{ \"total\": 12.50, \"a\": [1e2, \"é\\u0000\"] }")
            .withEventId(flow + "'1")
            .withExpectedSeq(0)
            .withTraceparent(TRACE);
    assertThat(outbox.append(connection, event)).isEqualTo(1);
    connection.commit();

    assertThat(Stack.committed(flow))
        .containsExactly(
            "{\"event_id\":\"%s'1\",\"flow_id\":\"%<s\",\"kind\":\"order.placed\",\"payload\":{\"a\":[100,\"é\\u0000\"],\"total\":12.50},\"schema\":1,\"seq\":1}"
                .formatted(flow));
    assertThat(
            Stack.POSTGRES.query(
                "SELECT traceparent FROM outbox.outbox_log WHERE flow_id = '%s'".formatted(flow)))
        .contains(TRACE);
    assertThat(outbox.append(connection, event)).isEqualTo(1);
    assertThat(outbox.append(connection, flow, "order.paid", "{}")).isEqualTo(2);
  }

  @Test
  void appendWithACachedDefinitionIsOneStatement() throws SQLException {
    var statements = new AtomicInteger();
    var counting =
        (Connection)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> {
                  statements.addAndGet(method.getName().endsWith("Statement") ? 1 : 0);
                  return method.invoke(connection, arguments);
                });
    outbox.append(counting, placed);
    assertThat(statements.getAndSet(0)).isEqualTo(2);
    outbox.append(counting, flow, "order.paid", "{}");
    assertThat(statements).hasValue(1);
  }

  @Test
  void erasureEndsTheFlowUnlessItIsADryRunOrRolledBack() throws SQLException {
    var erasure = Erasure.of(flow, "test", "asked");
    outbox.append(connection, placed);
    connection.commit();
    outbox.erase(connection, erasure);
    connection.rollback();
    assertThat(outbox.erase(connection, erasure.asDryRun())).isEqualTo(2);
    assertThat(outbox.append(connection, flow, "order.paid", "{}")).isEqualTo(2);

    assertThat(outbox.erase(connection, erasure)).isEqualTo(3);
    assertThat(outbox.erase(connection, erasure)).isEqualTo(3);
    connection.commit();

    Stack.eventually(() ->
        assertThat(Stack.committed(flow)).singleElement().asString().contains("order.@erased"));
    assertThat(refusal(NewEvent.of(flow, "order.shipped", "{}")).reason())
        .isEqualTo(Reason.INVALID_TRANSITION);
  }

  @ParameterizedTest
  @CsvSource({
    "unknown, asked, UNKNOWN_FLOW",
    "'..', asked, INVALID_REQUEST",
    "unknown, '', INVALID_REQUEST"
  })
  void refusedErasureHasItsReason(String id, String why, EraseRefusedException.Reason reason) {
    assertThatThrownBy(() -> outbox.erase(connection, Erasure.of(id, "test", why)))
        .isInstanceOfSatisfying(
            EraseRefusedException.class, refusal -> assertThat(refusal.reason()).isEqualTo(reason));
  }

  @Test
  void appendOfAReservedKindPointsToErase() {
    assertThat((Throwable) refusal(NewEvent.of(flow, "order.@erased", "{}")))
        .hasMessageContaining("call erase");
  }

  @Test
  void autocommitIsRefused() throws SQLException {
    connection.setAutoCommit(true);
    assertThatThrownBy(() -> outbox.append(connection, placed))
        .hasMessageContaining("setAutoCommit(false)");
    assertThat(Stack.committed(flow)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
x | order.placed | {"total":-1} | 1 | /payload/total
x | order.placed | {} | 1 | /payload/total
x | order.placed | {"total":1} | 2 | /schema
x | order.placed | {"a":{"b":1,"b":2}} | 1 | /payload/a/b
x | order.placed | [] | 1 | /payload
x | order.placed | {"total": | 1 | /payload
x | reserved | {"amount":1} | 1 | /kind
x | order placed | {} | 1 | /kind
.. | order.placed | {"total":1} | 1 | /flow_id
""")
  void invalidEventIsRefusedWithItsPointer(
      String id, String kind, String payload, int schema, String pointer) {
    var refusal = refusal(NewEvent.of(id, kind, payload).withSchema(schema));
    assertThat(refusal.reason()).isEqualTo(Reason.INVALID_REQUEST);
    assertThat(refusal.getSQLState()).isEqualTo("IN400");
    assertThat(refusal.violations()).extracting(Violation::pointer).containsExactly(pointer);
  }

  @Test
  void idThatTheDriverWouldAlterIsRefused() {
    assertThat(refusal(placed.withEventId("a\uD800")).violations())
        .extracting(Violation::pointer)
        .containsExactly("/event_id");
  }

  @Test
  void refusalsOfTheDatabaseAreTyped() throws SQLException {
    outbox.append(connection, placed.withEventId(flow));
    connection.commit();
    var paid = NewEvent.of(flow, "order.paid", "{}");
    assertRefused(paid.withEventId(flow), Reason.CONFLICT, "already committed");
    assertRefused(paid.withExpectedSeq(5), Reason.STALE, "is at seq 1");
    assertRefused(placed, Reason.INVALID_TRANSITION, "not legal in state placed");
    assertRefused(
        NewEvent.of(flow, "nope.paid", "{}"), Reason.INVALID_REQUEST, "unknown flow type nope");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "autosave=never",
        "autosave=always",
        "autosave=always&cleanupSavepoints=true",
        "autosave=conservative&prepareThreshold=1&defaultRowFetchSize=1",
        "autosave=conservative&cleanupSavepoints=true",
        "preferQueryMode=simple"
      })
  void commitAfterACaughtRefusalThrowsUnlessASavepointIsRestored(String settings)
      throws SQLException {
    try (var own = DriverManager.getConnection(Stack.APP_URL + "&" + settings)) {
      assertRefusalsPreventTheCommit(own);
    }
  }

  private void assertRefusalsPreventTheCommit(Connection own) throws SQLException {
    own.setAutoCommit(false);
    var id = Stack.newName();
    List<ThrowingCallable> refusals =
        List.of(
            () -> outbox.append(own, NewEvent.of(id, "log.a", "{}").withExpectedSeq(99)),
            () -> outbox.append(own, id, "order.placed", "{\"total\":-1}"),
            () -> outbox.append(own, id, "log.a", "[]"),
            () -> outbox.erase(own, Erasure.of("unknown", "test", "asked")),
            () -> outbox.erase(own, Erasure.of("..", "test", "asked")));
    for (var refused : refusals) {
      assertThatThrownBy(refused).isInstanceOf(SQLException.class);
      outbox.append(own, id, "log.lost", "{}");
      assertThatThrownBy(refused).isInstanceOf(SQLException.class);
      assertThatThrownBy(own::commit).hasMessageContainingAll("cannot commit", "savepoint");

      outbox.append(own, id, "log.kept", "{}");
      var savepoint = own.setSavepoint();
      assertThatThrownBy(refused).isInstanceOf(SQLException.class);
      own.rollback(savepoint);
      own.commit();
    }
    assertThat(Stack.committed(id)).hasSize(5).allMatch(event -> event.contains("log.kept"));
  }

  @Test
  void appendDoesNotReviveAFailedTransaction() throws SQLException {
    outbox.append(connection, placed);
    refusal(placed);
    assertThatThrownBy(() -> Stack.execute(connection, "SELECT 1 / 0"));
    assertThatThrownBy(() -> outbox.append(connection, flow, "order.paid", "{}"))
        .hasMessageContaining("transaction is aborted");
    assertThatThrownBy(() -> Stack.execute(connection, "SELECT 1"))
        .hasMessageContaining("transaction is aborted");
  }

  @Test
  void outdatedDefinitionNeitherRefusesNorAdmits() throws SQLException {
    var definition = "{\"type\":\"" + flow + "\",\"events\":{%s}}";
    Stack.register(flow, definition.formatted("\"a\":{\"1\":{}}"));
    var event = NewEvent.of(flow, flow + ".a", "{}");
    outbox.append(connection, event);
    connection.commit();

    var second = "\"a\":{\"1\":{},\"2\":{}}";
    Stack.register(flow, definition.formatted(second));
    assertThat(outbox.append(connection, event.withSchema(2))).isEqualTo(2);
    connection.commit();

    Stack.register(flow, definition.formatted(second + ",\"b\":{\"1\":{\"required\":[\"x\"]}}"));
    assertRefused(NewEvent.of(flow, flow + ".b", "{}"), Reason.INVALID_REQUEST, "/payload/x");
  }

  @Test
  void missingSchemaFunctionAndGrantNameTheirRemedy() throws SQLException {
    for (var schema : new String[] {"no\"such ? %s; --", "public"}) {
      assertThatThrownBy(() -> new Outbox(schema).append(connection, placed))
          .hasMessageContainingAll("does not exist", "producer once", "currentSchema=" + schema);
      connection.rollback();
    }
    Stack.POSTGRES.query("CREATE ROLE %s LOGIN".formatted(flow));
    try (var stranger =
        DriverManager.getConnection(Stack.APP_URL.replace("user=app", "user=" + flow))) {
      stranger.setAutoCommit(false);
      assertThatThrownBy(() -> outbox.append(stranger, placed))
          .hasMessageContaining(
              "GRANT EXECUTE ON FUNCTION \"outbox\".append, \"outbox\".append_validated");
    }
    assertThatIllegalArgumentException().isThrownBy(() -> new Outbox("s".repeat(64)));
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PgBouncer#isInstalled")
  void worksThroughPgBouncerInTransactionMode() throws Exception {
    try (var pooler =
            new PgBouncer(Stack.POSTGRES, "ignore_startup_parameters = extra_float_digits");
        var first = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0");
        var second = DriverManager.getConnection(pooler.url() + "&prepareThreshold=0")) {
      for (int seq = 1; seq <= 20; seq++) {
        var pooled = seq % 2 == 0 ? first : second;
        pooled.setAutoCommit(false);
        assertThat(outbox.append(pooled, flow, "log.pooled", "{}")).isEqualTo(seq);
        pooled.commit();
      }
      assertRefusalsPreventTheCommit(first);
    }
    assertThat(Stack.committed(flow)).hasSize(20);
  }

  private void assertRefused(NewEvent event, Reason reason, String message) throws SQLException {
    var refusal = refusal(event);
    assertThat(refusal.reason()).isEqualTo(reason);
    assertThat(refusal.getMessage()).contains(message).doesNotContain("ERROR", "\n");
    connection.rollback();
  }

  private AppendRefusedException refusal(NewEvent event) {
    return catchThrowableOfType(
        AppendRefusedException.class, () -> outbox.append(connection, event));
  }
}
