package dev.inorder.producer.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inorder.event.Data;
import dev.inorder.event.Event;
import dev.inorder.event.EventId;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Kind;
import dev.inorder.event.Mark;
import dev.inorder.event.Signature;
import dev.inorder.fixtures.Engine;
import dev.inorder.flowtypes.SqlFlowTypes;
import dev.inorder.flowtypes.retention.Hold;
import dev.inorder.flowtypes.retention.StoredStep;
import dev.inorder.kit.database.DatabaseEvent;
import dev.inorder.producer.StoreFolder;
import dev.inorder.producer.append.Flows;
import dev.inorder.producer.continuity.EpochStore;
import dev.inorder.producer.model.Advance;
import dev.inorder.producer.model.AdvanceOutcome.Committed;
import dev.inorder.producer.model.AdvanceOutcome.Conflict;
import dev.inorder.producer.model.AdvanceOutcome.Existing;
import dev.inorder.producer.model.ConsumerChanges;
import dev.inorder.producer.model.OutboxEntry;
import dev.inorder.producer.model.Receipt;
import dev.inorder.producer.retention.SqlOutboxHolds;
import dev.inorder.producer.retention.SqlOutboxLedger;
import dev.inorder.producer.store.SqlOutboxArchive;
import dev.inorder.storage.Database;
import dev.inorder.storage.Dialect;
import dev.inorder.storage.service.Archive;
import dev.inorder.storage.service.Archiving;
import dev.inorder.types.FlowType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Archiving, paging and refilling of typed flows. */
@ParameterizedClass
@MethodSource("dev.inorder.fixtures.Engine#all")
@Tag("proof")
class TypedOutboxTest {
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
  private final Outbox outbox;
  private final Flows flows;

  TypedOutboxTest(Engine engine, @TempDir Path folder) {
    database = StoreFolder.open(engine, folder);
    outbox = new SqlOutbox(database);
    flows = StoreFolder.flows(database, CLOCK);
    new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.REFUSE, CLOCK, ignored -> {})
        .register(TYPE);
  }

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void onlyTheOldAppliedPrefixIsArchivedAndReadsAsBefore() {
    deliver(events(FLOW, 30, EXACT), 20);
    var before = page(0);
    assertThat(archive(0)).isZero();
    assertThat(archive(1)).isEqualTo(20);
    assertThat(page(0)).hasSize(30).isEqualTo(before);
    assertThat(page(18)).isEqualTo(before.subList(18, 30));
    assertThat(new EpochStore(database).holds(new Mark(1, 2, before.get(1).eventId()))).isTrue();
  }

  @Test
  void archivedEventsAreRecognisedWithoutExpectedSeq() {
    deliver(events(FLOW, 3, EXACT), 3);
    assertThat(archive(1)).isEqualTo(2);
    var id = FLOW.value() + 2;
    assertThat(flows.advance(append(event(id, FLOW, 1, EXACT)))).isInstanceOf(Existing.class);
    assertThat(flows.advance(append(event(id, FLOW, 1, "{}")))).isInstanceOf(Conflict.class);
    assertThat(flows.advance(append(event(id, new FlowId("B"), 1, EXACT))))
        .isInstanceOf(Conflict.class);
  }

  @Test
  void aRedeliveredEventDoesNotHoldBackItsFlow() {
    var events = events(FLOW, 5, EXACT);
    deliver(events, 5);
    outbox.redeliver(events.get(1).eventId(), new Signature("ann", "test"), CLOCK.instant());
    accept(events);
    assertThat(archive(1)).isEqualTo(3);
    assertThat(page(0)).extracting(OutboxEntry::seq).containsExactly(1L, 2L, 3L, 4L, 5L);
  }

  @Test
  void aCursorFromAnotherFlowStillMeansItsPosition() {
    deliver(events(new FlowId("B"), 5, "{}"), 5);
    deliver(events(FLOW, 3, "{}"), 3);
    assertThat(page(5)).hasSize(3);
  }

  @Test
  void largeEventsAreArchivedPagedAndRefilledWithinTheByteBudget() {
    var events = events(FLOW, 20, LARGE);
    deliver(events, 20);
    List<DatabaseEvent> moves = new CopyOnWriteArrayList<>();
    var later = InstantSource.offset(CLOCK, Duration.ofDays(2));
    try (var ignored =
        new Archiving(database, SqlOutboxArchive.ARCHIVE, Duration.ofDays(1), later, moves::add)) {
      await().until(() -> moves.size() == 2);
    }
    assertThat(moves)
        .containsExactly(new DatabaseEvent.Archived(17), new DatabaseEvent.Archived(2));
    assertThat(page(0)).hasSize(17);
    assertThat(refill()).containsExactly(17, 3);
    assertThat(page(0))
        .extracting(OutboxEntry::digest)
        .isEqualTo(events.stream().limit(17).map(Event::digest).toList());
    assertThat(outbox.countToSend()).isEqualTo(20);
    assertThat(archive(1)).isZero();
  }

  @Test
  void aRefillPausesInsideALongFlowAndReachesTheNextFlow() {
    deliver(events(new FlowId("A"), 5_010, "{}"), 5_010);
    deliver(events(FLOW, 2, EXACT), 2);
    assertThat(archive(1)).isEqualTo(5_011);
    assertThat(refill()).containsExactly(5_000, 12);
  }

  @Test
  void consumerThatWasAheadIsComparedOnceItsLastSeqIsAccepted() {
    List<FlowId> diverged = new ArrayList<>();
    for (var flow : List.of(new FlowId("recommitted"), FLOW)) {
      var lost = events(flow, 2, "{}");
      reportApplied(flow, 2, History.START.then(lost.getFirst()).then(lost.getLast()));
      for (var event : flow.equals(FLOW) ? events(flow, 2, EXACT) : lost) {
        flows.advance(List.of(append(event)), 1);
        accept(List.of(event));
        assertThat(holdOfFirstEvent(flow)).contains(Hold.By.RELAY);
        new ProgressStore(database).compareReached(CLOCK.instant(), diverged::addAll);
      }
    }

    assertThat(holdOfFirstEvent(new FlowId("recommitted"))).isEmpty();
    assertThat(holdOfFirstEvent(FLOW)).contains(Hold.By.DIVERGED);

    assertThat(diverged).containsExactly(FLOW);
    assertThat(flowsIn("diverged")).containsExactly(FLOW.value());
    assertThat(flowsIn("ahead WHERE history IS NULL")).hasSize(2);
  }

  private Optional<Hold.By> holdOfFirstEvent(FlowId flow) {
    var ledger =
        new SqlOutboxLedger(
            database, CLOCK, new SqlOutboxHolds(SqlOutboxHolds.Relay.PAIRED, false));
    var numbered = new StoredStep(1, 1, 1, flow, 1, CLOCK.instant(), 0);
    var prefixes = database.read(view -> ledger.prefixes(view, List.of(flow)));
    return Objects.requireNonNull(prefixes.get(flow)).hold().apply(numbered).map(Hold::by);
  }

  private List<String> flowsIn(String rows) {
    return database.read(view -> view.list("SELECT flow_id FROM " + rows, row -> row.text(1)));
  }

  @Test
  void divergenceIsDetectedAtAnEventThatCameBackFromTheArchive() {
    deliver(events(FLOW, 3, EXACT), 3);
    assertThat(archive(1)).isEqualTo(2);
    assertThat(refill()).containsExactly(3);
    var other =
        new ConsumerChanges.AppliedPrefix(1, History.START.then(event("other", FLOW, 1, "{}")));
    var kept =
        report(
            new ConsumerChanges(
                Map.of(FLOW, other),
                Map.of(),
                false,
                "next",
                false,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty()));
    assertThat(kept.diverged()).containsExactly(FLOW);
  }

  /** Reports an emptied consumer and returns how many events each transaction resent. */
  private List<Integer> refill() {
    var kept =
        report(
            new ConsumerChanges(
                Map.of(),
                Map.of(),
                false,
                "new",
                true,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty()));
    List<Integer> resent = new ArrayList<>(List.of(kept.lostEvents()));
    while (kept.position().isRefilling()) {
      kept = report(ConsumerChanges.none("new"));
      resent.add(kept.lostEvents());
    }
    return resent;
  }

  private void deliver(List<Event> events, long applied) {
    assertThat(flows.advance(events.stream().map(TypedOutboxTest::append).toList(), events.size()))
        .hasOnlyElementsOfType(Committed.class);
    accept(events);
    reportApplied(events.getFirst().flowId(), applied, History.UNKNOWN);
  }

  private void reportApplied(FlowId flow, long seq, History history) {
    var progress = Map.of(flow, new ConsumerChanges.AppliedPrefix(seq, history));
    report(
        new ConsumerChanges(
            progress,
            Map.of(),
            false,
            "old",
            false,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty()));
  }

  private void accept(List<Event> events) {
    var receipts =
        events.stream()
            .<Receipt>map(event -> new Receipt.Delivered(event.eventId(), event.digest()));
    outbox.keep(receipts.toList(), CLOCK.instant());
  }

  private ProgressStore.StoredProgress report(ConsumerChanges changes) {
    var ledger = new ProgressStore(database);
    return ledger.keep(ledger.position().text(), changes, CLOCK.instant());
  }

  private List<OutboxEntry> page(long after) {
    return outbox.list(new Outbox.Filter(Optional.of(FLOW), Outbox.Which.ALL), after, 100);
  }

  private static Advance append(Event event) {
    return new Advance(event, Advance.Placement.END, TYPE, 0, Optional.empty());
  }

  /** One archiving transaction, for events older than the clock plus some seconds. */
  private int archive(int seconds) {
    var window = new Archive.Window(0, Long.MAX_VALUE, CLOCK.instant().plusSeconds(seconds));
    return database.write(tx -> SqlOutboxArchive.ARCHIVE.move(tx, window));
  }

  private static List<Event> events(FlowId flow, int count, String payload) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(seq -> event(flow.value() + seq, flow, seq, payload))
        .toList();
  }

  private static Event event(String id, FlowId flow, long seq, String payload) {
    return new Event(new EventId(id), flow, seq, new Kind("log.line"), 1, Data.of(payload));
  }

  @Test
  void consumerFollowsADefinitionThatLostItsTimeout() {
    var timed =
        FlowType.parse(
            "{type: job, initial: a, states: {a: {on: {ran: a}, after: {1h: ran}}}}"
                .getBytes(UTF_8));
    var untimed =
        FlowType.parse("{type: job, initial: a, states: {a: {on: {ran: a}}}}".getBytes(UTF_8));
    var producer =
        new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.REFUSE, CLOCK, ignored -> {});
    var consumer = new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.OMIT, CLOCK, ignored -> {});
    producer.register(timed);
    database.write(
        tx -> tx.change("INSERT INTO flow_type_event (kind, type) VALUES ('job.ran', 'job')"));

    assertThat(producer.register(untimed).isWritten()).isFalse();
    assertThat(consumer.register(untimed).isWritten()).isTrue();
    assertThat(consumer.find("job").orElseThrow().timeouts()).isEmpty();
  }

  @Test
  void addedPropertyIsCheckedAgainstLargeAndArchivedEvents() {
    var types = new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.REFUSE, CLOCK, ignored -> {});
    var open =
        TYPE.json().replaceFirst("\\{", "{\"events\":{\"line\":{\"1\":{\"properties\":{%s}}}},");
    types.register(FlowType.parse(open.formatted("").getBytes(UTF_8)));
    deliver(events(new FlowId("A"), 12, LARGE), 12);
    deliver(events(FLOW, 1, EXACT), 1);
    deliver(events(new FlowId("B"), 2, "{}"), 0);
    assertThat(archive(1)).isPositive();
    var refused =
        types.register(
            FlowType.parse(open.formatted("\"n\":{\"type\":\"string\"}").getBytes(UTF_8)));
    assertThat(refused.isRefused()).isTrue();
    assertThat(refused.detail()).contains(FLOW.value(), "/payload/n");
    assertThat(
            types
                .register(
                    FlowType.parse(open.formatted("\"n\":{\"type\":\"number\"}").getBytes(UTF_8)))
                .isWritten())
        .isTrue();
  }

  @Test
  void addedPropertyIsCheckedAgainstEventsBeforeAJumpOfThePositions() {
    var types = new SqlFlowTypes(database, SqlFlowTypes.LateSchemas.REFUSE, CLOCK, ignored -> {});
    var open =
        TYPE.json().replaceFirst("\\{", "{\"events\":{\"line\":{\"1\":{\"properties\":{%s}}}},");
    types.register(FlowType.parse(open.formatted("").getBytes(UTF_8)));
    deliver(events(FLOW, 1, EXACT), 0);
    deliver(events(new FlowId("A"), 1, "{}"), 0);
    database.write(tx ->
        tx.dialect() == Dialect.SQLITE
            ? tx.change("UPDATE outbox SET position = 1000000000000 WHERE flow_id = 'A'")
            : tx.one("SELECT setval('outbox_position_seq', 1000000000000)", row -> 1));
    var later = events(new FlowId("B"), 5_000, "{}");
    flows.advance(later.stream().map(TypedOutboxTest::append).toList(), later.size());

    var refused =
        types.register(
            FlowType.parse(open.formatted("\"n\":{\"type\":\"string\"}").getBytes(UTF_8)));

    assertThat(refused.isRefused()).isTrue();
    assertThat(refused.detail()).contains(FLOW.value(), "/payload/n");
  }
}
