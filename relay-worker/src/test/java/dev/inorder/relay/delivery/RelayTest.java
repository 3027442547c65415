package dev.inorder.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.RelayWord;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.PeerFailed.Kind;
import dev.inorder.relay.Events;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Outbox.Claim;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.Outbox.ReportResult;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The relay between two scripted sides. */
class RelayTest {
  private static final Duration LEASE = Duration.ofSeconds(5);

  private final AtomicLong now = new AtomicLong();
  private final List<ClaimedEvent> waiting = new ArrayList<>(Events.claimed(2));
  private final List<Report> reports = new ArrayList<>();
  private final List<RelayEvent> events = new ArrayList<>();
  private final List<Duration> patiences = new ArrayList<>();
  private final List<Integer> deliveries = new ArrayList<>();
  private Function<List<ClaimedEvent>, List<Receipt>> consumer =
      claimed -> receipts(claimed, RelayWord.ACCEPTED);
  private Optional<PeerFailed> producerFailure = Optional.empty();
  private ReportResult reported = ReportResult.KEPT;
  private boolean producerGoesOn = true;

  private final Outbox outbox =
      new Outbox() {
        @Override
        public Claim claim(int most, Duration patience) {
          patiences.add(patience);
          failIfTold();
          var claimed = waiting.stream().limit(most).toList();
          return new Claim("c1", LEASE, claimed, producerGoesOn);
        }

        @Override
        public ReportResult report(Report report) {
          failIfTold();
          reports.add(report);
          report.receipts().stream()
              .filter(receipt -> receipt.result().isDelivered())
              .forEach(receipt -> waiting.remove(receipt.event()));
          return reported;
        }

        private void failIfTold() {
          producerFailure.ifPresent(failure -> {
            throw failure;
          });
        }
      };

  private final Inbox inbox =
      new Inbox() {
        @Override
        public List<Receipt> deliver(List<ClaimedEvent> claimed, Duration longest) {
          deliveries.add(claimed.size());
          return consumer.apply(claimed);
        }

        @Override
        public Receipt deliver(ClaimedEvent event, Duration longest) {
          return deliver(List.of(event), longest).getFirst();
        }
      };

  private final Relay relay =
      new Relay(outbox, new BatchDeliverer(inbox, now::get), new Random(1), events::add);

  @Test
  void whatIsClaimedIsDeliveredAndReportedAndThenMoreGathers() {
    assertThat(relay.step()).isEqualTo(Relay.GATHERING_PER_EVENT.multipliedBy(2));
    assertThat(results()).containsExactly(RelayWord.ACCEPTED, RelayWord.ACCEPTED);
    assertThat(reports.getLast().claim()).contains("c1");
    assertThat(reports.getLast().failure()).isEmpty();
    assertThat(deliveries).containsExactly(2);
  }

  @Test
  void noLingerAfterAClaimThatReachedTheByteBudget() {
    waiting.clear();
    waiting.addAll(Events.large(3));
    assertThat(relay.step()).isPositive();
    waiting.addAll(Events.large(4));
    assertThat(relay.step()).isZero();
  }

  @Test
  void noLingerAfterAClaimThatReachedTheLimitPerFlow() {
    waiting.clear();
    waiting.addAll(Events.claimed(100));
    assertThat(relay.step()).isZero();
  }

  @Test
  void howLongMoreGathersHasALimit() {
    waiting.clear();
    waiting.addAll(Events.ofFlows(100));
    assertThat(relay.step()).isBetween(Duration.ofMillis(9), Duration.ofMillis(10));
  }

  @Test
  void anEmptyClaimIsAskedForAgainAtOnceUnlessTheProducerStops() {
    waiting.clear();
    assertThat(relay.step()).isZero();
    producerGoesOn = false;
    events.clear();
    assertThat(relay.step()).isPositive();
    assertThat(events).as("a producer that stops is not said to answer again").isEmpty();
    assertThat(deliveries).isEmpty();
  }

  @Test
  void aConsumerThatFailsIsAskedForOneEventAfterAGrowingPauseUntilItIsBack() {
    fail(new PeerFailed("no answer"));
    for (int i = 0; i < 8; i++) {
      assertThat(relay.step()).isPositive();
      assertThat(results()).containsOnly(RelayWord.RETURNED);
      assertThat(reports.getLast().failure()).contains("no answer");
      assertThat(events)
          .anyMatch(event ->
              event instanceof RelayEvent.Settled(var receipts, var took)
                  && receipts.equals(reports.getLast().receipts()));
    }
    assertThat(deliveries).startsWith(2, 1, 1).endsWith(1, 1);
    assertThat(relay.most()).isOne();
    assertThat(lastPause()).isGreaterThanOrEqualTo(Backoff.LONGEST.dividedBy(2));

    consumer = claimed -> receipts(claimed, RelayWord.DUPLICATE);
    assertThat(relay.step()).isZero();
    assertThat(results()).containsExactly(RelayWord.DUPLICATE);
    assertThat(events)
        .endsWith(
            new RelayEvent.Answered(Peer.CONSUMER),
            new RelayEvent.Answered(Peer.PRODUCER),
            new RelayEvent.Reported(1, ReportResult.KEPT));

    waiting.addAll(Events.claimed(2));
    fail(new PeerFailed("no answer"));
    relay.step();
    assertThat(lastPause()).as("it begins anew").isLessThanOrEqualTo(Backoff.FIRST);
  }

  @Test
  void aConsumerThatIsMisconfiguredIsLeftAloneForLong() {
    fail(new PeerFailed("status 404", Kind.MISCONFIGURED, Optional.empty()));
    for (int i = 0; i < 12; i++) {
      relay.step();
      assertThat(results()).containsOnly(RelayWord.RETURNED);
    }
    assertThat(lastPause()).isGreaterThanOrEqualTo(Duration.ofSeconds(15));
  }

  /** Ten events take 30 s together, and a lease of 5 s leaves 4 s for a delivery. */
  @Test
  void aConsumerThatTakesThreeSecondsForEachEventGetsAllOfThem() {
    waiting.clear();
    waiting.addAll(Events.ofFlows(10));
    consumer =
        claimed -> {
          long needed = Duration.ofSeconds(3).toNanos() * claimed.size();
          long longest = LEASE.toNanos() / 5 * 4;
          now.addAndGet(Math.min(needed, longest));
          if (needed > longest) {
            throw new PeerFailed("timeout");
          }
          return receipts(claimed, RelayWord.ACCEPTED);
        };
    for (int step = 0; step < 11; step++) {
      relay.step();
    }
    assertThat(waiting).isEmpty();
    assertThat(deliveries).containsExactly(10, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
  }

  @Test
  void aConsumerThatNamesATimeIsLeftAloneForThatLong() {
    fail(new PeerFailed("busy", Kind.PASSING, Optional.of(Duration.ofSeconds(9))));
    assertThat(relay.step()).isEqualTo(Duration.ofSeconds(9));
  }

  @Test
  void whatIsDeliveredIsReportedLaterWhereTheProducerFailsInBetween() {
    consumer =
        claimed -> {
          producerFailure = Optional.of(new PeerFailed("gone"));
          return receipts(claimed, RelayWord.ACCEPTED);
        };
    assertThat(relay.step()).isPositive();
    assertThat(relay.step()).isPositive();
    assertThat(reports).isEmpty();

    producerFailure = Optional.empty();
    reported = ReportResult.STALE_LEASE;
    assertThat(relay.step()).isZero();
    assertThat(results()).containsExactly(RelayWord.ACCEPTED, RelayWord.ACCEPTED);
    assertThat(events).endsWith(new RelayEvent.Reported(2, ReportResult.STALE_LEASE));
    assertThat(deliveries).as("nothing is delivered twice for that").hasSize(1);
  }

  @Test
  void aReportThatIsRefusedHoldsUpNoOther() {
    consumer =
        claimed -> {
          producerFailure =
              Optional.of(new PeerFailed("too large", Kind.REFUSED, Optional.empty()));
          return receipts(claimed, RelayWord.ACCEPTED);
        };
    assertThat(relay.step()).isPositive();
    producerFailure = Optional.empty();
    consumer = claimed -> receipts(claimed, RelayWord.DUPLICATE);
    relay.step();
    assertThat(results()).as("a smaller one").containsExactly(RelayWord.DUPLICATE);
  }

  @Test
  void failedClaimIsRetriedWithOneEvent() {
    producerFailure = Optional.of(new PeerFailed("timeout"));
    relay.step();
    producerFailure = Optional.empty();

    relay.step();

    assertThat(deliveries).containsExactly(1);
    assertThat(relay.most()).isEqualTo(2);
  }

  @Test
  void aProducerThatFailsIsLeftAloneForAWhile() {
    producerFailure = Optional.of(new PeerFailed("gone"));
    assertThat(relay.step()).isPositive();
    assertThat(events)
        .singleElement()
        .isInstanceOfSatisfying(
            RelayEvent.Failed.class, failed -> assertThat(failed.side()).isEqualTo(Peer.PRODUCER));
  }

  /** Or the relay would say for the length of a whole wait that a producer at rest still fails. */
  @Test
  void aProducerThatFailedIsAskedWithoutWaitingUntilItAnswers() {
    waiting.clear();
    relay.step();
    producerFailure = Optional.of(new PeerFailed("gone"));
    relay.step();
    relay.step();
    producerFailure = Optional.empty();
    assertThat(relay.step()).isZero();
    assertThat(events.getLast()).isEqualTo(new RelayEvent.Answered(Peer.PRODUCER));
    relay.step();
    assertThat(patiences.stream().map(Duration::isPositive))
        .containsExactly(true, true, false, false, true);
  }

  @Test
  void aConflictIsReportedAsItIsBesideWhatWasAccepted() {
    consumer =
        claimed ->
            List.of(
                new Receipt(claimed.getFirst(), RelayWord.ID_CONFLICT),
                new Receipt(claimed.getLast(), RelayWord.ACCEPTED));
    relay.step();
    assertThat(results()).containsExactly(RelayWord.ID_CONFLICT, RelayWord.ACCEPTED);
  }

  private void fail(PeerFailed failure) {
    consumer =
        ignored -> {
          throw failure;
        };
  }

  private List<RelayWord> results() {
    return reports.getLast().receipts().stream().map(Receipt::result).toList();
  }

  private Duration lastPause() {
    return events.reversed().stream()
        .filter(RelayEvent.Failed.class::isInstance)
        .map(RelayEvent.Failed.class::cast)
        .findFirst()
        .orElseThrow()
        .pause();
  }

  private static List<Receipt> receipts(List<ClaimedEvent> events, RelayWord word) {
    return events.stream().map(event -> new Receipt(event, word)).toList();
  }
}
