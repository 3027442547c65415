package dev.inorder.producer.inspect;

import static dev.inorder.producer.Samples.advance;
import static dev.inorder.producer.Samples.step;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.ReceiveWord;
import dev.inorder.fixtures.Engine;
import dev.inorder.producer.HandClock;
import dev.inorder.producer.StoreFolder;
import dev.inorder.producer.inspect.Overview.Seen;
import dev.inorder.producer.inspect.Overview.Selection;
import dev.inorder.producer.inspect.Overview.Show;
import dev.inorder.producer.inspect.Overview.Totals;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.producer.model.ConsumerChanges.AppliedPrefix;
import dev.inorder.producer.model.FlowSituation;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.model.Stall;
import dev.inorder.producer.relay.ProgressStore;
import dev.inorder.producer.relay.SqlOutbox;
import dev.inorder.storage.Database;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class SqlOverviewTest {
  private final HandClock clock = new HandClock();
  private final Instant start = clock.instant();
  private final Database database;

  SqlOverviewTest(Engine engine, @TempDir Path folder) {
    this.database = StoreFolder.open(engine, folder);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void anEmptyStoreShowsNothing() {
    assertThat(look(Show.ALL, "", 10))
        .isEqualTo(
            new Seen(
                new Totals(0, Optional.empty(), 0, Optional.empty(), Map.of(), 0, 0, 0, 0),
                List.of(),
                false));
  }

  @Test
  void whatNeedsAttentionComesFirstAndThenWhatWasCommittedLast() {
    givenOneOfEach();
    assertThat(flows(Show.ALL)).containsExactly("gap", "blocked", "refused", "new", "sent", "done");
    assertThat(flows(Show.ATTENTION)).containsExactly("gap", "blocked", "refused");
  }

  @Test
  void eachSetOfFlowsCanBeAskedFor() {
    givenOneOfEach();
    assertThat(flows(Show.GAP)).containsExactly("gap");
    assertThat(flows(Show.BLOCKED)).containsExactly("blocked");
    assertThat(flows(Show.QUARANTINED)).containsExactly("refused");
    assertThat(flows(Show.TO_SEND)).containsExactly("refused", "new");
    assertThat(flows(Show.TO_APPLY)).containsExactly("gap", "blocked", "sent");
  }

  @Test
  void eventsAndFlowsAreCounted() {
    givenOneOfEach();
    assertThat(look(Show.ALL, "", 1).totals())
        .isEqualTo(
            new Totals(
                9,
                Optional.of(start),
                3,
                Optional.of(start.plusSeconds(3)),
                Map.of(ReceiveWord.ID_CONFLICT, 1L),
                1,
                1,
                0,
                0));
  }

  @Test
  void aFlowIsShownOnceHoweverManyOfItsEventsAreRefused() {
    commit("A", 3);
    for (int seq = 3; seq >= 1; seq--) {
      refuse("A-" + seq);
    }
    commit("B", 1);
    refuse("B-1");
    assertThat(flows(Show.ATTENTION)).containsExactly("A", "B");
    assertThat(look(Show.ALL, "", 1).totals().quarantinedFlows()).isEqualTo(2);
    assertThat(look(Show.QUARANTINED, "", 2).hasMore()).isFalse();
  }

  @Test
  void aFlowThatTheConsumerIsAheadOfNeedsALookUntilThatIsCommitted() {
    commit("A", 1);
    var applied = Map.of(new FlowId("A"), 2L, new FlowId("B"), 1L);
    new ProgressStore(database).keep("", changes(applied, Map.of()), clock.instant());
    assertThat(flows(Show.ATTENTION)).containsExactly("A", "B");
    assertThat(flows(Show.ALL)).containsExactly("A", "B");
    commit("B", 1);
    assertThat(flows(Show.ATTENTION)).containsExactly("A");
    deliver("B", 1);
    assertThat(flows(Show.TO_APPLY)).doesNotContain("B");
  }

  @Test
  void theBeginningOfAnIdChoosesAmongAllFlowsAndTheLimitAmongThose() {
    for (var flow : List.of("order-1", "order-2", "order", "Order-1", "ordeR", "other", "orders")) {
      commit(flow, 1);
    }
    refuse("order-1-1");
    assertThat(ids(look(Show.ALL, "order", 10)))
        .containsExactly("order-1", "orders", "order", "order-2");
    assertThat(ids(look(Show.TO_SEND, "order-", 10))).containsExactly("order-1", "order-2");
    assertThat(look(Show.ALL, "order", 4).hasMore()).isFalse();
    assertThat(ids(look(Show.ALL, "order", 3))).containsExactly("order-1", "orders", "order");
    assertThat(look(Show.ALL, "order", 3).hasMore()).isTrue();
    assertThat(look(Show.ALL, "nothing", 3).flows()).isEmpty();
  }

  @Test
  void flowsThatWereCommittedLongAgoFillWhatRecentOnesLeave() {
    commit("old", 1);
    var steps =
        IntStream.range(0, 400)
            .mapToObj("flow-%d"::formatted)
            .flatMap(flow -> LongStream.rangeClosed(1, 3).mapToObj(seq -> advance(step(flow, seq))))
            .toList();
    assertThat(StoreFolder.flows(database, clock).advance(steps, steps.size()))
        .hasOnlyElementsOfType(Committed.class);
    assertThat(ids(look(Show.ALL, "old", 10))).containsExactly("old");
    assertThat(ids(look(Show.TO_SEND, "o", 10))).containsExactly("old");
    var all = look(Show.ALL, "", 401);
    assertThat(ids(all))
        .hasSize(401)
        .doesNotHaveDuplicates()
        .startsWith("flow-399")
        .contains("old");
    assertThat(all.hasMore()).isFalse();
  }

  /** A flow that is done, one each in every kind of trouble, one sent, one new; a second apart. */
  private void givenOneOfEach() {
    commit("done", 1);
    commit("blocked", 1);
    commit("gap", 3);
    commit("refused", 2);
    commit("sent", 1);
    commit("new", 1);
    deliver("done", 1);
    deliver("blocked", 1);
    deliver("gap", 3);
    deliver("sent", 1);
    refuse("refused-1");
    var blocked = new EventId("blocked-1");
    Map<FlowId, Stall> stalls =
        Map.of(
            new FlowId("gap"),
            new Stall.Gap(4, start.plusSeconds(1), false),
            new FlowId("blocked"),
            new Stall.Blocked(1, start.plusSeconds(2), blocked, "unsupported_schema"));
    var applied = Map.of(new FlowId("done"), 1L);
    new ProgressStore(database).keep("", changes(applied, stalls), clock.instant());
  }

  private static ConsumerChanges changes(Map<FlowId, Long> applied, Map<FlowId, Stall> stalls) {
    Map<FlowId, AppliedPrefix> far = new HashMap<>();
    applied.forEach((flow, seq) -> far.put(flow, new AppliedPrefix(seq, History.UNKNOWN)));
    return new ConsumerChanges(
        far,
        stalls,
        false,
        "1",
        false,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  private void commit(String flow, int steps) {
    var flows = StoreFolder.flows(database, clock);
    for (int seq = 1; seq <= steps; seq++) {
      assertThat(flows.advance(advance(step(flow, seq)))).isInstanceOf(Committed.class);
    }
    clock.pass(Duration.ofSeconds(1));
  }

  private void deliver(String flow, int steps) {
    for (int seq = 1; seq <= steps; seq++) {
      var event = step(flow, seq);
      keep(new Receipt.Delivered(event.eventId(), event.digest()));
    }
  }

  private void refuse(String event) {
    keep(new Receipt.Quarantine(new EventId(event), ReceiveWord.ID_CONFLICT));
    clock.pass(Duration.ofSeconds(1));
  }

  private void keep(Receipt receipt) {
    assertThat(new SqlOutbox(database).keep(List.of(receipt), clock.instant()).leftOut()).isEmpty();
  }

  private List<String> flows(Show show) {
    return ids(look(show, "", 10));
  }

  private Seen look(Show show, String beginning, int limit) {
    return new SqlOverview(database, true)
        .look(new Selection(show, beginning, limit, Optional.empty()));
  }

  private static List<String> ids(Seen seen) {
    return seen.flows().stream()
        .map(FlowSituation::report)
        .map(report -> report.flow().id().value())
        .toList();
  }
}
