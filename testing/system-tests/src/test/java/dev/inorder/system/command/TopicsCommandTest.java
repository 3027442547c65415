package dev.inorder.system.command;

import static dev.inorder.system.StackTest.await;
import static dev.inorder.system.StackTest.runCommand;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.fixtures.kafka.KafkaBroker;
import dev.inorder.fixtures.kafka.ScratchTopic;
import dev.inorder.launcher.InorderCommand;
import dev.inorder.launcher.client.Client;
import dev.inorder.system.api.Served;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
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
