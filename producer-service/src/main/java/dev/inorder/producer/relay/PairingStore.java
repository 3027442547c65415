package dev.inorder.producer.relay;

import dev.inorder.event.Word;
import dev.inorder.kit.service.Elapsed;
import dev.inorder.producer.continuity.ReaderCopyStore;
import dev.inorder.producer.relay.Pairing.Candidate;
import dev.inorder.storage.Database;
import dev.inorder.storage.Row;
import dev.inorder.storage.Snapshot;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.service.AuditTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The table {@code consumer_pairing}. All replicas must go by the same clock. */
public record PairingStore(Database database, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(PairingStore.class);
  private static final String LIST =
      "SELECT consumer, address, status, silence_ms, seen_at FROM consumer_pairing";
  private static final String IS_PAIRED =
      "SELECT 1 FROM consumer_pairing WHERE consumer = ? AND status = 'paired'";
  private static final String CLEAR = "DELETE FROM consumer_pairing";
  private static final String ADD =
      """
      INSERT INTO consumer_pairing (consumer, address, status, silence_ms, seen_at)
      VALUES (?, ?, ?, ?, ?)\
      """;

  /** Whether a consumer is the paired one. Every report asks, so this takes only one round trip. */
  boolean isPaired(String consumer) {
    return database.peek(IS_PAIRED, ignored -> true, consumer).isPresent();
  }

  /** The state now. It may not have reached a standby yet. */
  public Pairing current() {
    return database.poll(PairingStore::read, ignored -> false);
  }

  /**
   * Whether another consumer has taken over so recently that a long deployment may be the cause.
   */
  public boolean awaitsDisplaced() {
    return current()
        .displaced()
        .anyMatch(
            old -> !Elapsed.exceeds(ReaderCopyStore.RETURN_PERIOD, old.seen(), clock.instant()));
  }

  /** Applies an offer, and returns the state after it. */
  public Pairing offer(Pairing.Offer offer) {
    var now = clock.instant();
    var before = current();
    if (before.after(offer, now).equals(before)) {
      return before;
    }
    var after = database.writeReadCommitted(tx -> offer(tx, offer, now));
    after
        .displacedSince(before)
        .forEach(old ->
            LOG.warn(
                "the consumer at {} has taken over from the one at {}; nothing is deleted for {} minutes, in case that one returns",
                after.paired().orElseThrow().address(),
                old.address(),
                ReaderCopyStore.RETURN_PERIOD.toMinutes()));
    return after;
  }

  private static Pairing offer(Transaction tx, Pairing.Offer offer, Instant now) {
    tx.lock("consumer_pairing");
    var before = read(tx);
    var after = before.after(offer, now);
    after
        .displacedSince(before)
        .forEach(old ->
            AuditTable.add(
                tx,
                now,
                new AuditTable.Entry(
                    "displace_consumer",
                    "consumer at " + old.address(),
                    "producer",
                    "the consumer at " + offer.address() + " took over")));
    tx.defer(CLEAR);
    for (var each : after.candidates()) {
      tx.defer(
          ADD,
          each.id(),
          each.address(),
          each.status().word(),
          each.silence().toMillis(),
          each.seen().toEpochMilli());
    }
    return after;
  }

  private static Pairing read(Snapshot view) {
    return new Pairing(view.list(LIST, PairingStore::candidate));
  }

  private static Candidate candidate(Row row) {
    return new Candidate(
        row.text("consumer"),
        row.text("address"),
        Word.parse(Pairing.Status.class, row.text("status")).orElseThrow(),
        Duration.ofMillis(row.integer("silence_ms")),
        row.time("seen_at").orElseThrow());
  }
}
