package dev.inorder.producer;

import static dev.inorder.producer.Samples.advance;
import static dev.inorder.producer.Samples.committed;
import static dev.inorder.producer.Samples.event;
import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.AdvanceWord;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Mark;
import dev.inorder.event.ReceiveWord;
import dev.inorder.event.Signature;
import dev.inorder.fixtures.HeldCommit;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.continuity.EpochStore;
import dev.inorder.producer.continuity.RestoreDetector;
import dev.inorder.producer.model.AdvanceOutcome;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.producer.store.FlowTable;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.storage.Database;
import dev.inorder.storage.Transaction;
import dev.inorder.storage.postgres.PostgresDatabase;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two producers on one database, which hear different things of the same. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
@Tag("proof")
class TwoProcessesTest {
  private static final InstantSource CLOCK = InstantSource.system();

  private final String place = PostgresServer.newPlace();
  private final Database one = open();
  private final Database other = open();

  @AfterEach
  void close() {
    one.close();
    other.close();
  }

  /** As after a lapsed lease, where the consumer was asked twice and gave two answers. */
  @Test
  void noEventIsBothAcceptedAndRefused() {
    for (int i = 0; i < 200; i++) {
      var event = step("F" + i, 1);
      one.write(tx -> {
        OutboxTable.append(tx, List.of(committed(event)), Instant.EPOCH);
        return event;
      });
      var id = event.eventId();
      var accepted = reporting(one, new Receipt.Delivered(id, event.digest()));
      var refused = reporting(other, new Receipt.Quarantine(id, ReceiveWord.SEQUENCE_CONFLICT));
      CompletableFuture.allOf(accepted, refused).join();
    }
    List<String> both =
        one.read(view ->
            view.list(
                "SELECT event_id FROM outbox JOIN quarantine USING (event_id) WHERE accepted = 1",
                row -> row.text(1)));
    assertThat(both).isEmpty();
  }

  @Test
  void aFlowThatHasToWaitHoldsUpNoneOfThoseThatCameWithIt() throws SQLException {
    var flows = StoreFolder.flows(one, CLOCK);
    List<CompletableFuture<AdvanceOutcome>> late = new ArrayList<>();
    try (var held = new HeldCommit(place, "outbox_log", "A")) {
      late.add(advancing(flows, "A"));
      await().until(held::isHolding);
      late.add(advancing(flows, "A"));
      var others = IntStream.range(0, 20).mapToObj(i -> advancing(flows, "B" + i)).toList();
      assertThat(others.stream().map(other -> other.orTimeout(4, TimeUnit.SECONDS).join()))
          .allMatch(AdvanceOutcome.Committed.class::isInstance);
      assertThat(late).noneMatch(CompletableFuture::isDone);
    }
    assertThat(late.stream().map(CompletableFuture::join).map(AdvanceOutcome::word))
        .containsExactlyInAnyOrder(AdvanceWord.COMMITTED, AdvanceWord.EXISTING);
  }

  @Test
  void progressIsStoredWhileAnotherTransactionHoldsTheFlow() {
    var flows = StoreFolder.flows(one, CLOCK);
    var id = new FlowId("A");
    flows.advance(advance(step("A", 1)));

    long applied =
        one.write(tx -> {
          tx.change("UPDATE flow SET seq = 2");
          return other.write(progress -> {
            FlowTable.apply(progress, Map.of(id, 1L), Instant.EPOCH);
            return FlowTable.applied(progress, id).seq();
          });
        });

    assertThat(applied).isEqualTo(1);
  }

  /** Whichever commits second runs again, so the event is in the outbox and pending, or neither. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void resendingConflictsWithArchiving(boolean isResentFirst) {
    var event = step("A", 1);
    StoreFolder.flows(one, CLOCK).advance(advance(event));
    reporting(one, new Receipt.Delivered(event.eventId(), event.digest())).join();
    Function<Transaction, Integer> resend = tx -> OutboxTable.sendAgain(tx, event.flowId(), 1, 1);
    Function<Transaction, Integer> archive =
        tx -> tx.change("DELETE FROM outbox WHERE accepted = 1");
    var attempts = new AtomicInteger();

    int changed =
        one.write(tx -> {
          OutboxTable.countToSend(tx);
          if (attempts.incrementAndGet() == 1) {
            assertThat(other.write(isResentFirst ? resend : archive)).isOne();
          }
          return (isResentFirst ? archive : resend).apply(tx);
        });

    assertThat(changed).isZero();
    assertThat(new SqlOutbox(one).toSend(0, 10)).hasSize(isResentFirst ? 1 : 0);
  }

  private static CompletableFuture<AdvanceOutcome> advancing(Flows flows, String flow) {
    return CompletableFuture.supplyAsync(
        () -> flows.advance(advance(step(flow, 1))), Thread::startVirtualThread);
  }

  @Test
  void whatOneGoesOnWithTheOtherDoesNotTakeForLost() {
    var first = new RestoreDetector(new EpochStore(one), CLOCK, ignored -> {});
    var second = new RestoreDetector(new EpochStore(other), CLOCK, ignored -> {});
    first.compare(Optional.of(new Mark(1, 9, new EventId("lost"))));
    assertThat(first.isRestored()).isTrue();
    long epoch = first.resume(new Signature("anna", "a test")).orElseThrow().number();
    var later = event("A1", "A", 1, "reserved");
    long position =
        one.write(tx -> {
          OutboxTable.append(tx, List.of(committed(later)), Instant.EPOCH);
          return OutboxTable.find(tx, later.eventId()).orElseThrow().position();
        });
    second.compare(Optional.of(new Mark(epoch, position, later.eventId())));
    assertThat(second.isRestored()).isFalse();
    assertThat(second.epoch().number()).isEqualTo(epoch);
  }

  @Test
  void relayIsToldOfAResumeAtTheOtherReplicaAtOnce() {
    var first = new RestoreDetector(new EpochStore(one), CLOCK, ignored -> {});
    first.compare(Optional.of(new Mark(1, 9, new EventId("lost"))));
    var second = new RestoreDetector(new EpochStore(other), CLOCK, ignored -> {});
    assertThat(second.latest().restored()).isPresent();

    long epoch = first.resume(new Signature("anna", "a test")).orElseThrow().number();

    assertThat(second.latest().number()).isEqualTo(epoch);
  }

  private static CompletableFuture<Void> reporting(Database database, Receipt receipt) {
    return CompletableFuture.runAsync(
        () -> new SqlOutbox(database).keep(List.of(receipt), Instant.EPOCH));
  }

  private Database open() {
    return PostgresDatabase.open(place, ProducerSchema.POSTGRES, CLOCK, ignored -> {});
  }
}
