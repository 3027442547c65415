package dev.inorder.producer.relay;

import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Event;
import dev.inorder.event.ReceiveWord;
import dev.inorder.producer.HandClock;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

/** A dispatch on an empty outbox, and the steps that its contracts are written in. */
@Timeout(120)
public abstract class DispatchTestBase {
  protected static final int MANY = 1_000;
  public static final Duration LEASE = Duration.ofSeconds(10);

  public final HandClock clock = new HandClock();
  public final Dispatch dispatch;
  private final DispatchFixture fixture;

  DispatchTestBase(DispatchFixture fixture) {
    this.fixture = fixture;
    this.dispatch = fixture.start(clock, LEASE);
  }

  @AfterEach
  protected final void closeFixture() {
    fixture.close();
  }

  /** Another dispatch of the same outbox. */
  final Dispatch start(Duration lease) {
    return fixture.start(clock, lease);
  }

  final Outbox outbox() {
    return fixture.outbox();
  }

  final void commitAll(List<Event> events) {
    fixture.commit(events, clock, () -> {});
  }

  /** Commits steps, each given as a flow and a seq. */
  protected final void commit(Object... steps) {
    for (int i = 0; i < steps.length; i += 2) {
      commitAll(List.of(step((String) steps[i], (Integer) steps[i + 1])));
    }
  }

  protected final List<String> claimed(int most) {
    return events(claim(most));
  }

  protected final Claim claim(int most) {
    return claim(dispatch, most);
  }

  static Claim claim(Dispatch from, int most) {
    return claim(from, most, Duration.ZERO);
  }

  static Claim claim(Dispatch from, int most, Duration patience) {
    try {
      return from.claim(most, patience);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  protected final void report(Claim claim, Function<OutboxEntry, Receipt> receipt) {
    assertThat(report(claim.id(), claim.entries().stream().map(receipt).toList())).isEmpty();
  }

  /** Reports, and answers the receipts that were left out. */
  final List<Receipt> report(String claim, List<Receipt> receipts) {
    var report = new Report(Optional.of(claim), receipts, Optional.empty());
    return dispatch.report(report).kept().leftOut();
  }

  /** What the consumer said of events that came to it by a road. */
  public final void hear(Receipt... receipts) {
    dispatch.report(new Report(Optional.empty(), List.of(receipts), Optional.empty()));
  }

  protected static List<String> events(Claim claim) {
    return claim.entries().stream().map(entry -> entry.eventId().value()).toList();
  }

  protected static Receipt delivered(OutboxEntry entry) {
    return new Receipt.Delivered(entry.eventId(), entry.digest());
  }

  public static Receipt returned(OutboxEntry entry) {
    return new Receipt.Returned(entry.eventId());
  }

  public static Receipt sent(OutboxEntry entry) {
    return new Receipt.Sent(entry.eventId());
  }

  public static Receipt deferred(OutboxEntry entry) {
    return new Receipt.Deferred(entry.eventId());
  }

  static Receipt conflict(OutboxEntry entry) {
    return new Receipt.Quarantine(entry.eventId(), ReceiveWord.ID_CONFLICT);
  }
}
