package dev.inorder.system.simulation;

import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Outbox;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Hands out events as one who knows nothing of leases would. */
final class SimpleClaims implements Claims {
  private final Outbox outbox;
  private final Reading reading;
  private long position;

  SimpleClaims(Outbox outbox, Reading reading) {
    this.outbox = outbox;
    this.reading = reading;
  }

  /** Which events are handed out. */
  enum Reading {
    BEHIND_THE_CURSOR,
    THE_FIRST
  }

  @Override
  public Claim claim(int most) {
    var entries =
        switch (reading) {
          case BEHIND_THE_CURSOR -> outbox.toSend(position, most);
          case THE_FIRST -> outbox.toSend(0, 1);
        };
    position = entries.stream().mapToLong(OutboxEntry::position).max().orElse(position);
    return new Claim("claim", Duration.ofSeconds(10), entries, true);
  }

  @Override
  public void report(String claim, List<Receipt> receipts) {
    outbox.keep(receipts, Instant.EPOCH);
  }
}
