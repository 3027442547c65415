package dev.inorder.consumer.inspect;

import static dev.inorder.consumer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.ConsumerSettings.ApplyMode;
import dev.inorder.consumer.HandClock;
import dev.inorder.consumer.Reply;
import dev.inorder.consumer.RunningConsumer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** GET /overview. */
class OverviewTest {
  private static final String NOW = "2026-12-01T04:22:17.412Z";

  @Test
  void itCountsEventsAndFlows(@TempDir Path folder) {
    try (var consumer = RunningConsumer.at(new HandClock(NOW), folder, ApplyMode.MANUAL)) {
      consumer.given(step("A", 1), step("B", 2));
      consumer.post("/apply");
      assertThat(consumer.get("/overview"))
          .isEqualTo(
              Reply.json(
                  200,
                  """
                  {"as_of":"%1$s",
                   "events":{"accepted":2,"applied":1,"to_apply":1,"oldest_to_apply":"%1$s"},
                   "flows":{"gap":1,"blocked":0},"counted_up_to":10000}
                  """
                      .formatted(NOW)));
    }
  }
}
