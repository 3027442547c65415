package dev.inorder.relay.delivery;

import static dev.inorder.event.RelayWord.ACCEPTED;
import static dev.inorder.event.RelayWord.DEFERRED;
import static dev.inorder.event.RelayWord.INBOX_FULL;
import static dev.inorder.event.RelayWord.RETURNED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.RelayWord;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.PeerFailed.Kind;
import dev.inorder.relay.Events;
import dev.inorder.relay.delivery.BatchDeliverer.SingleDeliverer;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Inbox.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** Events that the consumer does not take together. */
class BatchDelivererTest {
  private static final Duration LONGEST = Duration.ofSeconds(8);
  private static final ClaimedEvent A1 = Events.step("A", 1);
  private static final ClaimedEvent A2 = Events.step("A", 2);
  private static final ClaimedEvent B1 = Events.step("B", 1);

  private final AtomicLong now = new AtomicLong(Duration.ofHours(1).toNanos());
  private final List<ClaimedEvent> triedAlone = new ArrayList<>();
  private final Map<ClaimedEvent, Kind> failures = new HashMap<>();
  private final Map<ClaimedEvent, RelayWord> answers = new HashMap<>();
  private Kind together = Kind.BROKEN;
  private Duration each = Duration.ZERO;

  private final Inbox inbox =
      new Inbox() {
        @Override
        public List<Receipt> deliver(List<ClaimedEvent> events, Duration longest) {
          assertThat(longest).isEqualTo(LONGEST);
          throw failure(together);
        }

        @Override
        public Receipt deliver(ClaimedEvent event, Duration longest) {
          assertThat(longest).isPositive().isLessThanOrEqualTo(LONGEST);
          triedAlone.add(event);
          now.addAndGet(each.toNanos());
          if (failures.containsKey(event)) {
            throw failure(failures.get(event));
          }
          return new Receipt(event, answers.getOrDefault(event, ACCEPTED));
        }
      };

  @Test
  void anEventThatBreaksTheConsumerDoesNotHoldTheOthers() {
    failures.put(B1, Kind.BROKEN);
    var delivery = deliver(A1, B1, A2);
    assertThat(results(delivery)).containsExactly(ACCEPTED, DEFERRED, ACCEPTED);
    assertThat(delivery.failure()).isEmpty();
  }

  @Test
  void behindAnEventThatDidNotGetThroughTheOthersOfItsFlowAreNotTried() {
    failures.put(A1, Kind.BROKEN);
    answers.put(B1, INBOX_FULL);
    var delivery = deliver(A1, B1, A2, Events.step("B", 2), Events.step("C", 1));
    assertThat(results(delivery))
        .containsExactly(DEFERRED, INBOX_FULL, RETURNED, RETURNED, ACCEPTED);
    assertThat(triedAlone).hasSize(3);
  }

  @Test
  void refusalWithoutVerdictDefersOnlyThatEvent() {
    together = Kind.REFUSED;
    failures.put(A1, Kind.REFUSED);
    var delivery = deliver(A1, B1);
    assertThat(results(delivery)).containsExactly(DEFERRED, ACCEPTED);
    assertThat(delivery.failure()).isEmpty();
  }

  @Test
  void whereTheOnlyEventBreaksTheConsumerItWaitsAndTheConsumerFails() {
    failures.put(A1, Kind.BROKEN);
    var delivery = deliver(A1);
    assertThat(results(delivery)).containsExactly(DEFERRED);
    assertThat(delivery.failure()).isPresent();
  }

  @Test
  void aConsumerThatBreaksOnEverythingMakesFewFlowsWait() {
    var events = Events.ofFlows(500);
    events.forEach(event -> failures.put(event, Kind.BROKEN));
    var delivery = deliver(events.toArray(ClaimedEvent[]::new));
    assertThat(triedAlone).hasSize(SingleDeliverer.MOST_BROKEN);
    assertThat(results(delivery).stream().filter(DEFERRED::equals))
        .hasSize(SingleDeliverer.MOST_BROKEN);
    assertThat(delivery.failure()).isPresent();
  }

  @ParameterizedTest
  @EnumSource(names = {"PASSING", "MISCONFIGURED"})
  void whatGotThroughCountsThoughTheConsumerFailsThen(Kind kind) {
    failures.put(B1, kind);
    var delivery = deliver(A1, B1, A2);
    assertThat(results(delivery)).containsExactly(ACCEPTED, RETURNED, RETURNED);
    assertThat(delivery.failure()).map(PeerFailed::kind).contains(kind);
    assertThat(triedAlone).hasSize(2);
  }

  @ParameterizedTest
  @EnumSource(
      mode = Mode.EXCLUDE,
      names = {"REFUSED", "BROKEN"})
  void aConsumerThatIsNotThereIsNotAskedForEachEvent(Kind kind) {
    together = kind;
    var delivery = deliver(A1, B1);
    assertThat(results(delivery)).containsOnly(RETURNED);
    assertThat(delivery.failure()).map(PeerFailed::kind).contains(kind);
    assertThat(triedAlone).isEmpty();
  }

  @Test
  void whatIsNotTriedInTimeIsReturned() {
    each = LONGEST.dividedBy(2);
    var delivery = deliver(A1, B1, A2);
    assertThat(results(delivery)).containsExactly(ACCEPTED, ACCEPTED, RETURNED);
    assertThat(delivery.failure()).isEmpty();
    assertThat(delivery.left()).isZero();
  }

  private Delivery deliver(ClaimedEvent... events) {
    return new BatchDeliverer(inbox, now::get).deliver(List.of(events), LONGEST);
  }

  private static List<RelayWord> results(Delivery delivery) {
    return delivery.receipts().stream().map(Receipt::result).toList();
  }

  private static PeerFailed failure(Kind kind) {
    return new PeerFailed("no", kind, Optional.empty());
  }
}
