package dev.inorder.system.simulation;

import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.inbox.SqlInbox;
import dev.inorder.event.Json;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.append.SqlFlows;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.relay.sqlite.LocalDispatch;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.ReceiptRule;
import dev.inorder.storage.Database;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** What a simulated system is made of: the real parts, unless something else is put in. */
interface Parts {
  /** The system as it is. */
  Parts REAL = new Parts() {};

  default Flows flows(Database producer) {
    return SqlFlows.onSqlite(producer, InstantSource.system());
  }

  default Outbox outbox(Database producer) {
    return new SqlOutbox(producer);
  }

  /** Who hands the outbox out to relays; made anew at each start of the producer. */
  default Claims claims(Outbox outbox, InstantSource clock, RandomGenerator random) {
    return Claims.of(new LocalDispatch(outbox, clock, random, Claims.LEASE));
  }

  default Inbox inbox(Database consumer) {
    return SqlInbox.onSqlite(consumer, InboxLimits.DEFAULT, InstantSource.fixed(Instant.EPOCH));
  }

  default Applier applier(Database consumer) {
    return new SqlApplier(consumer, InstantSource.fixed(Instant.EPOCH), ignored -> {});
  }

  /** What a relay makes of the consumer's answer. */
  default Optional<List<Receipt>> verdict(List<ClaimedEvent> events, Json answer) {
    return ReceiptRule.ofBatch(events, answer);
  }

  /** Whether the consumer applies, and is looked at again, when a schema comes to be supported. */
  default boolean looksAgain() {
    return true;
  }
}
