package dev.inorder.relay.transport;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.EventId;
import dev.inorder.event.Mark;
import dev.inorder.event.RelayWord;
import dev.inorder.event.SourceId;
import dev.inorder.peer.PeerFailed;
import dev.inorder.peer.PeerFailed.Kind;
import dev.inorder.relay.Events;
import dev.inorder.relay.delivery.BatchDeliverer;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Inbox;
import dev.inorder.relay.delivery.Outbox;
import dev.inorder.relay.delivery.Outbox.Claim;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.Outbox.ReportResult;
import dev.inorder.relay.delivery.PeerBackoffs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** The far end of a road, between two scripted sides. */
class TransportReaderTest {
  private static final SourceId SOURCE = new SourceId("bc679113-a754-4cc8-84a4-e6b60a6157db");

  private final List<ClaimedEvent> arrived = new ArrayList<>();
  private final List<String> story = new ArrayList<>();
  private final List<List<ClaimedEvent>> deliveries = new ArrayList<>();
  private final List<Report> reports = new ArrayList<>();
  private Function<ClaimedEvent, RelayWord> consumer = ignored -> RelayWord.ACCEPTED;
  private Optional<PeerFailed> together = Optional.empty();
  private Optional<PeerFailed> producerFailure = Optional.empty();

  private long nanoTime;

  private final Transport transport =
      new Transport() {
        @Override
        public List<ClaimedEvent> take(Duration patience) {
          var taken = List.copyOf(arrived);
          arrived.clear();
          story.add("take " + taken.size());
          return taken;
        }

        @Override
        public void hold() {
          story.add("hold");
        }

        @Override
        public void finish() {
          story.add("finish");
        }

        @Override
        public void leave() {
          story.add("leave");
        }
      };

  private final Inbox inbox =
      new Inbox() {
        @Override
        public List<Receipt> deliver(List<ClaimedEvent> events, Duration longest) {
          together.ifPresent(failure -> {
            throw failure;
          });
          deliveries.add(events);
          story.add("deliver " + events.size());
          return events.stream().map(this::answer).toList();
        }

        @Override
        public Receipt deliver(ClaimedEvent event, Duration longest) {
          return answer(event);
        }

        private Receipt answer(ClaimedEvent event) {
          if (consumer.apply(event) == RelayWord.DEFERRED) {
            throw new PeerFailed("500", Kind.BROKEN, Optional.empty());
          }
          return new Receipt(event, consumer.apply(event));
        }
      };

  private final Outbox outbox =
      new Outbox() {
        @Override
        public Claim claim(int most, Duration patience) {
          throw new AssertionError("what is on the road was claimed before");
        }

        @Override
        public ReportResult report(Report report) {
          producerFailure.ifPresent(failure -> {
            throw failure;
          });
          reports.add(report);
          story.add("report " + report.receipts().size());
          return ReportResult.KEPT;
        }
      };

  private final TransportReader reader =
      new TransportReader(
          transport,
          new BatchDeliverer(inbox, () -> 0),
          outbox,
          new PeerBackoffs(new Random(1), ignored -> {}),
          () -> nanoTime);

  @Test
  void theRoadHearsOfEventsAfterTheInboxAndTheProducer() {
    arrived.addAll(Events.claimed(3));
    reader.step();
    assertThat(story).containsExactly("take 3", "deliver 3", "report 3", "finish");
    assertThat(reports.getFirst().claim()).isEmpty();
  }

  @Test
  void whileTheConsumerIsDownTheSameEventsAreHeldAndTheProducerHearsWhy() {
    arrived.addAll(Events.claimed(2));
    together = Optional.of(new PeerFailed("nobody answers"));
    assertThat(reader.step()).isPositive();
    assertThat(reader.step()).isPositive();
    assertThat(story).containsExactly("take 2", "report 2", "hold", "report 1");
    assertThat(results()).containsOnly(RelayWord.RETURNED);
    assertThat(reports).extracting(Report::failure).containsOnly(Optional.of("nobody answers"));
    together = Optional.empty();
    // The first alone asks whether the consumer is back.
    reader.step();
    reader.step();
    assertThat(story.subList(4, story.size()))
        .containsExactly(
            "hold", "deliver 1", "report 1", "hold", "deliver 1", "report 1", "finish");
  }

  @Test
  void abandonedEventsAreNeitherReportedNorCommitted() {
    arrived.addAll(Events.claimed(2));
    producerFailure = Optional.of(new PeerFailed("another consumer"));
    reader.step();
    reader.abandon();
    producerFailure = Optional.empty();
    reader.step();
    assertThat(story).containsExactly("take 2", "deliver 2", "leave", "take 0");
  }

  /** They may reach whom this relay does not. */
  @Test
  void whatGetsNoFurtherForHalfAMinuteIsLeftToOtherRelays() {
    arrived.addAll(Events.claimed(2));
    producerFailure = Optional.of(new PeerFailed("nobody answers"));
    reader.step();
    nanoTime = Duration.ofSeconds(30).toNanos() - 1;
    assertThat(reader.step()).isEqualTo(Duration.ofNanos(1));
    nanoTime++;
    reader.step();
    producerFailure = Optional.empty();
    reader.step();
    reader.step();
    assertThat(story)
        .containsExactly(
            "take 2", "deliver 2", "hold", "leave", "leave", "report 2", "finish", "take 0");
  }

  /** As one that has the token or the address of somebody else: others may deliver them. */
  @Test
  void whatThisRelayMayNotDeliverIsKeptForOthers() {
    arrived.addAll(Events.claimed(2));
    together = Optional.of(new PeerFailed("401", Kind.MISCONFIGURED, Optional.empty()));
    reader.step();
    nanoTime = Duration.ofSeconds(30).toNanos();
    reader.step();
    assertThat(story).containsExactly("take 2", "report 2", "leave", "report 1");
  }

  @Test
  void whatGetsFurtherNowAndThenIsNotLeft() {
    arrived.addAll(Events.claimed(4));
    var failure = Optional.of(new PeerFailed("nobody answers"));
    for (int i = 0; i < 4; i++) {
      together = i % 2 == 0 ? failure : Optional.empty();
      reader.step();
      nanoTime += Duration.ofSeconds(14).toNanos();
    }
    assertThat(story).contains("deliver 1").doesNotContain("leave");
  }

  /** As events of an epoch that is over; the producer sends again what it still has. */
  @Test
  void whatMayNotBeDeliveredDoesNotKeepTheOthers() {
    arrived.addAll(Events.claimed(2));
    together = Optional.of(new PeerFailed("403", Kind.UNKNOWN_SOURCE, Optional.empty()));
    assertThat(reader.step()).isPositive();
    assertThat(story).containsExactly("take 2", "report 2", "finish");
  }

  /** The consumer takes them one at a time while it fails, and each would cost a pause. */
  @Test
  void whatMayNotBeDeliveredIsLetGoTogether() {
    arrived.addAll(Events.claimed(2));
    together = Optional.of(new PeerFailed("nobody answers"));
    reader.step();
    together = Optional.of(new PeerFailed("403", Kind.UNKNOWN_SOURCE, Optional.empty()));
    reader.step();
    assertThat(story).containsExactly("take 2", "report 2", "hold", "report 1", "finish");
  }

  @Test
  void whatTheProducerWasNotToldIsToldAgainAndNotDeliveredAgain() {
    arrived.addAll(Events.claimed(2));
    producerFailure = Optional.of(new PeerFailed("nobody answers"));
    assertThat(reader.step()).isPositive();
    assertThat(reader.step()).isPositive();
    producerFailure = Optional.empty();
    reader.step();
    assertThat(story).containsExactly("take 2", "deliver 2", "hold", "hold", "report 2", "finish");
  }

  /** As a producer that is told of another's events: they use one topic by mistake. */
  @Test
  void whatTheProducerRefusesToHearDoesNotKeepTheOthers() {
    arrived.addAll(Events.claimed(2));
    producerFailure = Optional.of(new PeerFailed("400", Kind.REFUSED, Optional.empty()));
    assertThat(reader.step()).isPositive();
    assertThat(story).containsExactly("take 2", "deliver 2", "finish");
  }

  @Test
  void whatTheConsumerRefusesIsReportedAndHoldsNothingUp() {
    arrived.addAll(Events.ofFlows(3));
    consumer =
        event ->
            event.flowId().value().equals("F2-") ? RelayWord.SEQUENCE_CONFLICT : RelayWord.ACCEPTED;
    reader.step();
    assertThat(results())
        .containsExactly(RelayWord.ACCEPTED, RelayWord.SEQUENCE_CONFLICT, RelayWord.ACCEPTED);
    assertThat(story).endsWith("finish");
  }

  @Test
  void howeverManyEventsBreakTheConsumerThoseBehindThemGetThrough() {
    arrived.addAll(Events.ofFlows(35));
    together = Optional.of(new PeerFailed("500", Kind.BROKEN, Optional.empty()));
    consumer =
        event -> event.flowId().value().equals("F35-") ? RelayWord.ACCEPTED : RelayWord.DEFERRED;
    for (int i = 0; i < 10 && !story.contains("finish"); i++) {
      reader.step();
    }
    assertThat(story).contains("finish");
    assertThat(results())
        .filteredOn(result -> result != RelayWord.RETURNED)
        .hasSize(35)
        .endsWith(RelayWord.ACCEPTED)
        .contains(RelayWord.DEFERRED);
  }

  @Test
  void eventsOfSeveralClaimsGoOnTogetherUnderTheLatestMark() {
    var events = Events.claimed(3);
    arrived.add(events.get(0).from(origin(7)));
    arrived.add(events.get(1).from(origin(12)));
    arrived.add(events.get(2).from(origin(9)));
    reader.step();
    assertThat(deliveries).hasSize(1);
    assertThat(deliveries.getFirst()).extracting(ClaimedEvent::origin).containsOnly(origin(12));
  }

  @Test
  void largeEventsAreDeliveredInBatchesWithinTheByteBudget() {
    arrived.addAll(Events.large(6));
    reader.step();
    reader.step();
    assertThat(story)
        .containsExactly(
            "take 6", "deliver 4", "report 4", "hold", "deliver 2", "report 2", "finish");
  }

  @Test
  void eventsOfAnotherOutboxGoByThemselves() {
    arrived.addAll(Events.claimed(1));
    arrived.add(Events.step("B", 1).from(origin(1)));
    reader.step();
    reader.step();
    assertThat(deliveries).hasSize(2);
    assertThat(story).endsWith("deliver 1", "report 1", "finish");
  }

  private static Origin origin(long position) {
    return new Origin(
        Optional.of(SOURCE), Optional.of(new Mark(1, position, new EventId("E" + position))));
  }

  private List<RelayWord> results() {
    return reports.stream()
        .flatMap(report -> report.receipts().stream())
        .map(Receipt::result)
        .toList();
  }
}
