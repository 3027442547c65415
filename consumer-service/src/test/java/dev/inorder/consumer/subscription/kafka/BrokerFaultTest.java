package dev.inorder.consumer.subscription.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inorder.consumer.Metrics;
import dev.inorder.consumer.subscription.definition.Definition;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.FreePort;
import dev.inorder.kafka.Brokers;
import dev.inorder.kit.service.Settings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("proof")
class BrokerFaultTest extends KafkaFixture {
  @Override
  public Engine engine() {
    return Engine.SQLITE;
  }

  /** Kafka's own producer would write seq 3, and a reader would later drop seq 2 as a repeat. */
  @Test
  void recordsBehindARejectedOneAreNotWritten() {
    publishTo("log");
    apply(sized("A", 1, 200_000));
    awaitHandled("events");
    log.limit(150_000);

    applyTogether(sized("A", 2, 200_000), sized("A", 3, 1_000), logged("A", 4), logged("B", 1));

    eventually(
        () -> assertThat(status("events").at("/last_error/attempts").asInt()).isGreaterThan(1));
    awaitStatus("events", "/lag", 3);
    assertThat(seqs(log, "A")).isEqualTo(upTo(1));
    act("events/flows/A/skip", "");
    awaitHandled("events");
    assertThat(seqs(log, "A")).containsExactly("0>1", "1>3", "3>4");
  }

  @Test
  void recordOverTheClientsLimitStallsOnlyItsFlow() throws IOException {
    restartWith(BROKER.address(), "max.request.size=2000");
    apply(logged("A", 1), sized("A", 2, 3_000), logged("A", 3), logged("B", 1));
    publishTo("log");

    awaitText("/last_error/error", "max.request.size");
    awaitStatus("events", "/lag", 2);
    assertThat(seqs(log, "A")).isEqualTo(upTo(1));
  }

  @Test
  void missingTopicIsAnOutageUntilItIsCreated() {
    publishTo("late");
    requireOutage(".late does not exist");

    var late = topic("late").create();
    awaitHandled("events");
    assertThat(seqs(late, "A")).isEqualTo(upTo(2));
  }

  @Test
  void missingTopicOfOneTypeLeavesTheOthers() {
    applyOrders("O");
    applyFlows("F", 10);
    applyOrders("P");
    publishTo("{type}");

    awaitText("/last_error/error", ".order does not exist");
    eventually(() -> assertThat(status("events").path("failing_flows").asInt()).isEqualTo(600));
    awaitStatus("events", "/lag", 600);
    assertThat(status("events").path("state").asText()).isEqualTo("active");
    assertThat(log.records()).hasSize(10);

    var orders = topic("order").create();
    awaitHandled("events");
    assertThat(orders.records()).hasSize(600);
  }

  /** The record waits in the producer, which sends it to the new topic and gets it confirmed. */
  @Test
  void confirmationFromARecreatedTopicDoesNotCount() throws IOException {
    restartWith(BROKER.address(), "linger.ms=5000");
    publishTo("log");
    apply(logged("A", 1));
    awaitHandled("events");

    apply(logged("A", 2));
    eventually(() -> assertThat(isBuffering()).isTrue());
    log.delete();
    log.create();

    awaitText("/reason", "created again");
    assertThat(seqs(log, "A")).containsExactly("1>2");
    assertThat(status("events").path("lag").asInt()).isOne();
  }

  /** Whether one of this process's producers has a record that it has not sent yet. */
  private static boolean isBuffering() throws JMException {
    var beans = ManagementFactory.getPlatformMBeanServer();
    for (var name :
        beans.queryNames(new ObjectName("kafka.producer:type=producer-metrics,*"), null)) {
      if (!beans
          .getAttribute(name, "buffer-available-bytes")
          .equals(beans.getAttribute(name, "buffer-total-bytes"))) {
        return true;
      }
    }
    return false;
  }

  @Test
  void permissionToWriteIsEnoughToNoticeAndAcceptAChange() throws IOException {
    grant(AclOperation.WRITE);
    logIn("madeup");
    publishTo("log");
    apply(logged("A", 1));
    awaitHandled("events");

    log.grow(5);
    awaitChangedTopics(1);
    accept("partitions", "");
    apply(logged("A", 2));
    awaitHandled("events");

    assertThat(replayWarnings(",'kinds':['log.noted']"))
        .contains("cannot be read", "lacks the permission DescribeConfigs");
  }

  @Test
  void partialReplayIntoACompactedTopicWarns() {
    topic("order").create();
    publishTo("{type}");
    apply(logged("A", 1), event("O", 1, "order.placed", "{}"));
    awaitHandled("events");
    assertThat(replayWarnings(",'missed':true")).isEmpty();

    log.configure("cleanup.policy", "compact,delete");

    assertThat(replayWarnings(",'missed':true")).contains(log.name() + " is compacted");
    assertThat(replayWarnings(",'kinds':['order.placed']")).isEmpty();
    assertThat(replayWarnings(",'flow_id':'A'")).isEmpty();
    assertThat(act("events/replay", ",'force':true,'kinds':['log.noted']").path("warnings"))
        .hasSize(1);
  }

  private String replayWarnings(String members) {
    var plan = act("events/replay", ",'dry_run':true" + members);
    assertThat(plan.has("events")).as("%s", plan).isTrue();
    return plan.path("warnings").toString();
  }

  @Test
  void refusedLoginIsAnOutageWithoutThePassword() throws IOException {
    logIn("hunter2");
    publishTo("log");
    requireOutage("Invalid username or password");
    assertThat(status("events").toString()).doesNotContain("hunter2");

    logIn("madeup");
    awaitHandled("events");
    assertThat(seqs(log, "A")).isEqualTo(upTo(2));
  }

  @Test
  void missingPermissionIsAnOutageUntilItIsGranted() throws IOException {
    grant(AclOperation.DESCRIBE);
    logIn("madeup");
    publishTo("log");
    requireOutage("Not authorized");

    grant(AclOperation.WRITE);
    awaitHandled("events");
    assertThat(seqs(log, "A")).isEqualTo(upTo(2));
  }

  @Test
  void absentBrokerIsAnOutage() throws IOException {
    restartWith("127.0.0.1:" + FreePort.find(), "");
    publishTo("log");
    requireOutage("no Kafka broker responded at 127.0.0.1:");

    restartWith(BROKER.address(), "");
    awaitHandled("events");
    assertThat(seqs(log, "A")).isEqualTo(upTo(2));
  }

  @Test
  void tlsPortIsNamedBeforeKafkasClientConnects() throws IOException {
    try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> {
        while (!server.isClosed()) {
          try (var socket = server.accept()) {
            socket.getOutputStream().write(HexFormat.of().parseHex("1503030002020a"));
            socket.getInputStream().readAllBytes();
          } catch (IOException e) {
            // The consumer or the test has closed its socket.
          }
        }
      });
      restartWith(
          "PLAINTEXT://" + BROKER.address() + ", 127.0.0.1:" + server.getLocalPort(), "acks=-1");
      publishTo("log");
      requireOutage("port %d expects TLS".formatted(server.getLocalPort()));
    }
  }

  @Test
  void offlinePartitionRejectsOnlyItsOwnFlows() {
    var rule =
        new FailureRule(
            new Brokers(BROKER.address(), Map.of()),
            new Definition.Kafka(log.name(), Duration.ZERO, Map.of(), false));
    var partitions =
        Stream.of(3, 0, 2, 1)
            .map(i ->
                new PartitionInfo(log.name(), i, i == 1 ? null : new Node(1, "a", 1), null, null))
            .toList();

    assertThat(IntStream.range(0, 4).filter(i -> rule.ofPartition(i, partitions).isPresent()))
        .containsExactly(1);
  }

  @Test
  void settingsThatCouldLoseOrReorderRecordsAreRefused() throws IOException {
    for (var line :
        List.of(
            "acks=1",
            "enable.idempotence=false",
            "transactional.id=a",
            "max.in.flight.requests.per.connection=5",
            "partitioner.ignore.keys=true",
            "partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner")) {
      writeProperties(line);
      assertThatThrownBy(() -> KafkaDestination.brokers(new Settings(settings), List.of()))
          .hasMessageStartingWith("CONSUMER_KAFKA_PROPERTIES")
          .hasMessageContaining("sets " + line.substring(0, line.indexOf('=')));
    }
  }

  /** Applies two events, which must wait while another subscription handles them. */
  private void requireOutage(String cause) {
    subscribe("mail", receiver.webhook(""));
    apply(logged("A", 1), logged("A", 2));
    awaitText("/reason", cause);
    awaitHandled("mail");
    assertThat(status("events").path("lag").asInt()).isEqualTo(2);
    eventually(() ->
        assertThat(Metrics.of(consumer).value("inorder_subscription_down{subscription=\"events\"}"))
            .isEqualTo(1));
  }

  private void applyOrders(String prefix) {
    apply(
        IntStream.range(0, 300)
            .mapToObj(i -> event(prefix + i, 1, "order.placed", "{}"))
            .toArray(String[]::new));
  }

  private void grant(AclOperation operation) {
    var acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, log.name(), PatternType.LITERAL),
            new AccessControlEntry("User:app", "*", operation, AclPermissionType.ALLOW));
    log.administer(admin -> admin.createAcls(List.of(acl)).all());
    eventually(() ->
        assertThat(log.administer(admin -> admin.describeAcls(acl.toFilter()).values()).size())
            .isOne());
  }

  private void logIn(String password) throws IOException {
    restartWith(
        BROKER.loginAddress(),
        """
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=PLAIN
        sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="app" password="%s";
        """
            .formatted(password));
  }

  private void restartWith(String address, String properties) throws IOException {
    settings.put("CONSUMER_KAFKA", address);
    writeProperties(properties);
    restart();
  }

  private void writeProperties(String text) throws IOException {
    settings.put(
        "CONSUMER_KAFKA_PROPERTIES",
        Files.writeString(folder.resolve("kafka.properties"), text).toString());
  }
}
