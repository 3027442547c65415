package dev.inorder.system.workers;

import static dev.inorder.system.StackTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.launcher.client.Client;
import dev.inorder.system.handlers.Handler;
import dev.inorder.system.handlers.Jdbc;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Two real nodes for a test class, and a subscription with its workers for each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class WorkerFixture {
  /** A handler waits after it has written seq 5, while the test holds the lock. */
  private static final String TRIGGERS =
      """
      CREATE FUNCTION app.check_row() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
        IF TG_NAME = 'at_commit' THEN RAISE 'a deferred check'; END IF;
        PERFORM pg_advisory_xact_lock_shared(5); RETURN NULL;
      END $$;
      CREATE TRIGGER gate AFTER INSERT ON app.handled FOR EACH ROW WHEN (NEW.seq = 5) EXECUTE FUNCTION app.check_row();
      CREATE CONSTRAINT TRIGGER at_commit AFTER INSERT ON app.handled INITIALLY DEFERRED
      FOR EACH ROW WHEN (NEW.body LIKE '%deferred%') EXECUTE FUNCTION app.check_row()\
      """;

  final List<Handler> workers = new ArrayList<>();
  ApplicationNode node;
  Client consumer;
  private Connection owner;
  private int tests;

  /** The test's subscription, which also starts its flows' IDs. */
  String name = "";

  @BeforeAll
  void startNode(@TempDir Path folder) throws IOException, SQLException {
    node = new ApplicationNode(folder);
    consumer = node.app.consumer();
    owner = DriverManager.getConnection(node.server.url());
    sql(TRIGGERS);
  }

  @AfterAll
  void stopNode() throws SQLException {
    owner.close();
    node.close();
  }

  @BeforeEach
  void subscribe() {
    name = "test" + ++tests;
    assertThat(
            consumer
                .put("/subscriptions/" + name, "{\"kinds\":[\"job.*\"],\"from\":\"now\"}")
                .status())
        .isEqualTo(201);
  }

  @AfterEach
  void unsubscribe() throws SQLException {
    workers.forEach(Handler::close);
    workers.clear();
    sql("SELECT pg_advisory_unlock_all()");
    consumer.send("DELETE", "/subscriptions/" + name, Optional.of("{\"force\":true}"));
  }

  static void appendAtOther(ApplicationNode nodes, String flow, String event) {
    var path = "/flows/%s/advance?event_id=new".formatted(flow);
    var response = nodes.other.producer().post(path, "{\"kind\":\"job." + event + "\"}");
    assertThat(response.status()).isEqualTo(201);
  }

  String progress(String flow) {
    return consumer.get("/projection/%s%s?source=app".formatted(name, flow)).body().toString();
  }

  Handler start(Adapter adapter, String mode) {
    workers.add(new Handler(adapter.command(), node.appUrl, name, 0, mode));
    return workers.getLast();
  }

  Handler startAndHoldAtSeq5(Adapter adapter) throws SQLException {
    sql("SELECT pg_advisory_lock(5)");
    append("A", "noted", 10);
    awaitLag(10);
    var worker = start(adapter, "");
    await().until(() -> !sql("SELECT 1 FROM pg_locks WHERE objid = 5 AND NOT granted").isEmpty());
    return worker;
  }

  void openGate() throws SQLException {
    sql("SELECT pg_advisory_unlock(5)");
  }

  void append(String flow, String event, int count) throws SQLException {
    sql(
        "SELECT outbox.append(?, ?) FROM generate_series(1, ?)",
        name + flow,
        "job." + event,
        count);
  }

  void awaitLag(int events) {
    await()
        .until(
            () -> consumer.get("/subscriptions/" + name).body().path("lag").asInt(-1),
            lag -> lag == events);
  }

  /** The seqs in the order in which the handler wrote them. */
  List<String> handled(String source, String flow) throws SQLException {
    return sql(
        "SELECT seq FROM app.handled WHERE source = ? AND flow_id = ? ORDER BY position",
        source,
        name + flow);
  }

  static List<String> seqs(int last) {
    return IntStream.rangeClosed(1, last).mapToObj(Integer::toString).toList();
  }

  List<String> sql(String statement, Object... arguments) throws SQLException {
    return Jdbc.run(owner, statement, arguments);
  }
}
