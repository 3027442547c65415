package dev.inorder.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.client.WorkerLoop.AdaptiveBatchSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdaptiveBatchSizeTest {
  private final AdaptiveBatchSize batchSize = new AdaptiveBatchSize(100);

  @Test
  void fastBatchesDoubleFromOneToTheLimit() {
    assertThat(sizes(9, Duration.ZERO)).containsExactly(1, 2, 4, 8, 16, 32, 64, 100, 100);
  }

  @Test
  void batchesStayWithinTheTargetTime() {
    assertThat(sizes(6, Duration.ofMillis(10))).containsExactly(1, 2, 4, 8, 10, 10);
    assertThat(sizes(3, Duration.ofMillis(200))).containsExactly(10, 1, 1);
  }

  @Test
  void aTrickleNeitherGrowsNorShrinksBatches() {
    sizes(3, Duration.ZERO);
    for (int i = 0; i < 10; i++) {
      batchSize.committed(1, Duration.ZERO);
    }
    assertThat(batchSize.size()).isEqualTo(8);
  }

  private List<Integer> sizes(int batches, Duration perEvent) {
    List<Integer> sizes = new ArrayList<>();
    for (int i = 0; i < batches; i++) {
      sizes.add(batchSize.size());
      batchSize.committed(batchSize.size(), perEvent.multipliedBy(batchSize.size()));
    }
    return sizes;
  }
}
