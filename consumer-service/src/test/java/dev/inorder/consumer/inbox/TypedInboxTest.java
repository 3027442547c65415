package dev.inorder.consumer.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.consumer.SqlStores;
import dev.inorder.consumer.apply.Applier;
import dev.inorder.consumer.apply.ApplyEvent;
import dev.inorder.consumer.apply.ApplyLoop;
import dev.inorder.consumer.apply.SqlApplier;
import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.inbox.Inbox.InboxLimits;
import dev.inorder.consumer.model.ApplyRun;
import dev.inorder.consumer.model.InboxEntry;
import dev.inorder.consumer.model.ReceiveOutcome;
import dev.inorder.consumer.model.ReceiveOutcome.Duplicate;
import dev.inorder.consumer.model.ReceiveOutcome.IdConflict;
import dev.inorder.consumer.model.ReceiveOutcome.SequenceConflict;
import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.Kind;
import dev.inorder.fixtures.Engine;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.storage.Database;
import dev.inorder.storage.service.Archive;
import dev.inorder.types.FlowType;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Archiving, paging and byte budgets of typed flows. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class TypedInboxTest {
  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2030-01-01T00:00:00Z"));
  private static final FlowId FLOW = new FlowId("订单/\"7\" 😀");
  private static final String EXACT = "{\"n\":12345678901234567890.50,\"s\":\"a\\u0000😀\"}";

  /** 17 of these exceed a byte budget. */
  private static final String LARGE = "{\"s\":\"%s\"}".formatted("é".repeat(125_000));

  /** Stays in a state named like the final state of the built-in flow. */
  private static final FlowType TYPE =
      FlowType.parse(
          """
          type: log
          initial: released
          states: { released: { on: { line: released } } }
          projection: merge
          """
              .getBytes(UTF_8));

  private final Database database;
  private final Inbox inbox;
  private final Applier applier;
  private final List<ApplyEvent.Round> rounds = new CopyOnWriteArrayList<>();

  TypedInboxTest(Engine engine, @TempDir Path folder) {
    database = new SqlStores(engine, folder).database();
    inbox = SqlStores.inbox(database, InboxLimits.DEFAULT, CLOCK);
    applier = new SqlApplier(database, CLOCK, rounds::add);
    new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.OMIT, CLOCK, ignored -> {}).register(TYPE);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void onlyOldAppliedEventsAreArchivedAndPagesKeepArrivalOrder() {
    var arrived = events(FLOW, 40, EXACT).reversed();
    receive(arrived);
    applier.apply(FLOW, 30);
    var before = page(0, 100);
    assertThat(before).extracting(stored -> stored.intact().orElseThrow()).isEqualTo(arrived);
    assertThat(archive(0)).isZero();
    assertThat(archive(1)).as("all applied events but the newest row").isEqualTo(29);
    for (int after = 0; after < 40; after += 4) {
      assertThat(page(after, 4)).isEqualTo(before.subList(after, after + 4));
    }
    assertThat(applier.apply(FLOW, 30).applied()).isEqualTo(10);
  }

  @Test
  void archivedEventsAreStillDuplicatesOrConflicts() {
    var small = event("small", FLOW, 1, EXACT);
    var large = event("large", FLOW, 2, LARGE);
    receive(List.of(small, large, event("newest", new FlowId("B"), 1, "{}")));
    applier.apply(FLOW, 9);
    assertThat(archive(1)).isEqualTo(2);
    assertThat(
            receive(
                List.of(
                    small,
                    large,
                    event("large", FLOW, 2, "{}"),
                    event("small", new FlowId("C"), 1, EXACT),
                    event("other", FLOW, 1, EXACT))))
        .hasExactlyElementsOfTypes(
            Duplicate.class,
            Duplicate.class,
            IdConflict.class,
            IdConflict.class,
            SequenceConflict.class);
  }

  @Test
  void flowsLeftOutOfAFullRoundGoFirstInTheNext() {
    var flows = Stream.of("A", "B", "C", "D", "E").map(FlowId::new).toList();
    flows.forEach(flow -> receive(events(flow, 6, LARGE)));
    try (var ignored = ApplyLoop.start(applier, inbox, CLOCK, _ -> {})) {
      await().until(() -> rounds.size() == 3);
    }
    assertThat(rounds)
        .map(round -> round.runs().stream().map(ApplyRun::applied).toList())
        .containsExactly(List.of(5, 5, 5, 5), List.of(5, 1, 1, 1, 1), List.of(1));
  }

  @Test
  void mergedDataCountsTowardsARound() {
    var flows = IntStream.range(0, 20).mapToObj(i -> new FlowId("F" + i + "-")).toList();
    for (var flow : flows) {
      receive(List.of(event(flow + "1", flow, 1, LARGE), event(flow + "2", flow, 2, "{}")));
      applier.apply(flow, 1);
    }
    assertThat(applier.apply(flows, 9)).hasSize(17);
  }

  private List<ReceiveOutcome> receive(List<Event> events) {
    return inbox.receive(events, Map.of(), Provenance.UNKNOWN);
  }

  private List<InboxEntry> page(long after, int limit) {
    return inbox.list(new InboxEntry.Filter(Optional.of(FLOW), Optional.empty()), after, limit);
  }

  /** One archiving transaction, for events older than the clock plus some seconds. */
  private int archive(int seconds) {
    var window = new Archive.Window(0, Long.MAX_VALUE, CLOCK.instant().plusSeconds(seconds));
    return database.write(tx -> SqlInboxArchive.ARCHIVE.move(tx, window));
  }

  private static List<Event> events(FlowId flow, int count, String payload) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(seq -> event(flow.value() + seq, flow, seq, payload))
        .toList();
  }

  private static Event event(String id, FlowId flow, long seq, String payload) {
    return new Event(new EventId(id), flow, seq, new Kind("log.line"), 1, Data.of(payload));
  }
}
