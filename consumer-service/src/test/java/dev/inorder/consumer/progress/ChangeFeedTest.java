package dev.inorder.consumer.progress;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.model.ChangePage;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class ChangeFeedTest {
  private static final Duration FOR_EVER = Duration.ofDays(1);

  private final AtomicInteger last = new AtomicInteger();
  private final AtomicInteger reads = new AtomicInteger();
  private final CountDownLatch looked = new CountDownLatch(1);
  private final ChangeFeed feed = new ChangeFeed(this::read);

  @Test
  void whatIsThereIsAnsweredAtOnce() {
    last.set(1);
    assertThat(read(feed, "0", FOR_EVER).next()).isEqualTo("1");
  }

  @Test
  void whereNothingChangesTheAnswerComesWhenThePatienceEnds() {
    assertThat(read(feed, "0", Duration.ofMillis(1)).isNothing()).isTrue();
    assertThat(read(feed, "0", Duration.ZERO).isNothing()).isTrue();
  }

  @Test
  void whoWaitsIsLetGoByAChangeAndNotByTheNewsOfOneThatItKnows() throws Exception {
    var waiting = CompletableFuture.supplyAsync(() -> read(feed, "0", FOR_EVER));
    looked.await();
    int before = reads.get();
    while (reads.get() == before) {
      feed.changed();
    }
    assertThat(waiting).isNotDone();
    last.set(1);
    feed.changed();
    assertThat(waiting.get().next()).isEqualTo("1");
  }

  @Test
  void whoWaitsIsLetGoAtTheEndAndNobodyWaitsAfterIt() throws Exception {
    var waiting = CompletableFuture.supplyAsync(() -> read(feed, "0", FOR_EVER));
    looked.await();
    feed.close();
    assertThat(waiting.get().isNothing()).isTrue();
    assertThat(read(feed, "0", FOR_EVER).isNothing()).isTrue();
  }

  /** A store of which the last change is all that counts. */
  private ChangePage read(String after, int limit) {
    var next = Integer.toString(last.get());
    reads.incrementAndGet();
    looked.countDown();
    return new ChangePage(
        new LinkedHashMap<>(),
        List.of(),
        next,
        false,
        Optional.empty(),
        !next.equals(after),
        List.of());
  }

  private static ChangePage read(ChangeFeed feed, String after, Duration patience) {
    try {
      return feed.read(after, 1, patience, () -> true);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
