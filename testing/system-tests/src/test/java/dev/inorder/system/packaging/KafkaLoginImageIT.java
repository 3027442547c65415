package dev.inorder.system.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.FreePort;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.StackTest;
import dev.inorder.system.packaging.LoginBroker.Login;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** The images have less of Java than the package runs on, and must still log in to Kafka. */
@ExtendWith(NeedsEngine.class)
@Tag("proof")
@ResourceLock(StackTest.NETWORK_INTERFACES)
class KafkaLoginImageIT {
  @SuppressWarnings("InlineFormatString") // The file is kept apart from the steps.
  private static final String NODE =
      """
      name: a
      flows: order.yaml
      database: /var/lib/inorder
      ports: { producer: %d, consumer: 0, console: 0 }
      upstreams: { a: { from: beginning } }
      kafka: %s
      kafka_properties: %s
      subscriptions: { events: { from: beginning, kafka: { topic: %s } } }
      """;

  @TempDir Path folder;
  private final String image = "inorder-it-" + UUID.randomUUID();

  @Test
  void nodesImagePublishesWithEachLogin() throws Exception {
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(folder.resolve("order.yaml"), "type: order");
    docker("build", "--target=node", "--tag=" + image, StackTest.HOME.toRealPath().toString());
    try (var broker = new LoginBroker(folder)) {
      for (var login : Login.values()) {
        publish(broker, login);
      }
    } finally {
      docker("rmi", image);
    }
  }

  private void publish(LoginBroker broker, Login login) throws Exception {
    var topic = new ScratchTopic(broker.kafka, login.name()).create();
    int port = FreePort.find();
    Files.writeString(
        folder.resolve("inorder.yaml"),
        NODE.formatted(port, broker.kafka.loginAddress(), broker.file(login).getFileName(), login));
    docker(
        "run",
        "--detach",
        "--name=" + image,
        "--network=host",
        "--env=PRODUCER_HOST=127.0.0.1",
        "--env=CONSUMER_HOST=127.0.0.1",
        "--env=RELAY_HOST=127.0.0.1",
        "--volume=" + folder + ":/secrets:ro",
        image,
        "/secrets/inorder.yaml");
    try {
      var producer = new Client(URI.create("http://127.0.0.1:" + port));
      var event = "{\"event_id\":\"e\",\"kind\":\"order.placed\",\"payload\":{}}";
      StackTest.await().until(() -> producer.post("/flows/A/advance", event).status() < 300);
      StackTest.await().until(() -> topic.records().size() == 1);
    } finally {
      System.out.println(docker("logs", image));
      docker("rm", "--force", image);
    }
  }

  private static String docker(String... arguments) throws IOException, InterruptedException {
    var builder = new ProcessBuilder("docker").redirectErrorStream(true);
    builder.command().addAll(List.of(arguments));
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
