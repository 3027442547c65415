package dev.inorder.system.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inorder.event.Json;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.StrictJson;
import dev.inorder.peer.PeerFailed;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Origin;
import dev.inorder.relay.delivery.Inbox;
import dev.inorder.relay.delivery.Outbox;
import dev.inorder.relay.delivery.Outbox.Claim;
import dev.inorder.relay.delivery.Outbox.Report;
import dev.inorder.relay.delivery.Outbox.ReportResult;
import dev.inorder.system.AdvanceRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What clients and relays are connected by. Each message passes, or meets a fault that the seed
 * chooses: it is lost, its answer is lost after it did its work, it does its work twice, or it does
 * its work later, behind others; or something between answers in place of the consumer. Either side
 * may also end at that moment.
 */
final class Wire implements Outbox, Inbox {
  private static final double FOREIGN_ANSWERS = 0.2;

  private final World world;
  private final RandomGenerator random;
  private final List<Runnable> late = new ArrayList<>();
  private double faults;

  Wire(World world, RandomGenerator random, double faults) {
    this.world = world;
    this.random = random;
    this.faults = faults;
  }

  /** Ends a relay or a client in the middle of what it does. */
  static final class SenderDied extends RuntimeException {}

  /** From now on every message passes. */
  void heal() {
    faults = 0;
  }

  boolean hasLate() {
    return !late.isEmpty();
  }

  /** Has some message that was held back do its work now. */
  void deliverLate() {
    var message = late.remove(random.nextInt(late.size()));
    trace("a late message arrives");
    message.run();
  }

  /** A client asks for a step, and once more if it is not answered. */
  void advance(AdvanceRequest wish) {
    try {
      pass(
          "advance",
          world::restartProducer,
          () -> {
            world.advance(wish);
            return true;
          });
    } catch (PeerFailed e) {
      world.advance(wish);
    } catch (SenderDied e) {
      trace("a client is dead, nobody asks again");
    }
  }

  @Override
  public Claim claim(int most, Duration patience) {
    return pass(
        "claim",
        world::restartProducer,
        () -> {
          var claim = world.producer().claims().claim(most);
          var events = claim.entries().stream().map(Wire::claimed).toList();
          trace("claimed " + events.stream().map(ClaimedEvent::eventId).toList());
          return new Claim(claim.id(), claim.lease(), events, claim.goesOn());
        });
  }

  @Override
  public List<ClaimedEvent.Receipt> deliver(List<ClaimedEvent> events, Duration longest) {
    var answer = pass("deliver", world::restartConsumer, () -> answer(events));
    return world
        .parts()
        .verdict(events, json(answer))
        .orElseThrow(() -> new PeerFailed("no answer to this batch"));
  }

  @Override
  public ClaimedEvent.Receipt deliver(ClaimedEvent event, Duration longest) {
    return deliver(List.of(event), longest).getFirst();
  }

  /** The consumer's answer, or a 200 of something between that does not ask it. */
  private String answer(List<ClaimedEvent> events) {
    if (random.nextDouble() < faults * FOREIGN_ANSWERS) {
      trace("something between answers for the consumer");
      return "{\"status\":\"ok\"}";
    }
    return world.receive(events.stream().map(ClaimedEvent::body).toList());
  }

  @Override
  public ReportResult report(Report report) {
    return pass(
        "report",
        world::restartProducer,
        () -> {
          var receipts = report.receipts();
          receipts.forEach(receipt ->
              trace("reports " + receipt.event().eventId() + " " + receipt.result().word()));
          var claim = report.claim().orElseThrow();
          world.producer().claims().report(claim, receipts.stream().map(Wire::kept).toList());
          return ReportResult.KEPT;
        });
  }

  private <T> T pass(String what, Runnable death, Work<T> work) {
    if (random.nextDouble() >= faults) {
      return work.doIt();
    }
    var fault = Fault.values()[random.nextInt(Fault.values().length)];
    trace(what + " meets " + fault);
    return switch (fault) {
      case LOST -> throw new PeerFailed("lost");
      case ANSWER_LOST -> {
        work.doIt();
        throw new PeerFailed("answer lost");
      }
      case OTHER_SIDE_DIES_AFTER -> {
        work.doIt();
        death.run();
        throw new PeerFailed("the other side is gone");
      }
      case DOUBLED -> {
        work.doIt();
        yield work.doIt();
      }
      case LATE -> {
        late.add(work::doIt);
        throw new PeerFailed("late");
      }
      case REPEATED_LATE -> {
        late.add(work::doIt);
        yield work.doIt();
      }
      case SENDER_DIES_BEFORE -> throw new SenderDied();
      case SENDER_DIES_AFTER -> {
        work.doIt();
        throw new SenderDied();
      }
    };
  }

  /** What a message does where it arrives. */
  private interface Work<T> {
    T doIt();
  }

  /** What a message can meet. */
  private enum Fault {
    LOST,
    ANSWER_LOST,
    OTHER_SIDE_DIES_AFTER,
    DOUBLED,
    LATE,
    REPEATED_LATE,
    SENDER_DIES_BEFORE,
    SENDER_DIES_AFTER
  }

  private void trace(String line) {
    world.trace().add(line);
  }

  private static ClaimedEvent claimed(OutboxEntry entry) {
    return new ClaimedEvent(
        entry.eventId(),
        entry.flowId(),
        entry.digest(),
        entry.body(),
        entry.trace(),
        entry.times().committedAt(),
        Optional.empty(),
        Origin.UNKNOWN);
  }

  private static Receipt kept(ClaimedEvent.Receipt receipt) {
    var event = receipt.event().eventId();
    return switch (receipt.result()) {
      case ACCEPTED, DUPLICATE -> new Receipt.Delivered(event, receipt.event().digest());
      case ID_CONFLICT -> new Receipt.Quarantine(event, ReceiveWord.ID_CONFLICT);
      case SEQUENCE_CONFLICT -> new Receipt.Quarantine(event, ReceiveWord.SEQUENCE_CONFLICT);
      case INVALID_EVENT -> new Receipt.Quarantine(event, ReceiveWord.INVALID_EVENT);
      case INBOX_FULL, DEFERRED -> new Receipt.Deferred(event);
      case RETURNED -> new Receipt.Returned(event);
      case SENT -> new Receipt.Sent(event);
    };
  }

  private static Json json(String answer) {
    return switch (StrictJson.read(answer.getBytes(UTF_8))) {
      case StrictJson.Reading.Read(var json) -> json;
      case StrictJson.Reading.NotJson(var fault) -> throw new IllegalStateException(answer + fault);
    };
  }
}
