package dev.inorder.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.BatchDeliverer.SingleDeliverer;
import dev.inorder.relay.delivery.Inbox.Delivery;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdaptiveBatchSizeTest {
  private static final Duration LONGEST = Duration.ofSeconds(8);

  private final AdaptiveBatchSize batchSize = new AdaptiveBatchSize();

  @Test
  void afterAFailureOneEventIsTriedAndQuickAnswersDoubleThat() {
    batchSize.learn(new Delivery(List.of(), Optional.of(new PeerFailed("gone")), LONGEST), LONGEST);
    for (int most = 1; most < AdaptiveBatchSize.MOST; most *= 2) {
      assertThat(batchSize.most()).isEqualTo(most);
      deliver(Duration.ofSeconds(1));
    }
    assertThat(batchSize.most()).isEqualTo(AdaptiveBatchSize.MOST);
    deliver(Duration.ofSeconds(1));
    assertThat(batchSize.most()).isEqualTo(AdaptiveBatchSize.MOST);
  }

  @Test
  void whereItMayBeTheEventsThatBreakTheConsumerMoreThanOneIsTried() {
    var broken = new PeerFailed("status 500", PeerFailed.Kind.BROKEN, Optional.empty());
    batchSize.learn(new Delivery(List.of(), Optional.of(broken), LONGEST), LONGEST);
    assertThat(batchSize.most()).isEqualTo(SingleDeliverer.MOST_BROKEN);
  }

  @Test
  void whatTakesHalfOfTheTimeIsNotAskedToBeMore() {
    batchSize.slowDown();
    deliver(LONGEST.dividedBy(2));
    assertThat(batchSize.most()).isOne();
  }

  private void deliver(Duration took) {
    batchSize.learn(new Delivery(List.of(), Optional.empty(), LONGEST.minus(took)), LONGEST);
  }
}
