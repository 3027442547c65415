package dev.inorder.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.ReceivedEvent.ReceivedContext;
import java.lang.ref.WeakReference;
import java.lang.reflect.RecordComponent;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ReceivedEventTest {
  private static ReceivedEvent attempt(int number) {
    return new ReceivedEvent(
        "orders", "A", 1, "A-1", "order.placed", 1, "{}", Instant.EPOCH, "trace", number);
  }

  @Test
  void componentsAreTheReleasedOnes() {
    assertThat(ReceivedEvent.class.getRecordComponents())
        .extracting(RecordComponent::getName)
        .containsExactly("source", "flowId", "seq", "eventId", "kind", "schema", "payload");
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

    assertThat(first).isEqualTo(second).isEqualTo(plain);
    assertThat(first.attempt()).isEqualTo(1);
    assertThat(second.attempt()).isEqualTo(2);
    assertThat(second.committedAt()).isEqualTo(Instant.EPOCH);
    assertThat(second.traceparent()).isEqualTo("trace");
    assertThat(plain.attempt()).isZero();
    assertThat(plain.committedAt()).isNull();
  }

  @Test
  @Timeout(60)
  void contextLivesAsLongAsItsEvent() throws InterruptedException {
    var kept = attempt(1);
    var dropped = new WeakReference<>(ReceivedContext.of(attempt(2)));

    while (!dropped.refersTo(null)) {
      System.gc();
      Thread.sleep(1);
      attempt(3);
    }

    assertThat(kept.attempt()).isEqualTo(1);
  }
}
