package dev.inorder.system.workers;

import static dev.inorder.system.StackTest.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.PostgresServer;
import dev.inorder.kit.operations.KitTelemetry;
import dev.inorder.kit.service.Settings;
import dev.inorder.launcher.client.Client;
import dev.inorder.node.Node;
import dev.inorder.node.NodeSettings;
import dev.inorder.nodefile.NodeFile;
import dev.inorder.system.StackTest;
import dev.inorder.system.handlers.Handler;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the Django and FastAPI examples on the installed package, each beside its own node. */
@Tag("proof")
@ExtendWith(Packages.class)
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class PythonExamplesIT {
  private static final Path EXAMPLES = StackTest.HOME.toAbsolutePath().resolve("examples");
  private static final int ORDERS = 20;

  private final String database = PostgresServer.newDatabase("template1").replace("jdbc:", "");
  private final List<Handler> processes = new ArrayList<>();
  private final int port;
  private final Client shop;

  PythonExamplesIT() throws IOException {
    try (var free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    shop = new Client(URI.create("http://127.0.0.1:" + port));
  }

  @AfterEach
  void stop() {
    processes.forEach(process -> process.terminate().join());
  }

  @Test
  void djangoBillsEachOrderOnceAlthoughItsWorkerIsKilled() throws IOException {
    Packages.run(EXAMPLES.resolve("django"), "\"$PYTHON\" manage.py migrate", variables());
    start(
        "django",
        "-m gunicorn --preload --workers 2 --bind 127.0.0.1:%d django.core.wsgi:get_wsgi_application()"
            .formatted(port));

    assertEachOrderIsBilledOnce("django", () -> start("django", "manage.py inorder_worker"));
  }

  @Test
  void fastApiBillsEachOrderOnceAlthoughItIsKilled() throws IOException {
    assertEachOrderIsBilledOnce(
        "fastapi", () -> start("fastapi", "-m uvicorn main:app --port " + port));
  }

  @Test
  void examplesPassTheirTests() {
    var python = "PATH=\"$CHECKOUT:$PATH\" \"$PYTHON\" ";
    var pytest = "-m pytest -q -p no:django -p no:cacheprovider";

    assertThat(Packages.run(EXAMPLES.resolve("django"), python + "manage.py test", variables()))
        .contains("Ran 1 test");
    assertThat(Packages.run(EXAMPLES.resolve("fastapi"), python + pytest, variables()))
        .contains("1 passed");
  }

  private void assertEachOrderIsBilledOnce(String example, Supplier<Handler> startWorker)
      throws IOException {
    var variables = new Settings(Map.of("DATABASE_URL", database, "INORDER_PORT", "0"));
    var file = NodeFile.read(EXAMPLES.resolve(example).resolve("inorder.yaml"), variables);
    var telemetry = new KitTelemetry(() -> {}, Optional.empty());
    try (var node = Node.start(NodeSettings.from(file), InstantSource.system(), telemetry)) {
      var worker = startWorker.get();
      placeOrders(ORDERS / 2);
      await().until(() -> !billedFlows().isEmpty());
      worker.close();
      var _ = startWorker.get();
      placeOrders(ORDERS / 2);

      assertThat(shop.post("/orders/1/pay", "{}").status()).isEqualTo(200);
      assertThat(shop.post("/orders/1/pay", "{}").status()).isEqualTo(409);
      var consumer = new Client(URI.create(node.consumerUrl()));
      await().until(() -> billedFlows().size() >= ORDERS);
      await().until(() -> consumer.get("/subscriptions/billing").body().path("lag").asInt(1) == 0);
      assertThat(billedFlows())
          .containsExactlyInAnyOrderElementsOf(
              IntStream.rangeClosed(1, ORDERS).mapToObj(id -> "order:" + id).toList());
    }
  }

  private void placeOrders(int count) {
    await().ignoreExceptions().until(() -> shop.get("/invoices").status() == 200);
    for (int i = 0; i < count; i++) {
      assertThat(shop.post("/orders", "{\"total\": 12.50}").status()).isEqualTo(201);
    }
  }

  private List<String> billedFlows() {
    return shop.get("/invoices").body().findValuesAsText("flow_id");
  }

  private Handler start(String example, String arguments) {
    var command = new ArrayList<>(List.of("env", "-C", EXAMPLES.resolve(example).toString()));
    variables().forEach((name, value) -> command.add(name + "=" + value));
    command.add(Packages.PYTHON);
    command.addAll(List.of(arguments.split(" ")));
    processes.add(new Handler(command));
    return processes.getLast();
  }

  private Map<String, String> variables() {
    return Map.of(
        "DATABASE_URL",
        database,
        "DJANGO_SETTINGS_MODULE",
        "project.settings",
        "PYTHONPATH",
        Packages.folder().toString());
  }
}
