package dev.inorder.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchPolicyTest {
  private final BatchPolicy policy = new BatchPolicy(100);

  @Test
  void failuresShrinkBatchesAndCommitsRestoreThem() {
    for (int i = 0; i < 10; i++) {
      policy.failed();
    }
    assertThat(policy.size()).isEqualTo(1);
    for (int i = 0; i < 20; i++) {
      policy.committed(policy.size());
    }
    assertThat(policy.size()).isEqualTo(100);
  }

  @Test
  void suspectsAreTakenSinglyEvenAfterOneHasFailed() {
    policy.failedAmong(3);
    policy.failed();
    policy.committed(1);
    assertThat(policy.size()).isEqualTo(1);
    policy.committed(1);
    assertThat(policy.size()).isGreaterThan(50);
  }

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
