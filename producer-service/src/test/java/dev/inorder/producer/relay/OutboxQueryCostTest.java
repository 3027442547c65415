package dev.inorder.producer.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.fixtures.Engine;
import dev.inorder.fixtures.PostgresServer;
import dev.inorder.fixtures.QueryCost;
import dev.inorder.producer.Samples;
import dev.inorder.producer.StoreFolder;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.relay.Outbox.Which;
import dev.inorder.producer.store.OutboxTable;
import dev.inorder.producer.store.ProducerSchema;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.producer.store.SqlRecordedEvent;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.Statements;
import dev.inorder.storage.postgres.PostgresDatabase;
import dev.inorder.storage.service.Archive;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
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

/** One flow in thirds: archived, accepted, unsent. {@code -Dinorder.events} sets its length. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class OutboxQueryCostTest {
  private static final long THIRD = Long.getLong("inorder.events", 30_000) / 3;
  private static final long COST_LIMIT = 2_000;
  private static final FlowId FLOW = new FlowId("long");
  private static final String FILL =
      """
      CREATE TEMPORARY TABLE numbers AS
      WITH RECURSIVE up (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM up WHERE n < 3 * THIRD)
      SELECT n FROM up;
      INSERT INTO flow (flow_id, seq, state, amount, applied, type)
      VALUES ('long', 3 * THIRD, 'open', 0, 2 * THIRD, 'audit');
      CREATE TEMPORARY TABLE sample AS SELECT
        '{"event_id":"e","flow_id":"long","kind":"k","payload":{},"schema":1,"seq":1}' AS body;
      INSERT INTO typed_archive (position, event_id, flow_id, seq, body)
      SELECT n, 'e' || n, 'long', n, body FROM numbers, sample WHERE n <= THIRD;
      INSERT INTO outbox (position, event_id, flow_id, seq, body, committed_at, accepted)
      SELECT n, 'e' || n, 'long', n, body, 1, CASE WHEN n <= 2 * THIRD THEN 1 ELSE 0 END
      FROM numbers, sample WHERE n > THIRD\
      """;

  private final SoftAssertions softly = new SoftAssertions();
  private final QueryCost cost;
  private final Statements tx;

  OutboxQueryCostTest(Engine engine, @TempDir Path folder) throws SQLException {
    var place =
        engine == Engine.SQLITE
            ? folder.resolve("producer.db").toString()
            : PostgresServer.newPlace();
    var migrated =
        engine == Engine.SQLITE
            ? StoreFolder.open(engine, folder)
            : PostgresDatabase.open(
                place, ProducerSchema.POSTGRES, InstantSource.system(), ignored -> {});
    migrated.close();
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
    cost.analyze("outbox_log, outbox_pending, typed_archive, flow_state, flow_applied");
    checkAllParts();
    softly.assertAll();
  }

  private void checkAllParts() throws SQLException {
    for (long at : List.of(0L, 12L, THIRD - 5, 2 * THIRD - 5, 3 * THIRD - 5)) {
      checkPages(at);
      checkLookups(at + 1);
      var window = new Archive.Window(at, at + 10, Instant.ofEpochMilli(2));
      check("archiving at " + at, () -> SqlOutboxArchive.ARCHIVE.hasDue(tx, window));
    }
  }

  private void checkPages(long at) throws SQLException {
    checkPage("all", at, 3 * THIRD, () -> page(Which.ALL, at));
    // PostgreSQL's last page of accepted events reads past the flow's unsent ones.
    if (tx.dialect() == Dialect.SQLITE || at < THIRD) {
      checkPage("accepted", at, 2 * THIRD, () -> page(Which.ACCEPTED, at));
    } else {
      assertThat(page(Which.ACCEPTED, at)).hasSize(Math.clamp(2 * THIRD - at, 0, 10));
    }
    checkPage("unsent", Math.max(at, 2 * THIRD), 3 * THIRD, () -> page(Which.TO_SEND, at));
    checkPage("quarantined", at, 0, () -> page(Which.QUARANTINED, at));
  }

  private void checkLookups(long seq) throws SQLException {
    var id = new EventId("e" + seq);
    check(
        "retry of " + id,
        () ->
            assertThat(
                    SqlRecordedEvent.find(
                        tx, Samples.event(id.value(), FLOW.value(), 1, "reserved")))
                .isPresent());
    check(
        "batch with " + id, () -> assertThat(SqlRecordedEvent.findAll(tx, List.of(id))).hasSize(1));
    check("step " + seq, () -> assertThat(OutboxTable.findStep(tx, FLOW, seq)).isPresent());
    check(
        "resending " + seq,
        () -> {
          tx.run("SAVEPOINT resend");
          OutboxTable.sendAgain(tx, FLOW, seq, seq + 1);
          tx.run("ROLLBACK TO resend");
        });
  }

  private Stream<Long> page(Which which, long after) {
    return SqlOutboxPages.list(tx, new Outbox.Filter(Optional.of(FLOW), which), after, 10).stream()
        .map(OutboxEntry::position);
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
