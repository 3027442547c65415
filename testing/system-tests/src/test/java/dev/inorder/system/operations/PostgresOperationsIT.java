package dev.inorder.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PgBouncer;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Client;
import dev.inorder.launcher.client.Service;
import dev.inorder.launcher.stack.Demo.Step;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import dev.inorder.system.release.ReleasedData;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** The three services while their PostgreSQL server fails, is replaced or is pooled. */
@Tag("proof")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isLocal")
@Processes({})
class PostgresOperationsIT extends StackTest {
  private static final String SESSION_STATE =
      """
      SELECT name FROM pg_settings WHERE source = 'session' AND setting <> reset_val
      AND name NOT IN ('application_name', 'client_encoding', 'DateStyle', 'TimeZone')
      UNION ALL SELECT statement FROM pg_prepared_statements\
      """;

  private final PostgresServer server = PostgresServer.with("fsync=off");

  @AfterEach
  void stopServer() {
    stack.close();
    server.close();
  }

  @Test
  void noResponseRestsOnAnUnreplicatedRow() {
    try (var standby = server.synchronousStandby()) {
      start(
          server
              .url()
              .replace(
                  "/postgres?",
                  ",127.0.0.1:%d/postgres?socketTimeout=3&".formatted(standby.port())));
      var step = first("A");
      standby.crash();
      assertThat(advance(step).body().toString()).contains("commit_unknown");
      assertThat(consumer().post("/inbox", step.event()).body().toString())
          .contains("commit_unknown");
      server.crash();
      server.start();

      Stream<Supplier<Client.Reply>> requests =
          Stream.of(
              () -> advance(step),
              () -> producer().get("/flows/A"),
              () -> consumer().post("/inbox", step.event()),
              () -> consumer().get("/progress"));
      var replies =
          requests
              .map(request -> CompletableFuture.supplyAsync(request, Thread::startVirtualThread))
              .toList();
      assertThat(replies).extracting(reply -> reply.join().status()).containsOnly(503);
      assertThat(readiness()).containsOnly(503);

      standby.start();
      await().until(() -> advance(step).status() == 200);
      server.crash();
      standby.promote();
      stack.start(Service.RELAY);
      awaitApplied("A");
      deliver("B");
      stack.close();
    }
  }

  @Test
  void readinessFollowsAServerThatHangsOrStops() throws IOException {
    start(server.url());
    server.signal("STOP");
    try {
      assertThat(readiness()).containsOnly(503);
    } finally {
      server.signal("CONT");
    }
    awaitReady();
    server.crash();
    assertThat(readiness()).containsOnly(503);
    server.start();
    awaitReady();
  }

  @Test
  void dumpRestoredUnderRunningServicesIsDetected() {
    server.query("DO $$ BEGIN WHILE pg_current_xact_id() < '50000' LOOP COMMIT; END LOOP; END $$");
    start(server.url());
    stack.start(Service.RELAY);
    deliver("A");
    server.client("pg_dump", "--format=custom", "--file=dump");

    server.replace();
    assertThat(readiness()).containsOnly(503);
    server.client("pg_restore", "--section=pre-data", "--section=data", "dump");
    await()
        .until(() -> producer().get("/health/ready").body().toString().contains("being restored"));
    server.client("pg_restore", "--section=post-data", "dump");
    resumeAndDeliver("B");
    awaitApplied("A");

    server.client("pg_dump", "--format=custom", "--file=dump");
    // Dropping the tables, as --clean does, can deadlock with the services' queries.
    server.query(
        "ALTER SCHEMA orders RENAME TO old_orders; ALTER SCHEMA \"Stock\" RENAME TO old_stock");
    server.client("pg_restore", "dump");
    resumeAndDeliver("C");
  }

  @Test
  @Processes({Service.PRODUCER, Service.RELAY})
  void producerCarriesOnAfterPgUpgradeUnlessTheConsumerHasMore() {
    start(server.url());
    stack.start(Service.RELAY);
    deliver("A");
    stack.kill(Service.PRODUCER);
    server.upgrade();
    stack.start(Service.PRODUCER, data(server.url()).settings());
    deliver("B");

    stack.kill(Service.RELAY);
    server.query(
        "DELETE FROM orders.outbox WHERE flow_id = 'B'; DELETE FROM orders.flow WHERE flow_id = 'B'");
    server.upgrade();
    await().until(() -> producer().get("/epoch").body().toString().contains("was upgraded"));
    stack.start(Service.RELAY);
    await()
        .until(() ->
            producer().get("/epoch").body().toString().contains("the consumer received event B1"));
    resumeAndDeliver("C");
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PgBouncer#isInstalled")
  void everythingWorksThroughATransactionPoolerAndLeavesNoSessionState() throws Exception {
    try (var pooler = new PgBouncer(server, "default_pool_size = 4")) {
      var files = ReleasedData.installed(Engine.SQLITE, folder);
      var pooled = data(pooler.url());
      assertThat(startMigrate(files.producer(), pooled.producer()).waitFor()).isZero();
      assertThat(startMigrate(files.consumer(), pooled.consumer()).waitFor()).isZero();
      start(pooler.url());
      stack.start(Service.RELAY);
      IntStream.range(0, 12).forEach(flow -> deliver("F" + flow));

      assertThat(consumer().get("/projection/F1").status()).isEqualTo(200);
      var second = "?source=" + ReleasedData.SECOND_SOURCE;
      assertThat(consumer().get("/projection/F1" + second).status()).isEqualTo(404);
      assertThat(consumer().get("/projection/open" + second).status()).isEqualTo(200);
      assertNoSessionState(pooler);
      assertThat(
              runCommand(
                  "check",
                  "--producer-db=" + pooled.producer(),
                  "--consumer-db=" + pooled.consumer()))
          .contains("No inconsistencies found");
      assertNoSessionState(pooler);
      stack.close();
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PgBouncer#isInstalled")
  void tablesCreatedWhileAPoolerIgnoredTheSchemaAreNotAbandoned() throws IOException {
    open(server.url());
    try (var pooler = new PgBouncer(server, "ignore_startup_parameters = search_path")) {
      assertThatThrownBy(() -> open(pooler.url() + "&currentSchema=orders"))
          .hasMessageContaining("set currentSchema=public");
    }
  }

  @Test
  @EnabledIf("dev.inorder.fixtures.PgBouncer#isInstalled")
  void statementPoolingIsRefused() throws IOException {
    try (var pooler = new PgBouncer(server, "pool_mode = statement")) {
      assertThatThrownBy(() -> open(pooler.url())).hasMessageContaining("pool_mode is transaction");
    }
  }

  private static void open(String url) {
    PostgresDatabase.open(url, ProducerSchema.POSTGRES, InstantSource.system(), ignored -> {})
        .close();
  }

  private static void assertNoSessionState(PgBouncer pooler) throws SQLException {
    try (var connection = DriverManager.getConnection(pooler.url());
        var statement = connection.createStatement()) {
      for (int turn = 0; turn < 20; turn++) {
        var rows = statement.executeQuery(SESSION_STATE);
        assertThat(rows.next() ? rows.getString(1) : "").isEmpty();
      }
    }
  }

  private static ReleasedData data(String url) {
    return new ReleasedData(
        url + "&currentSchema=orders", url + "&currentSchema=%22Stock%22,public");
  }

  private void start(String url) {
    stack.start(Service.PRODUCER, data(url).settings());
    stack.start(Service.CONSUMER, data(url).settings());
    awaitReady();
  }

  private List<Integer> readiness() {
    return Stream.of(producer(), consumer())
        .map(client -> client.get("/health/ready").status())
        .toList();
  }

  private void awaitReady() {
    await().until(() -> readiness().equals(List.of(200, 200)));
  }

  private void resumeAndDeliver(String flow) {
    awaitReady();
    assertThat(advance(first(flow)).body().toString()).contains("restored");
    resume();
    deliver(flow);
  }

  private void deliver(String flow) {
    await().until(() -> advance(first(flow)).status() < 300);
    awaitApplied(flow);
  }

  private void awaitApplied(String flow) {
    await()
        .until(() -> producer().get("/flows/" + flow).body().at("/ledgers/applied").asInt() == 1);
  }

  private static Step first(String flow) {
    return Step.of(flow, AMOUNT).getFirst();
  }
}
