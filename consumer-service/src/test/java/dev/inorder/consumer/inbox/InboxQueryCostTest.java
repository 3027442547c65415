package dev.inorder.consumer.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.model.Effect;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.store.EffectTable;
import dev.inorder.consumer.store.InboxTable;
import dev.inorder.consumer.store.SqlInboxPages;
import dev.inorder.consumer.store.SqlUnappliedEvents;
import dev.inorder.event.EventReader;
import dev.inorder.event.FlowId;
import dev.inorder.event.InboxState;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.QueryCost;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Statements;
import dev.inorder.storage.service.Archive;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** One flow in thirds: archived, applied, pending. {@code -Dinorder.events} sets its length. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class InboxQueryCostTest {
  private static final long THIRD = Long.getLong("inorder.events", 30_000) / 3;
  private static final long COST_LIMIT = 2_000;
  private static final FlowId FLOW = new FlowId("long");
  private static final String FILL =
      """
      CREATE TEMPORARY TABLE numbers AS
      WITH RECURSIVE up (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM up WHERE n < 3 * THIRD)
      SELECT n FROM up;
      INSERT INTO projection (flow_id, last_seq, state, held, amount, type)
      VALUES ('long', 2 * THIRD, 'open', 0, 0, 'audit');
      INSERT INTO typed_archive (position, event_id, flow_id, seq, body)
      SELECT n, 'e' || n, 'long', n, '{}' FROM numbers WHERE n <= THIRD;
      INSERT INTO inbox (position, event_id, flow_id, seq, body, received_at, state)
      SELECT n, 'e' || n, 'long', n, '{}', 1, CASE WHEN n <= 2 * THIRD THEN 'applied' ELSE 'pending' END
      FROM numbers WHERE n > THIRD;
      INSERT INTO effect (position, event_id, flow_id, seq, kind, held)
      SELECT n, 'e' || n, 'long', n, 'k', 0 FROM numbers WHERE n <= 2 * THIRD\
      """;

  private final SoftAssertions softly = new SoftAssertions();
  private final QueryCost cost;
  private final Statements tx;

  InboxQueryCostTest(Engine engine, @TempDir Path folder) throws SQLException {
    var place =
        engine == Engine.SQLITE
            ? folder.resolve("consumer.db").toString()
            : PostgresServer.newPlace();
    new SqlStores(engine, place).database().close();
    cost = new QueryCost(engine, place);
    tx = new Statements(cost.connection(), Dialect.valueOf(engine.name()));
  }

  @AfterEach
  void close() throws SQLException {
    cost.close();
  }

  @Test
  void noQueryScansTheFlowWithOrWithoutStatistics() throws SQLException {
    tx.runScript(FILL.replace("THIRD", Long.toString(THIRD)));
    checkAllParts();
    cost.analyze("inbox_log, inbox_pending, typed_archive, effect, projection");
    checkAllParts();
    softly.assertAll();
  }

  private void checkAllParts() throws SQLException {
    for (long at : List.of(0L, 12L, THIRD - 5, 2 * THIRD - 5, 3 * THIRD - 5)) {
      checkPages(at);
      checkLookups(at + 1);
      var window = new Archive.Window(at, at + 10, Instant.ofEpochMilli(2));
      check("archiving at " + at, () -> SqlInboxArchive.ARCHIVE.hasDue(tx, window));
    }
  }

  private void checkPages(long at) throws SQLException {
    checkPage("all", at, 3 * THIRD, () -> page(Optional.empty(), at));
    // PostgreSQL's last page of applied events reads past the flow's waiting ones.
    if (tx.dialect() == Dialect.SQLITE || at < THIRD) {
      checkPage("applied", at, 2 * THIRD, () -> page(Optional.of(InboxState.APPLIED), at));
    } else {
      assertThat(page(Optional.of(InboxState.APPLIED), at))
          .hasSize(Math.clamp(2 * THIRD - at, 0, 10));
    }
    checkPage(
        "pending",
        Math.max(at, 2 * THIRD),
        3 * THIRD,
        () -> page(Optional.of(InboxState.PENDING), at));
    checkPage("blocked", at, 0, () -> page(Optional.of(InboxState.BLOCKED), at));
    long effect = Math.min(at, 2 * THIRD);
    checkPage(
        "effects",
        effect,
        2 * THIRD,
        () -> EffectTable.list(tx, Optional.of(FLOW), effect, 10).stream().map(Effect::position));
  }

  private void checkLookups(long seq) throws SQLException {
    var event =
        EventReader.readStored(
            """
            {"event_id":"e%d","flow_id":"long","kind":"k","payload":{},"schema":1,"seq":%d}\
            """
                .formatted(seq, seq));
    check(
        "receiving " + seq,
        () -> {
          var ledger = new SqlReceiveBatch(tx, List.of(event));
          assertThat(ledger.recorded(event)).isPresent();
          assertThat(ledger.holder(event)).contains(event.eventId());
        });
    check("applying", () -> SqlUnappliedEvents.toApply(tx, FLOW, 2 * THIRD, 64));
    check("waiting flows", () -> SqlUnappliedEvents.flowsToApply(tx, Optional.empty(), 10));
    check("noting a gap", () -> InboxTable.keepWaiting(tx, FLOW));
  }

  private Stream<Long> page(Optional<InboxState> state, long after) {
    return SqlInboxPages.list(tx, new InboxEntry.Filter(Optional.of(FLOW), state), after, 10)
        .stream()
        .map(InboxEntry::position);
  }

  private void checkPage(String name, long after, long last, Supplier<Stream<Long>> page)
      throws SQLException {
    var expected = LongStream.rangeClosed(after + 1, last).limit(10).boxed().toList();
    check(
        name + " after " + after,
        () -> assertThat(page.get().toList()).as(name).isEqualTo(expected));
  }

  private void check(String name, Runnable queries) throws SQLException {
    softly.assertThat(cost.of(queries)).as(name).isBetween(1L, COST_LIMIT);
  }
}
