package dev.inorder.system.command;

import static dev.inorder.fixtures.Takes.confirming;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.CommandRun;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.parallel.Isolated;

/** The commands pause, rebuild, replay and cancel, on a read model that a SQL worker appends to. */
@Processes({})
@Tag("proof")
@Isolated("it replaces standard input")
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class RebuildIT extends StackTest {
  private static final String HANDLE =
      confirming("INSERT INTO model SELECT flow_id || seq FROM take('model', %d) RETURNING step");
  private static final String REASON = "--reason=ticket 42";

  private final String url = PostgresServer.newPlace();

  @SuppressWarnings("NullAway.Init")
  private Connection worker;

  /** Leaves A1 handled, and A2 in the worker's open transaction. */
  @BeforeEach
  void startHandler() throws SQLException {
    stack.start(Service.PRODUCER);
    stack.start(Service.CONSUMER, Map.of("CONSUMER_DB", url));
    stack.start(Service.RELAY);
    consumer().put("/subscriptions/model", "{}");
    sql("CREATE TABLE model (step text)");
    worker = DriverManager.getConnection(url);
    worker.setAutoCommit(false);
    CommandRun.against(stack, "advance", "A", "reserved", "--amount=3", "--wait=applied").ok();
    CommandRun.against(stack, "advance", "A", "confirmed", "--wait=applied").ok();
    await().until(() -> !rows(worker, HANDLE.formatted(1)).isEmpty());
    worker.commit();
    await().until(() -> !rows(worker, HANDLE.formatted(1)).isEmpty());
  }

  @AfterEach
  void disconnect() throws SQLException {
    worker.close();
  }

  @Test
  void handlerThatIsStillRunningLeavesNoRowTwice() throws Exception {
    var pid = rows(worker, "SELECT pg_backend_pid()").getFirst();
    var early = run("rebuild", emptyOnRequest(), "--timeout=0");
    assertThat(early.exitCode()).isEqualTo(4);
    assertThat(early.errors()).contains("PostgreSQL process " + pid);
    assertThat(run("rebuild", "--emptied").exitCode()).isEqualTo(1);
    assertThat(folder.resolve("asked")).doesNotExist();

    var rebuild = CompletableFuture.supplyAsync(() -> run("rebuild", emptyOnRequest()));
    worker.commit();
    whenAsked(() -> sql("DELETE FROM model"));

    assertThat(rebuild.get().ok()).contains("only within each flow", "resumed: subscription model");
    assertThat(handleAll()).containsExactly("A1", "A2");
    assertThat(run("rebuild", "--emptied").errors()).contains("needs a paused subscription");
    assertThat(handleAll()).containsExactly("A1", "A2");
  }

  @Test
  void pauseFailsAtItsTimeoutAndAScriptCanEmptyTheTablesItself() throws Exception {
    var early = run("pause", "--timeout=2", "--json");
    assertThat(early.exitCode()).isEqualTo(4);
    assertThat(early.output()).contains("\"result\":\"paused\"", "\"idle\":false");
    assertThat(early.errors()).contains("waiting for a worker's open transaction");

    var pause = CompletableFuture.supplyAsync(() -> run("pause", "--timeout=200", "--json"));
    worker.commit();
    assertThat(pause.get().json().toString()).contains("\"idle\":true").doesNotContain("waiting");
    sql("DELETE FROM model");
    // An earlier run was interrupted after it had started its replay.
    assertThat(run("replay").errors()).contains("has handled: up to 2", "--yes");
    run("replay", "--yes").ok();

    assertThat(run("rebuild", "--emptied", "--json").json().path("events").asInt()).isEqualTo(2);
    assertThat(handleAll()).containsExactly("A1", "A2");
  }

  @Test
  void pauseWithoutATimeoutSucceedsAndWarns() {
    var pause = run("pause");

    assertThat(pause.exitCode()).isZero();
    assertThat(pause.output()).isEqualTo("paused: subscription model\n");
    assertThat(pause.errors()).contains("is paused, but still waits for");
  }

  @Test
  void rebuildStopsIfEmptyingFailsOrSomebodyResumes() throws Exception {
    worker.commit();
    assertThat(run("rebuild", "--empty-with=false; true").errors()).contains("exit code 1");
    assertThat(status().path("state").asText()).isEqualTo("paused");
    assertThat(run("resume").errors()).contains("unfinished rebuild");

    var rebuild = CompletableFuture.supplyAsync(() -> run("rebuild", emptyOnRequest()));
    whenAsked(() -> run("resume", "--yes").ok());

    assertThat(rebuild.get().errors()).contains("was resumed meanwhile");
    assertThat(handleAll()).containsExactly("A1", "A2");
  }

  @Test
  void terminalIsAskedBeforeARepeatAndGuidedThroughARebuild() throws Exception {
    worker.commit();
    assertThat(typing("\n", "replay").errors())
        .contains("up to 2", "[y/N]", "nothing was replayed");
    assertThat(status().path("lag").asInt()).isZero();
    assertThat(typing("", "replay", "--seq=2-", "--since=1h", "--yes").ok()).contains("1 event");
    assertThat(typing("", "replay", "--seq=2").errors()).isEmpty();
    assertThat(typing(" Yes\n", "replay").output()).contains("2 events");
    assertThat(run("cancel").ok()).startsWith("cancelled: 2 events");

    assertThat(typing("y\nn\n", "rebuild").errors()).contains("Are they empty?", "stays paused");
    assertThat(status().path("lag").asInt()).isZero();
    sql("DELETE FROM model");
    assertThat(typing("y\ny\n", "rebuild").exitCode()).isZero();
    assertThat(handleAll()).containsExactly("A1", "A2");
  }

  private interface Work {
    void run() throws SQLException;
  }

  /** A command that leaves the emptying to {@link #whenAsked}. */
  private String emptyOnRequest() {
    return "--empty-with=cd '%s'; touch asked; while [ -e asked ]; do sleep 0.1; done"
        .formatted(folder);
  }

  private void whenAsked(Work work) throws SQLException, IOException {
    await().until(() -> Files.exists(folder.resolve("asked")));
    try {
      work.run();
    } finally {
      Files.delete(folder.resolve("asked"));
    }
  }

  private CommandRun typing(String input, String action, String... options) {
    var original = System.in;
    System.setIn(new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)));
    System.setProperty("inorder.interactive", "true");
    try {
      return run(action, options);
    } finally {
      System.clearProperty("inorder.interactive");
      System.setIn(original);
    }
  }

  private CommandRun run(String action, String... options) {
    var arguments = new ArrayList<>(List.of("subscriptions", action, "model", REASON));
    arguments.addAll(List.of(options));
    return CommandRun.against(stack, arguments.toArray(String[]::new));
  }

  private JsonNode status() {
    return consumer().get("/subscriptions/model").body();
  }

  /** Handles everything, and returns the model's rows. */
  private List<String> handleAll() throws SQLException {
    await()
        .until(() -> {
          rows(worker, HANDLE.formatted(10));
          worker.commit();
          return status().path("lag").asInt(-1) == 0;
        });
    var steps = rows(worker, "SELECT step FROM model ORDER BY step");
    worker.commit();
    return steps;
  }

  private void sql(String statement) throws SQLException {
    try (var connection = DriverManager.getConnection(url);
        var own = connection.createStatement()) {
      own.execute(statement);
    }
  }

  private static List<String> rows(Connection connection, String query) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (var statement = connection.createStatement();
        var result = statement.executeQuery(query)) {
      while (result.next()) {
        rows.add(result.getString(1));
      }
    }
    return rows;
  }
}
