package dev.inorder.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReceivedEventTest {
  private static ReceivedEvent attempt(int number) {
    return new ReceivedEvent(
        "orders", "A", 1, "A-1", "order.placed", 1, "{}", Instant.EPOCH, "trace", number);
  }

  @Test
  void idempotencyKeyDependsOnThePurposeButNotOnTheAttempt() {
    assertThat(attempt(1).idempotencyKey("charge"))
        .isEqualTo("3bd70608c7bbe58fb86e1242bbc34f2f")
        .isEqualTo(attempt(2).idempotencyKey("charge"))
        .isNotEqualTo(attempt(1).idempotencyKey("mail"));
  }

  @Test
  void equalEventsKeepTheirOwnContexts() {
    var first = attempt(1);
    var second = attempt(2);
    var plain = new ReceivedEvent("orders", "A", 1, "A-1", "order.placed", 1, "{}");

    assertThat(first).isEqualTo(second).isEqualTo(plain).hasSameHashCodeAs(plain);
    assertThat(first)
        .isNotEqualTo(new ReceivedEvent("orders", "A", 1, "A-1", "order.placed", 2, "{}"));
    assertThat(first.attempt()).isEqualTo(1);
    assertThat(second.attempt()).isEqualTo(2);
    assertThat(second.committedAt()).isEqualTo(Instant.EPOCH);
    assertThat(second.traceparent()).isEqualTo("trace");
    assertThat(plain.attempt()).isZero();
    assertThat(plain.committedAt()).isNull();
  }

  @Test
  void copyThroughJsonKeepsTheContextOfAReplay() throws Exception {
    var json = JsonMapper.builder().addModule(new JavaTimeModule()).build();
    var history = attempt(2).replayed(Instant.ofEpochSecond(60), true);

    var copy = json.readValue(json.writeValueAsString(history), ReceivedEvent.class);

    assertThat(json.valueToTree(history).path("isHistory").asBoolean()).isTrue();
    assertThat(copy)
        .isEqualTo(history)
        .extracting("committedAt", "traceparent", "attempt", "replayedAt", "isHistory")
        .containsExactly(Instant.EPOCH, "trace", 2, Instant.ofEpochSecond(60), true);
  }
}
