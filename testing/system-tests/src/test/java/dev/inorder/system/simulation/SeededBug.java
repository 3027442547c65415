package dev.inorder.system.simulation;

import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.inbox.Inbox;
import dev.inorder.consumer.model.ReceiveOutcome.Accepted;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.consumer.model.StepOutcome;
import dev.inorder.event.Event;
import dev.inorder.event.EventReader;
import dev.inorder.event.InboxState;
import dev.inorder.event.Json;
import dev.inorder.event.RelayWord;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.AdvanceOutcome.Conflict;
import dev.inorder.producer.model.AdvanceOutcome.Existing;
import dev.inorder.producer.model.AdvanceOutcome.InvalidTransition;
import dev.inorder.producer.model.AdvanceOutcome.Stale;
import dev.inorder.producer.model.Flow;
import dev.inorder.producer.relay.Outbox;
import dev.inorder.producer.relay.sqlite.LocalDispatch;
import dev.inorder.relay.delivery.ClaimedEvent;
import dev.inorder.relay.delivery.ClaimedEvent.Receipt;
import dev.inorder.relay.delivery.ReceiptRule;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** A mistake that somebody could make, each of them in an otherwise real system. */
enum SeededBug implements Parts {
  /** The flow and its event are two commits, and the second may never be made. */
  DUAL_WRITE {
    @Override
    public Flows flows(Database producer) {
      return new AlteredFlows(
          producer,
          (request, outcome) -> {
            if (outcome instanceof Committed(var event, var flow, var trace) && now(event)) {
              producer.write(tx ->
                  tx.change("DELETE FROM outbox WHERE event_id = ?", event.eventId().value()));
            }
            return outcome;
          });
    }
  },
  /** A step is answered as committed, and is not on disk. */
  COMMITTED_BEFORE_COMMIT {
    @Override
    public Flows flows(Database producer) {
      return new AlteredFlows(
          producer,
          (request, outcome) -> {
            if (outcome instanceof Committed(var event, var flow, var trace) && now(event)) {
              producer.write(tx -> undo(tx, event));
            }
            return outcome;
          });
    }
  },
  /** Whoever expects another state of the flow is let through. */
  EXPECTED_SEQ_IS_NOT_CHECKED {
    @Override
    public Flows flows(Database producer) {
      return new AlteredFlows(
          producer,
          (request, outcome) ->
              outcome instanceof Stale
                  ? new Committed(
                      request.event(), Flow.unknown(request.event().flowId()), Optional.empty())
                  : outcome);
    }
  },
  /** A retry is taken for a new wish. */
  HISTORY_IS_NOT_LOOKED_AT {
    @Override
    public Flows flows(Database producer) {
      return new AlteredFlows(
          producer,
          (request, outcome) ->
              outcome instanceof Existing(var event, var flow) ? new Stale(flow.seq()) : outcome);
    }
  },
  /** Another event under a known id is taken for a retry. */
  RETRY_BY_ID_ALONE {
    @Override
    public Flows flows(Database producer) {
      return new AlteredFlows(
          producer,
          (request, outcome) ->
              outcome instanceof Conflict(var id, var stored)
                  ? new Existing(
                      EventReader.readStored(outbox(producer).find(id).orElseThrow().body()),
                      Flow.unknown(stored.flowId()))
                  : outcome);
    }
  },
  /** Steps are skipped if somebody asks for it. */
  ANY_STEP_IS_LEGAL {
    @Override
    public Flows flows(Database producer) {
      return new AlteredFlows(
          producer,
          (request, outcome) ->
              outcome instanceof InvalidTransition
                  ? new Committed(
                      request.event(), Flow.unknown(request.event().flowId()), Optional.empty())
                  : outcome);
    }
  },
  /** An event is marked as accepted when it is claimed, before it is sent. */
  ACCEPTED_BEFORE_IT_IS_SENT {
    @Override
    public Claims claims(Outbox outbox, InstantSource clock, RandomGenerator random) {
      return new AlteredClaims(
          super.claims(outbox, clock, random),
          (claim, real) -> {
            real.report(claim.id(), AlteredClaims.delivered(claim));
            return claim;
          });
    }
  },
  /** If one event of a claim was delivered, all of them are taken to be. */
  ONE_RECEIPT_FOR_A_WHOLE_CLAIM {
    @Override
    public Optional<List<Receipt>> verdict(List<ClaimedEvent> events, Json answer) {
      return ReceiptRule.ofBatch(events, answer)
          .map(receipts ->
              receipts.stream().anyMatch(receipt -> receipt.result().isDelivered())
                  ? all(events, RelayWord.ACCEPTED)
                  : receipts);
    }
  },
  /** Whatever is answered 200 is taken for an acknowledgement. */
  ANY_200_IS_AN_ACKNOWLEDGEMENT {
    @Override
    public Optional<List<Receipt>> verdict(List<ClaimedEvent> events, Json answer) {
      return Optional.of(all(events, RelayWord.ACCEPTED));
    }
  },
  /** A conflict is taken for a duplicate, so that the queue goes on. */
  A_CONFLICT_IS_AN_ACKNOWLEDGEMENT {
    @Override
    public Optional<List<Receipt>> verdict(List<ClaimedEvent> events, Json answer) {
      return ReceiptRule.ofBatch(events, answer)
          .map(receipts ->
              receipts.stream()
                  .map(receipt ->
                      receipt.result() == RelayWord.ID_CONFLICT
                          ? new Receipt(receipt.event(), RelayWord.DUPLICATE)
                          : receipt)
                  .toList());
    }
  },
  /** The outbox is read behind the last position seen, and never before it. */
  NOTHING_BEHIND_THE_CURSOR_IS_READ_AGAIN {
    @Override
    public Claims claims(Outbox outbox, InstantSource clock, RandomGenerator random) {
      return new SimpleClaims(outbox, SimpleClaims.Reading.BEHIND_THE_CURSOR);
    }
  },
  /** The first event that waits is tried until it is accepted, and no other. */
  HEAD_OF_LINE_BLOCKING {
    @Override
    public Claims claims(Outbox outbox, InstantSource clock, RandomGenerator random) {
      return new SimpleClaims(outbox, SimpleClaims.Reading.THE_FIRST);
    }
  },
  /** The claim of a relay that died holds its flows for ever. */
  A_LEASE_NEVER_ENDS {
    @Override
    public Claims claims(Outbox outbox, InstantSource clock, RandomGenerator random) {
      return Claims.of(
          new LocalDispatch(outbox, InstantSource.fixed(clock.instant()), random, Claims.LEASE));
    }
  },
  /** An event is answered as accepted, and is not on disk. */
  ACCEPTED_BEFORE_COMMIT {
    @Override
    public Inbox inbox(Database consumer) {
      return new AlteredInbox(
          consumer,
          (event, outcome) -> {
            if (outcome instanceof Accepted && now(event)) {
              consumer.write(
                  tx -> tx.change("DELETE FROM inbox WHERE event_id = ?", event.eventId().value()));
            }
            return outcome;
          });
    }
  },
  /** Another event under a known id is taken for a duplicate. */
  DUPLICATE_BY_ID_ALONE {
    @Override
    public Inbox inbox(Database consumer) {
      return new AlteredInbox(
          consumer,
          (event, outcome) ->
              outcome instanceof IdConflict
                  ? new Duplicate(event.eventId(), event.digest(), InboxState.PENDING)
                  : outcome);
    }
  },
  /** A second event for the same place is accepted. */
  A_PLACE_IS_GIVEN_TWICE {
    @Override
    public Inbox inbox(Database consumer) {
      return new AlteredInbox(
          consumer,
          (event, outcome) -> outcome instanceof SequenceConflict ? new Accepted(event) : outcome);
    }
  },
  /** A duplicate is handled as if it were new. */
  A_DUPLICATE_IS_PENDING_AGAIN {
    @Override
    public Inbox inbox(Database consumer) {
      return new AlteredInbox(
          consumer,
          (event, outcome) -> {
            if (outcome instanceof Duplicate) {
              consumer.write(tx ->
                  tx.change(
                      "UPDATE inbox SET state = 'pending', reason = NULL WHERE event_id = ?",
                      event.eventId().value()));
            }
            return outcome;
          });
    }
  },
  /** What is accepted and not yet applied is forgotten at a start. */
  PENDING_IS_A_CACHE {
    @Override
    public Inbox inbox(Database consumer) {
      consumer.write(tx -> tx.change("DELETE FROM inbox WHERE state <> 'applied'"));
      return REAL.inbox(consumer);
    }
  },
  /** Any later step is next: greater than the last, and not its successor. */
  GREATER_IS_NEXT {
    @Override
    public Applier applier(Database consumer) {
      return new NaiveApplier(consumer, NaiveApplier.WHATEVER_IS_BEYOND);
    }
  },
  /** Events take effect in the order of their arrival. */
  ARRIVAL_IS_ORDER {
    @Override
    public Applier applier(Database consumer) {
      return new NaiveApplier(consumer, NaiveApplier.WHATEVER_CAME_FIRST);
    }
  },
  /** The effect is not in the transaction of the projection, and is lost with the program. */
  THE_EFFECT_IS_A_COMMIT_OF_ITS_OWN {
    @Override
    public Applier applier(Database consumer) {
      return afterwards(
          consumer, "DELETE FROM effect WHERE position = (SELECT max(position) FROM effect)");
    }
  },
  /** The event is marked as applied first; the rest is lost with the program. */
  THE_MARK_IS_A_COMMIT_OF_ITS_OWN {
    @Override
    public Applier applier(Database consumer) {
      return (flow, most) -> {
        consumer.write(tx ->
            tx.change(
                """
                UPDATE inbox SET state = 'applied', reason = NULL
                WHERE state <> 'applied' AND flow_id = ? AND seq = 2\
                """,
                flow.value()));
        return REAL.applier(consumer).apply(flow, most);
      };
    }
  },
  /** A step is done once more; at another place, since the schema refuses a second at the same. */
  AN_EFFECT_IS_DONE_AGAIN {
    @Override
    public Applier applier(Database consumer) {
      return afterwards(
          consumer,
          """
          INSERT INTO effect (event_id, flow_id, seq, kind, held)
          SELECT event_id, flow_id, seq + 100, kind, held FROM effect ORDER BY position DESC LIMIT 1\
          """);
    }
  },
  /** A step that cannot be applied is stepped over. */
  A_BLOCKED_STEP_IS_SKIPPED {
    @Override
    public Applier applier(Database consumer) {
      return (flow, most) -> {
        var run = REAL.applier(consumer).apply(flow, most);
        if (run.stopped() instanceof StepOutcome.Blocked(var event, var seq, var reason)) {
          consumer.write(tx -> {
            tx.change(
                "UPDATE inbox SET state = 'applied', reason = NULL WHERE event_id = ?",
                event.value());
            return tx.change(
                "UPDATE projection SET last_seq = last_seq + 1 WHERE flow_id = ?", flow.value());
          });
        }
        return run;
      };
    }
  },
  /** A blocked flow is not looked at again when its schema comes to be supported. */
  A_BLOCK_IS_FOR_EVER {
    @Override
    public boolean looksAgain() {
      return false;
    }
  };

  /** What only sometimes goes wrong does so with these. */
  private static boolean now(Event event) {
    return event.seq() == 2;
  }

  private static int undo(Transaction tx, Event event) {
    tx.change("DELETE FROM outbox WHERE event_id = ?", event.eventId().value());
    return tx.change(
        "UPDATE flow SET seq = seq - 1, state = 'reserved' WHERE flow_id = ?",
        event.flowId().value());
  }

  private static List<Receipt> all(List<ClaimedEvent> events, RelayWord word) {
    return events.stream().map(event -> new Receipt(event, word)).toList();
  }

  private static Applier afterwards(Database consumer, String damage) {
    return (flow, most) -> {
      var run = REAL.applier(consumer).apply(flow, most);
      if (run.applied() > 0 && flow.value().equals("A")) {
        consumer.write(tx -> tx.change(damage));
      }
      return run;
    };
  }
}
