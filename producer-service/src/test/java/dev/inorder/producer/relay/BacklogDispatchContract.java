package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.Digest;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.producer.HandClock;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.relay.Dispatch.Claim;
import dev.inorder.producer.relay.Dispatch.Report;
import dev.inorder.producer.relay.postgres.SharedDispatch;
import dev.inorder.producer.relay.sqlite.LocalDispatch;
import dev.inorder.storage.Database;
import dev.inorder.storage.sqlite.SqliteDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Claims from backlogs of large events and of long flows, on each engine's own dispatch. */
public abstract class BacklogDispatchContract {
  private static final String LARGE = "é".repeat(128 * 1024);
  public static final int LONG = 30_000;
  public static final String APPEND =
      """
      WITH RECURSIVE n (seq) AS (SELECT ?4 UNION ALL SELECT seq + 1 FROM n WHERE seq < ?2)
      INSERT INTO outbox (event_id, flow_id, seq, body, accepted)
      SELECT ?1 || '-' || seq, ?1, seq, ?3, ?5 FROM n\
      """;

  private final HandClock clock = new HandClock();
  private final Database database;
  final Outbox outbox;
  private final Dispatch dispatch;

  public BacklogDispatchContract(Database database) {
    var lease = Duration.ofSeconds(10);
    this.database = database;
    this.outbox = new SqlOutbox(database);
    this.dispatch =
        database instanceof SqliteDatabase
            ? new LocalDispatch(outbox, clock, new Random(1), lease)
            : new SharedDispatch(database, clock, lease);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void claimsStopAtTheByteBudgetAndEveryEventArrivesInOrder() throws InterruptedException {
    append("A", 9, LARGE);
    append("B", 5, LARGE);
    Map<String, Long> delivered = new HashMap<>();
    var claim = claim(500);
    assertThat(claim.entries()).hasSize(4);
    for (; !claim.entries().isEmpty(); claim = claim(500)) {
      assertThat(claim.entries()).hasSizeLessThanOrEqualTo(4);
      for (var entry : claim.entries()) {
        assertThat(entry.digest()).isEqualTo(Digest.of(LARGE));
        assertThat(entry.seq()).isEqualTo(delivered.merge(entry.flowId().value(), 1L, Long::sum));
      }
      deliver(claim);
    }
    assertThat(delivered).isEqualTo(Map.of("A", 9L, "B", 5L));
    assertThat(outbox.countToSend()).isZero();
  }

  @Test
  void receiptsOfLargeEventsAreVerifiedWithoutRetainingTheBodies() {
    append("A", 2, LARGE);
    assertThat(outbox.toSend(0, 10)).hasSize(2).noneMatch(OutboxEntry::hasBody);
    var right = new Receipt.Delivered(new EventId("A-1"), Digest.of(LARGE));
    var wrong = new Receipt.Delivered(new EventId("A-2"), Digest.of(""));
    var kept = outbox.keep(List.of(right, wrong), clock.instant());
    assertThat(kept.delivered()).hasSize(1).noneMatch(OutboxEntry::hasBody);
    assertThat(kept.leftOut()).containsExactly(wrong);
  }

  @Test
  void flowsCommittedAfterALongBacklogAreInTheFirstClaim() throws InterruptedException {
    append("long", LONG, "{}");
    append("a", 1, "{}");
    append("z", 1, "{}");
    assertThat(ids(claim(500))).hasSize(102).contains("long-1", "long-100", "a-1", "z-1");
    assertThat(ids(claim(500))).isEmpty();
  }

  @Test
  void aLongFlowThatFillsEveryClaimDoesNotStarveOthers() throws InterruptedException {
    append("long", 3_000, "{}");
    append("a", 1, "{}");
    append("z", 1, "{}");
    assertThat(deliverClaims(6, 10)).contains("long-1", "a-1", "z-1");
  }

  @Test
  void aFlowOfLargeEventsDoesNotStarveOthers() throws InterruptedException {
    append("large", 40, LARGE);
    append("small", 1, "{}");
    assertThat(deliverClaims(4, 500)).contains("small-1");
  }

  public void failAndDeliver(FlowId flow) throws InterruptedException {
    report(claim(500), entry -> new Receipt.Returned(entry.eventId()));
    var sent = claim(500);
    report(sent, entry -> new Receipt.Sent(entry.eventId()));
    assertThat(dispatch.delivery(flow).inFlight()).isTrue();
    assertThat(ids(claim(500))).isEmpty();
    var first = sent.entries().getFirst();
    List<Receipt> heard =
        List.of(
            new Receipt.Delivered(first.eventId(), first.digest()),
            new Receipt.Deferred(sent.entries().get(1).eventId()));
    dispatch.report(new Report(Optional.empty(), heard, Optional.empty()));
    dispatch.sendAgain(Set.of(flow));
    assertThat(deliverClaims(1, 500)).hasSize(Dispatch.SHARE);
  }

  public List<String> deliverClaims(int claims, int limit) throws InterruptedException {
    List<String> delivered = new ArrayList<>();
    for (int i = 0; i < claims; i++) {
      var claim = claim(limit);
      delivered.addAll(ids(claim));
      deliver(claim);
    }
    return delivered;
  }

  private void append(String flow, int events, String body) {
    run(APPEND, flow, events, body, 1, 0);
  }

  public void run(String sql, Object... arguments) {
    database.write(tx -> tx.change(sql, arguments));
  }

  private Claim claim(int limit) throws InterruptedException {
    return dispatch.claim(limit, Duration.ZERO);
  }

  private void deliver(Claim claim) {
    report(claim, entry -> new Receipt.Delivered(entry.eventId(), entry.digest()));
  }

  private void report(Claim claim, Function<OutboxEntry, Receipt> receipt) {
    var receipts = claim.entries().stream().map(receipt).toList();
    dispatch.report(new Report(Optional.of(claim.id()), receipts, Optional.empty()));
  }

  private static List<String> ids(Claim claim) {
    return claim.entries().stream().map(entry -> entry.eventId().value()).toList();
  }
}
