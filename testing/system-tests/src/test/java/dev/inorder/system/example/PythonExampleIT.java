package dev.inorder.system.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.launcher.client.Service;
import dev.inorder.system.Processes;
import dev.inorder.system.StackTest;
import dev.inorder.system.experiment.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the scripts in examples/relay, with both sides in one database. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@ExtendWith(NeedsPsycopg.class)
@Processes({})
@Tag("proof")
class PythonExampleIT extends StackTest {
  private static final Path EXAMPLE = Shop.EXAMPLES.resolve("relay");

  private static final String CLOSE_ORDERS =
      """
      SELECT outbox.append('order:' || id, CASE id WHEN 1 THEN 'order.shipped' ELSE 'order.cancelled' END,
        json_build_object('order', id, 'product', product, 'quantity', quantity))
      FROM orders WHERE id <= 2
      """;

  private final String python = NeedsPsycopg.python().orElseThrow();
  private final List<Process> scripts = new ArrayList<>();
  private final PostgresServer database = PostgresServer.with("fsync=off");

  @AfterEach
  void stopScriptsAndDatabase() {
    scripts.forEach(Process::destroyForcibly);
    stack.close();
    database.close();
  }

  @Test
  void workerHandlesAllKindsAndBacksOffOnlyTheFailingOrder() throws Exception {
    startInorder();
    for (var order : List.of("1 anvil 3", "2 bolt 4", "3 unknown 1", "4 cog 5")) {
      var script = start("place_order.py", order.split(" "));
      var output = new String(script.getInputStream().readAllBytes(), UTF_8);
      assertThat(script.waitFor()).as(output).isZero();
    }
    database.query(CLOSE_ORDERS);
    awaitLag(6);

    var worker = start("update_stock.py");
    awaitLag(1);

    var tables = new Tables(database.url());
    assertThat(tables.rows("SELECT * FROM stock"))
        .containsExactlyInAnyOrder("anvil 97 3", "bolt 100 0", "cog 95 0");
    assertThat(tables.rows("SELECT * FROM reservation")).containsExactly("4 cog 5");
    await()
        .until(() ->
            consumer()
                .get("/subscriptions/stock")
                .body()
                .toString()
                .contains("ForeignKeyViolation"));
    assertThat(worker.isAlive()).isTrue();
  }

  private void startInorder() throws IOException {
    database.query(Files.readString(EXAMPLE.resolve("orders.sql")));
    database.query(Files.readString(EXAMPLE.resolve("stock.sql")));
    var settings =
        Map.of(
            "PRODUCER_DB", database.url() + "&currentSchema=outbox",
            "PRODUCER_FLOWS", EXAMPLE + "/flows",
            "CONSUMER_DB", database.url() + "&currentSchema=inbox",
            "CONSUMER_FLOWS", EXAMPLE + "/flows",
            "CONSUMER_SUBSCRIPTIONS", EXAMPLE + "/subscriptions.yaml");
    stack.start(Service.PRODUCER, settings);
    stack.start(Service.CONSUMER, settings);
    stack.start(Service.RELAY);
  }

  private void awaitLag(int events) {
    await()
        .until(() -> consumer().get("/subscriptions/stock").body().path("lag").asInt(-1) == events);
  }

  private Process start(String script, String... arguments) throws IOException {
    var url = database.url().substring("jdbc:".length());
    var command = new ArrayList<>(List.of(python, EXAMPLE + "/" + script, url));
    command.addAll(List.of(arguments));
    scripts.add(new ProcessBuilder(command).redirectErrorStream(true).start());
    return scripts.getLast();
  }
}
