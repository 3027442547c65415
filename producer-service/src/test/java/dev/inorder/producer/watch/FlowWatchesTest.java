package dev.inorder.producer.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.FlowId;
import dev.inorder.event.Ledger;
import dev.inorder.kit.database.StorageUnavailable;
import dev.inorder.producer.model.FlowReport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class FlowWatchesTest {
  private static final int MANY = 3_000;

  @Test
  void howeverManyWaitForFlowsOfTheirOwnTheyDoNotOverloadTheStorage() throws Exception {
    var watches = new FlowWatches(new NarrowFlows()::find);
    try (var waiters = Executors.newVirtualThreadPerTaskExecutor()) {
      var waits =
          IntStream.range(0, MANY)
              .mapToObj(i -> new FlowId("F" + i))
              .map(flow ->
                  waiters.submit(() ->
                      watches.await(
                          flow,
                          new FlowWatches.Awaited(Ledger.APPLIED, 1, report -> report),
                          Duration.ZERO)))
              .toList();
      for (Future<FlowReport> wait : waits) {
        assertThat(wait.get().applied()).isZero();
      }
    }
  }

  /** Has no flow, and fails where more ask at the same time than may; the first wait for others. */
  private static final class NarrowFlows {
    private final Semaphore room = new Semaphore(FlowWatches.READS_AT_A_TIME);
    private final CountDownLatch asked = new CountDownLatch(FlowWatches.READS_AT_A_TIME);

    Optional<FlowReport> find(FlowId flow) {
      if (!room.tryAcquire()) {
        throw new StorageUnavailable("too many reads are waiting");
      }
      asked.countDown();
      try {
        asked.await();
        return Optional.empty();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      } finally {
        room.release();
      }
    }
  }
}
