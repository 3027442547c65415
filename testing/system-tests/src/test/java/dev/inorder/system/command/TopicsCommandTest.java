package dev.inorder.system.command;

import static dev.inorder.system.StackTest.await;
import static dev.inorder.system.StackTest.runCommand;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.api.Served;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
class TopicsCommandTest {
  @TempDir Path folder;
  private String url = "";

  @Test
  void changeIsShownAndAcceptedAndAPartialReplayWarns() {
    try (var broker = KafkaBroker.begin();
        var served =
            Served.consumer(
                folder.resolve("consumer.db"), 10, Map.of("CONSUMER_KAFKA", broker.address()))) {
      var topic = new ScratchTopic(broker, "shop").create();
      url = "http://127.0.0.1:" + served.port();
      var consumer = new Client(URI.create(url));
      consumer.put("/flow-types/log", "{\"type\":\"log\"}");
      consumer.put("/subscriptions/events", "{\"kafka\":{\"topic\":\"shop\"}}");
      assertThat(run("topics events")).contains("remembers no topic");
      consumer.post(
          "/inbox",
          """
          {"event_id":"A1","flow_id":"A","kind":"log.noted","payload":{},"schema":1,"seq":1}\
          """);
      consumer.post("/projection/A/apply", "{\"max_steps\":1}");
      await().until(() -> !topic.records().isEmpty());

      topic.grow(6);
      assertThat(run("topics events"))
          .contains("held", "has 6 partitions", "--accept partitions --keep-partitions");
      assertThat(run("subscriptions")).contains("topic shop has changed");
      assertThat(refused("topics events --accept partitions", 2)).contains("needs a --reason");
      assertThat(refused("topics events --accept cluster --reason r", 1))
          .contains("but one is for partitions");
      assertThat(refused("topics other", 1)).contains("subscription other does not exist");
      assertThat(run("topics events --accept partitions --dry-run"))
          .startsWith("dry run, would be accepted: topic shop");
      assertThat(run("topics events --accept partitions --reason r")).startsWith("accepted: ");
      assertThat(run("topics events")).contains("shop").doesNotContain("held");

      topic.configure("cleanup.policy", "compact");
      assertThat(run("subscriptions replay events --kinds log.noted --dry-run"))
          .contains("Warning: Topic shop is compacted");

      broker.kill();
      assertThat(refused("topics events", 3)).contains("no Kafka broker responded");
    }
  }

  @Test
  void rebuildEmptiesNothingUntilTheReaderHasCaughtUp() {
    try (var broker = KafkaBroker.begin();
        var served =
            Served.consumer(
                folder.resolve("consumer.db"), 10, Map.of("CONSUMER_KAFKA", broker.address()))) {
      var topic = new ScratchTopic(broker, "shop").create();
      var consumer = sendOneEvent(served, "{\"kafka\":{\"topic\":\"shop\"}}");
      await().until(() -> !topic.records().isEmpty());
      var rebuild = "subscriptions rebuild events --reason r --marks-outdated ";

      assertThat(refused(rebuild + "--empty-with false", 1)).contains("--consumer-group");
      assertThat(refused(rebuild + "--empty-with false --consumer-group stock", 2))
          .contains("check its name");
      refused("subscriptions pause events --reason r --consumer-group stock", 2);
      assertThat(run(rebuild + "--dry-run")).contains("needs --reader-done");
      assertThat(consumer.get("/subscriptions/events").body().has("idle")).isFalse();

      commitOffset(topic, 0);
      assertThat(refused(rebuild + "--empty-with false --consumer-group stock --timeout 1", 4))
          .contains("consumer group stock, whose lag in topic shop is 1");
      refused("subscriptions pause events --reason r --consumer-group stock --timeout 0", 4);
      assertThat(refused(rebuild + "--emptied --consumer-group stock", 1)).contains("whose lag");
      assertThat(refused(rebuild + "--empty-with false --yes", 1)).contains("--reader-done");

      commitOffset(topic, 1);
      assertThat(refused(rebuild + "--emptied --consumer-group stock", 1))
          .contains("empty them again");
      var unmarked = rebuild.replace("--marks-outdated ", "");
      assertThat(run(unmarked + "--dry-run")).contains("needs --marks-outdated");
      for (var way :
          List.of("--empty-with false --consumer-group stock --yes", "--emptied --reader-done")) {
        assertThat(refused(unmarked + way, 1)).contains("add --marks-outdated");
      }
      assertThat(run(rebuild + "--empty-with true --consumer-group stock")).contains("resumed");
      await().until(() -> topic.records().size() == 2);
    }
  }

  @Test
  void rebuildEmptiesNothingWhileAFailedWebhookMayBeOnItsWay() throws IOException {
    try (var served = Served.consumer(folder.resolve("consumer.db"), 10, Map.of());
        var receiver = new SilentReceiver()) {
      var consumer = sendOneEvent(served, receiver.definition());
      await()
          .until(() ->
              consumer.get("/subscriptions/events").body().path("failing_flows").asInt() == 1);
      var rebuild = "subscriptions rebuild events --reason r --empty-with ";

      assertThat(refused(rebuild + "false --yes", 1)).contains("restart the receiver");
      assertThat(refused(rebuild + "false --consumer-group stock", 2)).contains("Kafka");
      assertThat(refused(rebuild + "false --reader-done", 1)).contains("add --marks-outdated");
      assertThat(run(rebuild + "true --reader-done --marks-outdated")).contains("resumed");
    }
  }

  private static void commitOffset(ScratchTopic topic, long offset) {
    var partition = new TopicPartition(topic.name(), topic.records().getFirst().partition());
    var offsets = Map.of(partition, new OffsetAndMetadata(offset));
    topic.administer(admin -> admin.alterConsumerGroupOffsets("stock", offsets).all());
  }

  /** It accepts connections, and never responds. */
  private static final class SilentReceiver implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());

    SilentReceiver() throws IOException {}

    String definition() {
      return "{\"webhook\":{\"url\":\"http://127.0.0.1:%d/\",\"secrets\":[\"whsec_%s\"],\"timeout_ms\":200}}"
          .formatted(socket.getLocalPort(), "A".repeat(32));
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  private Client sendOneEvent(Served served, String definition) {
    url = "http://127.0.0.1:" + served.port();
    var consumer = new Client(URI.create(url));
    consumer.put("/flow-types/log", "{\"type\":\"log\"}");
    assertThat(consumer.put("/subscriptions/events", definition).status()).isEqualTo(201);
    consumer.post(
        "/inbox",
        """
        {"event_id":"A1","flow_id":"A","kind":"log.noted","payload":{},"schema":1,"seq":1}\
        """);
    consumer.post("/projection/A/apply", "{\"max_steps\":1}");
    return consumer;
  }

  private String run(String command) {
    var output = runCommand(arguments(command));
    System.out.println(output);
    return output;
  }

  private String refused(String command, int exitCode) {
    var output = new StringWriter();
    var writer = new PrintWriter(output, true);
    assertThat(InorderCommand.execute(writer, writer, arguments(command)))
        .as(output::toString)
        .isEqualTo(exitCode);
    return output.toString();
  }

  private String[] arguments(String command) {
    return (command + " --consumer " + url).split(" ", -1);
  }
}
