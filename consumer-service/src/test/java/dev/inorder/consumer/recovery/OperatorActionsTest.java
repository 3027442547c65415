package dev.inorder.consumer.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.ConsumerSettings.ApplyMode;
import dev.inorder.consumer.HandClock;
import dev.inorder.consumer.Reply;
import dev.inorder.consumer.RunningConsumer;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who did what by hand, and why. */
class OperatorActionsTest {
  private static final String NOW = "2026-12-01T04:22:17.412Z";
  private static final String SIGNED = "\"actor\":\"anna\",\"reason\":\"it is repaired\"}";

  @TempDir Path folder;
  private RunningConsumer consumer;

  @BeforeEach
  void start() {
    consumer = RunningConsumer.at(new HandClock(NOW), folder, ApplyMode.MANUAL);
  }

  @AfterEach
  void stop() {
    consumer.close();
  }

  @Test
  void whatIsSignedIsKeptAndTheRestIsNot() {
    consumer.post("/projection/A/apply", "{\"max_steps\":1," + SIGNED);
    consumer.post("/projection/A/apply", "{\"max_steps\":1}");
    consumer.put("/schemas/2", "{\"supported\":true," + SIGNED);
    consumer.put("/schemas/2", "{\"supported\":false}");
    assertThat(consumer.get("/acts"))
        .isEqualTo(
            Reply.json(
                200,
                """
                {"items":[
                  {"at":"%1$s","act":"support_schema","schema":2,
                   "actor":"anna","reason":"it is repaired"},
                  {"at":"%1$s","act":"apply","flow_id":"A",
                   "actor":"anna","reason":"it is repaired"}],
                 "next_cursor":null}
                """
                    .formatted(NOW)));
  }

  @ParameterizedTest
  @CsvSource({
    "'\"actor\":\"anna\"', /reason",
    "'\"reason\":\"why\"', /actor",
    "'\"actor\":\" \",\"reason\":\"why\"', /actor"
  })
  void halfASignatureIsRefusedAndNothingIsDone(String half, String pointer) {
    var refused = Reply.problemAt(400, "invalid_request", pointer);
    assertThat(consumer.post("/projection/A/apply", "{" + half + "}")).isEqualTo(refused);
    assertThat(consumer.put("/schemas/2", "{\"supported\":true," + half + "}")).isEqualTo(refused);
    assertThat(consumer.get("/schemas").items("schemas", "supported"))
        .containsExactly("true", "false");
    assertThat(consumer.get("/acts").items("items", "act")).isEmpty();
  }
}
