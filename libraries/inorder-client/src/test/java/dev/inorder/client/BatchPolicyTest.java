package dev.inorder.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchPolicyTest {
  private final BatchPolicy policy = new BatchPolicy();

  @Test
  void serialPeriodGrowsWhileConflictsRecurAndResetsAfterAQuietOne() {
    long now = -1000;
    assertThat(policy.isSerial(SECONDS.toNanos(now))).isFalse();
    for (long period : new long[] {15, 60, 240, 900, 900}) {
      assertSerialFor(now, period);
      now += period;
    }
    assertSerialFor(now + 900, 15);
  }

  private void assertSerialFor(long start, long seconds) {
    policy.conflicted(SECONDS.toNanos(start));
    policy.conflicted(SECONDS.toNanos(start + 1));
    assertThat(policy.isSerial(SECONDS.toNanos(start + seconds - 1))).isTrue();
    assertThat(policy.isSerial(SECONDS.toNanos(start + seconds))).isFalse();
  }
}
