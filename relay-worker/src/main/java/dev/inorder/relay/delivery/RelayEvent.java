package dev.inorder.relay.delivery;

import dev.inorder.event.Word;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.Outbox.ReportResult;
import java.time.Duration;
import java.util.List;

/** What happened to a relay; the program turns it into log lines and metrics. */
public sealed interface RelayEvent {

  /**
   * What became of each event of a claim is known, and not yet reported.
   *
   * @param took how long their delivery took
   */
  record Settled(List<Receipt> receipts, Duration took) implements RelayEvent {}

  /** The producer has kept what became of a claim. */
  record Reported(int receipts, ReportResult result) implements RelayEvent {}

  /** A side failed and is left alone for a while. */
  record Failed(Peer side, String why, Duration pause) implements RelayEvent {}

  /** A side answered. */
  record Answered(Peer side) implements RelayEvent {}

  /** The producer knows what had changed at the consumer, if anything had. */
  record ProgressCarried() implements RelayEvent {}

  /** The producer was not told what changed at the consumer. Deliveries go on. */
  record ProgressFailed(String why, Duration pause) implements RelayEvent {}

  /** Some events could not be written to the transport: their flows wait. */
  record NotWritten(int events, String why) implements RelayEvent {}

  /**
   * Something came by the transport that no relay has sent, and was passed over.
   *
   * @param first where the first of it is
   */
  record PassedOver(int records, String first) implements RelayEvent {}

  /** One of those that a relay talks to. */
  enum Peer implements Word {
    PRODUCER,
    CONSUMER,
    /** Where events go by a transport that keeps them. */
    BROKER
  }
}
