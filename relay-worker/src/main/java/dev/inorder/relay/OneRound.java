package dev.inorder.relay;

import dev.inorder.event.EventId;
import dev.inorder.event.RelayWord;
import dev.inorder.event.Word;
import dev.inorder.peer.PeerFailed;
import dev.inorder.relay.delivery.BatchDeliverer;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.RelayEvent.Peer;
import dev.inorder.relay.transport.http.HttpInbox;
import dev.inorder.relay.transport.http.HttpOutbox;
import dev.inorder.relay.transport.http.HttpOutbox.Fence;
import dev.inorder.relay.transport.http.HttpPairing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One event, delivered and reported once. */
final class OneRound {
  /** For an event that is under no lease. */
  private static final Duration LONGEST_DELIVERY = Duration.ofSeconds(8);

  private final HttpOutbox outbox;
  private final BatchDeliverer deliverer;

  OneRound(RelaySettings settings) {
    Fence fence = new HttpPairing(settings.producer(), settings.consumer())::consumerOnceDecided;
    this.outbox = new HttpOutbox(settings.producer(), fence);
    this.deliverer =
        new BatchDeliverer(new HttpInbox(settings.consumer(), fence), System::nanoTime);
  }

  /**
   * What came of it.
   *
   * @param reasons why, where there is more to say
   */
  record Result(RoundResult word, List<String> reasons) {}

  /** Delivers the event whose turn it is or, where one is named, that one, delivered or not. */
  Result play(Optional<EventId> named) {
    try {
      return named.isPresent() ? deliver(named.get()) : deliverNext();
    } catch (PeerFailed e) {
      return new Result(RoundResult.UNREACHABLE, List.of(failure(Peer.PRODUCER, e)));
    }
  }

  private Result deliverNext() {
    var claim = outbox.claim(1, Duration.ZERO);
    return claim.events().stream()
        .findFirst()
        .map(event -> deliver(event, Optional.of(claim.id()), claim.timeToDeliver()))
        .orElseGet(() -> new Result(RoundResult.IDLE, List.of()));
  }

  private Result deliver(EventId id) {
    return outbox
        .find(id)
        .map(event -> deliver(event, Optional.empty(), LONGEST_DELIVERY))
        .orElseGet(() -> new Result(RoundResult.NOT_FOUND, List.of()));
  }

  private Result deliver(ClaimedEvent event, Optional<String> claim, Duration longest) {
    var delivery = deliverer.deliver(List.of(event), longest);
    List<String> reasons = new ArrayList<>();
    delivery.failure().ifPresent(e -> reasons.add(failure(Peer.CONSUMER, e)));
    try {
      outbox.report(Report.of(claim, delivery));
    } catch (PeerFailed e) {
      reasons.add("failed to report the result to the producer: " + e.getMessage());
    }
    return new Result(RoundResult.of(delivery.receipts().getFirst().result()), reasons);
  }

  private static String failure(Peer side, PeerFailed e) {
    return RelayTelemetry.failure(side, String.valueOf(e.getMessage()));
  }

  /**
   * What came of one round, on standard output, and the exit code that says the same: from 10 on
   * there was nothing to do, from 20 on it is no use to repeat it, from 30 on it is.
   */
  enum RoundResult implements Word {
    ACCEPTED(0, "the consumer accepted the event"),
    DUPLICATE(10, "the consumer already had the event"),
    IDLE(11, "no event is ready for delivery"),
    ID_CONFLICT(20, "the consumer has a different event with this id"),
    SEQUENCE_CONFLICT(21, "the consumer has a different event at this seq"),
    INVALID_EVENT(22, "the consumer rejected the event as invalid"),
    NOT_FOUND(23, "the producer has no event with this id"),
    INBOX_FULL(30, "the inbox is full; retry later"),
    DEFERRED(31, "delivery failed; retry later"),
    UNREACHABLE(32, "the producer or the consumer is unreachable");

    private final int exitCode;
    private final String meaning;

    RoundResult(int exitCode, String meaning) {
      this.exitCode = exitCode;
      this.meaning = meaning;
    }

    int exitCode() {
      return exitCode;
    }

    String meaning() {
      return meaning;
    }

    static RoundResult of(RelayWord word) {
      return switch (word) {
        case ACCEPTED -> ACCEPTED;
        case DUPLICATE -> DUPLICATE;
        case ID_CONFLICT -> ID_CONFLICT;
        case SEQUENCE_CONFLICT -> SEQUENCE_CONFLICT;
        case INVALID_EVENT -> INVALID_EVENT;
        case INBOX_FULL -> INBOX_FULL;
        case DEFERRED -> DEFERRED;
        case RETURNED -> UNREACHABLE;
        case SENT -> throw new IllegalArgumentException("a manual delivery never uses Kafka");
      };
    }
  }
}
