package dev.inorder.system.packaging;

import static dev.inorder.system.StackTest.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.StackTest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Renders examples/kubernetes, and runs its pods in Docker beside a database and an upstream. */
@ExtendWith({NeedsEngine.class, NeedsKubectl.class})
@Tag("proof")
@ResourceLock(StackTest.NETWORK_INTERFACES)
class KubernetesIT {
  /** Of the image and the network, and the prefix of the containers. */
  private static final String NAME = "inorder-kubernetes-" + ProcessHandle.current().pid();

  private static final String ADMIN_TOKEN = "admin-0123456789abcdef";
  private static final Map<String, String> SECRETS =
      Map.of(
          "DATABASE_URL", "postgres://postgres:example@database/postgres",
          "ORDERS_TOKEN", "reads-orders-0123456789",
          "ADMIN_TOKEN", ADMIN_TOKEN,
          "METRICS_TOKEN", "metrics-0123456789abcdef",
          "ORDERS_FEED_TOKEN", "reads-payments-0123456789");

  private final List<String> containers = new ArrayList<>();
  @TempDir Path folder;

  @BeforeEach
  void buildImage() throws Exception {
    run("docker", "network", "create", NAME);
    run("docker", "build", "--quiet", "--target=node", "--tag=" + NAME, ".");
  }

  @AfterEach
  void removeEverything() throws Exception {
    for (var container : containers) {
      System.out.println(run("docker", "logs", container));
      run("docker", "rm", "--force", "--volumes", container);
    }
    run("docker", "network", "rm", NAME);
    run("docker", "image", "rm", "--force", NAME);
  }

  @Test
  void renderedPodsExchangeEventsAndProbesFollowTheDatabase() throws Exception {
    var database = start("database", List.of("--env=POSTGRES_PASSWORD=example", "postgres:17"));
    var pods = new Pods(renderWithSecrets());
    var deployment = pods.only("Deployment").path("spec");
    var service = pods.only("Service");
    assertThat(deployment.at("/template/metadata/labels"))
        .isEqualTo(deployment.at("/selector/matchLabels"))
        .isEqualTo(service.at("/spec/selector"));
    for (var port : service.at("/spec/ports")) {
      assertThat(pods.port(port.path("targetPort"))).isEqualTo(port.path("port").asInt());
    }

    await()
        .until(() ->
            run("docker", "logs", database)
                .matches("(?s).*init process complete.*ready to accept.*"));
    var options = pods.dockerRun(NAME, folder.resolve("volumes"));
    var replicas = new ArrayList<String>();
    for (int i = 0; i < deployment.path("replicas").asInt(); i++) {
      replicas.add(start(service.at("/metadata/name").asText(), options));
    }
    assertThat(replicas).hasSize(2);
    for (var probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
      awaitProbe(pods, probe, replicas, 200); // The upstream is not there yet.
    }

    exchangeEvents(startOrders(pods), database, replicas);

    run("docker", "stop", database);
    awaitProbe(pods, "readinessProbe", replicas, 503);
    awaitProbe(pods, "livenessProbe", replicas, 200);
    run("docker", "start", database);
    awaitProbe(pods, "readinessProbe", replicas, 200);

    run("docker", "stop", replicas.getFirst());
    assertThat(run("docker", "wait", replicas.getFirst())).isEqualTo("0");
  }

  @Test
  void nodeRefusesToStartUntilTheSecretsAreFilledIn() throws Exception {
    var pods = new Pods(run("kubectl", "kustomize", "examples/kubernetes"));
    var pod = start("unfilled", pods.dockerRun(NAME, folder));

    assertThat(run("docker", "wait", pod)).isEqualTo("2");
    assertThat(run("docker", "logs", pod)).contains("DATABASE_URL");
  }

  private String renderWithSecrets() throws Exception {
    var copy = folder.resolve("kubernetes");
    run("cp", "-R", "examples/kubernetes", copy.toString());
    var text = Files.readString(copy.resolve("secrets.env"));
    for (var secret : SECRETS.entrySet()) {
      text = text.replaceFirst("(?m)^" + secret.getKey() + "=$", "$0" + secret.getValue());
    }
    Files.writeString(copy.resolve("secrets.env"), text);
    return run("kubectl", "kustomize", copy.toString());
  }

  /** Starts the node that the deployment reads, which in turn reads it through the Service. */
  private String startOrders(Pods pods) throws Exception {
    var service = pods.only("Service");
    var file = folder.resolve("orders.yaml");
    Files.writeString(
        file,
        """
        name: orders
        tokens: { write: %s, feed: { payments: %s } }
        upstreams:
          payments: { url: "http://%s:%s", token: %s, from: beginning }
        """
            .formatted(
                ADMIN_TOKEN,
                SECRETS.get("ORDERS_TOKEN"),
                service.at("/metadata/name").asText(),
                service.at("/spec/ports/0/port"),
                SECRETS.get("ORDERS_FEED_TOKEN")));
    return start(
        "orders-node",
        List.of(
            "--publish=127.0.0.1::8081",
            "--publish=127.0.0.1::8082",
            "--volume=" + file + ":/var/lib/inorder/inorder.yaml:ro,z",
            "--volume=" + StackTest.HOME.toRealPath() + "/flows:/var/lib/inorder/flows:ro,z",
            NAME));
  }

  private void exchangeEvents(String orders, String database, List<String> replicas)
      throws Exception {
    var placed = "{\"event_id\":\"1\",\"kind\":\"order.placed\",\"payload\":{\"total\":1}}";
    var orderProducer = client(orders, 8081, ADMIN_TOKEN);
    await().until(() -> orderProducer.post("/flows/order:1/advance", placed).status() < 300);
    var consumer = client(replicas.getLast(), 8082, ADMIN_TOKEN);
    await().until(() -> consumer.get("/subscriptions/payments").body().path("lag").asInt() == 1);

    var reply =
        "SELECT inbox.done(count(outbox.append('payment:1', 'payment.received'))) FROM inbox.take('payments')";
    assertThat(run("docker", "exec", database, "psql", "-U", "postgres", "-Atc", reply))
        .isEqualTo("1");
    var orderConsumer = client(orders, 8082, ADMIN_TOKEN);
    await().until(() -> orderConsumer.get("/projection/payment:1?source=payments").status() == 200);

    var scraper = client(replicas.getFirst(), 8081, SECRETS.getOrDefault("METRICS_TOKEN", ""));
    assertThat(scraper.get("/metrics").status()).isEqualTo(200);
    assertThat(new Client(scraper.url()).get("/flows/payment:1").status()).isEqualTo(401);
  }

  private static void awaitProbe(Pods pods, String name, List<String> replicas, int status)
      throws Exception {
    var request = pods.container().required(name).required("httpGet");
    for (var replica : replicas) {
      var kubelet = new Client(url(replica, pods.port(request.path("port"))));
      await()
          .alias(name)
          .until(() -> kubelet.get(request.path("path").asText()).status() == status);
    }
  }

  private static Client client(String container, int port, String token) throws Exception {
    return new Client(
        url(container, port),
        Optional.empty(),
        new ObjectMapper(),
        connection -> connection.setRequestProperty("Authorization", "Bearer " + token));
  }

  private static URI url(String container, int port) throws Exception {
    return URI.create("http://" + run("docker", "port", container, String.valueOf(port)));
  }

  private String start(String host, List<String> options) throws Exception {
    var name = NAME + "-" + containers.size();
    var command = new ArrayList<>(List.of("docker", "run", "--detach", "--name=" + name));
    command.addAll(List.of("--network=" + NAME, "--network-alias=" + host));
    command.addAll(options);
    run(command.toArray(String[]::new));
    containers.add(name);
    return name;
  }

  /** Returns the output of a command that must succeed. */
  private static String run(String... command) throws IOException, InterruptedException {
    var builder = new ProcessBuilder(command).directory(StackTest.HOME.toFile());
    var process = builder.redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as("%s%n%s", List.of(command), output).isZero();
    return output;
  }
}
