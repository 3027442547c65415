package dev.inorder.system.packaging;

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
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The package's node, consumer and relay log in to a real broker as to a managed cluster. */
@Tag("proof")
class KafkaLoginIT {
  private static UnpackedPackage installed;
  private static LoginBroker broker;

  @TempDir Path folder;

  @SuppressWarnings("NullAway") // The broker starts before the first instance is made.
  private final ScratchTopic topic = new ScratchTopic(broker.kafka, "t" + UUID.randomUUID());

  private final Map<String, String> settings = new HashMap<>();

  @BeforeAll
  static void install(@TempDir Path prefix, @TempDir Path files) throws Exception {
    installed = UnpackedPackage.plain(prefix);
    broker = new LoginBroker(files);
  }

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @BeforeEach
  void defineOrders() throws IOException {
    var flows = Files.createDirectory(folder.resolve("flows"));
    Files.writeString(flows.resolve("order.yaml"), "type: order");
    settings.put("PRODUCER_FLOWS", flows.toString());
    settings.put("CONSUMER_FLOWS", flows.toString());
  }

  @AfterEach
  void stop() {
    installed.close();
    broker.tokens.isRefusing = false;
  }

  @ParameterizedTest
  @EnumSource
  void nodePublishes(Login login) throws Exception {
    writeNode(broker.file(login));
    assertThat(start("node", "--check").awaitExit(0)).contains("is valid").hasLineCount(1);

    start("node").awaitUrl("");
    publishAnEvent();

    awaitRecord();
  }

  @ParameterizedTest
  @EnumSource
  void relayDeliversAndConsumerPublishes(Login login) throws Exception {
    startServices(login);
    publishAnEvent();

    awaitRecord();
    assertThat(new ScratchTopic(broker.kafka, topic.name() + ".relay").records()).isNotEmpty();
  }

  @Test
  void refusedTokenIsAnOutageThatNamesItsCauseAndNoSecret() throws Exception {
    broker.tokens.isRefusing = true;
    writeNode(broker.file(Login.OAUTH));
    var node = start("node");
    node.awaitUrl("");
    publishAnEvent();

    assertThat(awaitText("CONSUMER", "/subscriptions/events", "\"down\""))
        .contains("the login failed", "invalid_client")
        .doesNotContain("madeup", "LoginContext", " more");
    broker.tokens.isRefusing = false;

    awaitRecord();
    assertThat(Files.readString(node.log())).doesNotContain("madeup");
  }

  @Test
  void relayWithARefusedTokenIsNotReadyUntilItGetsOne() throws Exception {
    broker.tokens.isRefusing = true;
    var up = startServices(Login.OAUTH);
    publishAnEvent();

    assertThat(awaitText("RELAY", "/health/ready", "invalid_client")).doesNotContain("madeup");
    broker.tokens.isRefusing = false;

    awaitRecord();
    assertThat(Files.readString(up.log())).doesNotContain("madeup");
  }

  @Test
  void operatorsOwnListOfAllowedUrlsStillRestricts() throws Exception {
    writeNode(broker.file(Login.OAUTH));
    settings.put("JAVA_TOOL_OPTIONS", "-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=file:/a");

    assertThat(start("node", "--check").awaitExit(2)).contains("cannot be accessed");
  }

  @Test
  void loginWithoutAProtocolStopsTheCheckAndTheStart() throws Exception {
    var text = Files.readString(broker.file(Login.OAUTH)).replaceFirst("security.protocol.*", "");
    writeNode(Files.writeString(folder.resolve("kafka.properties"), text));

    assertThat(start("node", "--check").awaitExit(2)).contains("security.protocol is not set");
    assertThat(start("node").awaitExit(2)).contains("security.protocol is not set");
  }

  private void writeNode(Path file) throws IOException {
    choosePorts();
    Files.writeString(
        folder.resolve("inorder.yaml"),
        "{name: a, upstreams: {a: {from: beginning}}, kafka: '%s', kafka_properties: '%s'}"
            .formatted(broker.kafka.loginAddress(), file));
  }

  private UnpackedPackage.Run startServices(Login login) throws IOException {
    choosePorts();
    for (var prefix : new String[] {"CONSUMER", "RELAY"}) {
      settings.put(prefix + "_KAFKA", broker.kafka.loginAddress());
      settings.put(prefix + "_KAFKA_PROPERTIES", broker.file(login).toString());
    }
    settings.put("RELAY_TRANSPORT", "kafka");
    settings.put("RELAY_TOPIC", topic.name() + ".relay");
    var up = start("up");
    up.awaitUrl("relay");
    return up;
  }

  private void choosePorts() {
    for (var prefix : new String[] {"PRODUCER", "CONSUMER", "RELAY"}) {
      settings.put(prefix + "_PORT", Integer.toString(FreePort.find()));
    }
  }

  /** A request's thread starts the sender, and has another context class loader than main. */
  private void publishAnEvent() {
    topic.create();
    var definition =
        "{\"from\":\"beginning\",\"kafka\":{\"topic\":\"%s\"}}".formatted(topic.name());
    StackTest.await()
        .until(() -> client("CONSUMER").put("/subscriptions/events", definition).status() < 300);
    var event = "{\"event_id\":\"e\",\"kind\":\"order.placed\",\"payload\":{}}";
    assertThat(client("PRODUCER").post("/flows/A/advance", event).status()).isLessThan(300);
  }

  private String awaitText(String prefix, String path, String part) {
    return StackTest.await()
        .until(() -> client(prefix).get(path).body().toString(), text -> text.contains(part));
  }

  private void awaitRecord() {
    StackTest.await().until(() -> topic.records().size() == 1);
  }

  private Client client(String prefix) {
    return new Client(URI.create("http://127.0.0.1:" + settings.get(prefix + "_PORT")));
  }

  private UnpackedPackage.Run start(String... arguments) throws IOException {
    return installed.start(folder, settings, arguments);
  }
}
