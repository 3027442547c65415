package dev.inorder.consumer.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inorder.consumer.continuity.Provenance;
import dev.inorder.consumer.model.EventContext;
import dev.inorder.event.Base;
import dev.inorder.event.Event;
import dev.inorder.event.FlowId;
import dev.inorder.event.History;
import dev.inorder.event.Signature;
import dev.inorder.fixtures.Engine;
import dev.inorder.types.FlowType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A reader with the fast path stores the same rows as one that has only the general path. */
@Tag("proof")
class FastPageTest extends BothPagePaths {
  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void randomPagesLeaveTheSameRowsInEveryTable(Engine engine) throws IOException {
    open(engine);
    var random = new Random(60);
    List<Feed.Entry> sent = new ArrayList<>();
    int fast = 0;
    for (int page = 0; page < 150; page++) {
      List<Feed.Entry> entries = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        // Flows come and go, because a broken one stays off the fast path.
        int number = page / 3 + random.nextInt(4);
        var flow = "f" + number;
        var kind =
            number % 2 == 0 ? "log.line" : last.containsKey(flow) ? "door.passed" : "door.opened";
        switch (random.nextInt(60)) {
          case 0 -> next(flow, kind);
          case 1 -> entries.add(next(flow, "door.unknown"));
          case 2 -> entries.add(voided(next(flow, kind)));
          case 3 -> postAhead(next(flow, kind), entries);
          case 4, 5 ->
              sent.stream().skip(random.nextInt(sent.size() + 1)).limit(1).forEach(entries::add);
          default -> entries.add(next(flow, kind));
        }
      }
      sent.addAll(entries);
      fast += keep(entries.toArray(Feed.Entry[]::new)) ? 1 : 0;
      if (page % 10 == 9) {
        assertSameTables();
      }
    }

    assertThat(fast).isBetween(50, 130);
    assertThat(fast().column("SELECT seq FROM subscription_event")).hasSizeGreaterThan(200);
    assertThat(
            fast()
                .column(
                    "SELECT queued.seq FROM subscription_event AS queued JOIN effect USING (position) WHERE (effect.flow_id, effect.seq) <> (queued.flow_id, queued.seq)"))
        .isEmpty();
  }

  static Stream<Arguments> obstacles() {
    var changes =
        List.of(
            "UPDATE projection SET state = 'shut'",
            "UPDATE projection SET last_seq = 1",
            "UPDATE projection SET amount = 7",
            "UPDATE projection SET history = 'sha256:0'",
            "DELETE FROM projection WHERE flow_id = 'A'",
            "INSERT INTO projection (flow_id, last_seq, state, held, amount, type) VALUES ('B', 1, 'open', 0, 0, 'door')",
            "UPDATE projection_data SET data = '{\"other\":1}'",
            "DELETE FROM projection_data",
            "INSERT INTO parked VALUES ('A', 3, NULL, 'damaged', 0, 0, 0)",
            "INSERT INTO stall (flow_id, seq, since) VALUES ('B', 1, '2026-01-01T00:00:00Z')",
            "INSERT INTO typed_archive (position, event_id, flow_id, seq, body) VALUES (99, 'B-1', 'C', 1, '{}')",
            "UPDATE inbox SET event_id = 'B-1' WHERE event_id = 'A-1'");
    return Engine.all().stream()
        .flatMap(engine -> changes.stream().map(sql -> Arguments.of(engine, sql)));
  }

  @ParameterizedTest
  @MethodSource("obstacles")
  void rowThatTheReaderDoesNotExpectFailsTheGuard(Engine engine, String change) throws IOException {
    assertGuardFails(engine, reader -> reader.change(change));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void waitingEventFailsTheGuard(Engine engine) throws IOException {
    var later = entry("B-2", "B", 2, "door.passed", History.UNKNOWN).event().orElseThrow();

    assertGuardFails(
        engine, reader -> reader.inbox.receive(List.of(later), Map.of(), Provenance.UNKNOWN));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void changedFlowTypeFailsTheGuard(Engine engine) throws IOException {
    assertGuardFails(
        engine,
        reader ->
            reader.register(PageReader.DOOR.replace("\"passed\"", "\"hit\":\"open\",\"passed\"")));
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void pageOfACursorThatHasMovedIsNotStored(Engine engine) throws IOException {
    open(engine);
    assertThat(keep(next("A", "log.line"))).isTrue();
    var state = fast().state();
    fast().change("UPDATE upstream SET version = version + 1");
    var before = fast().tables();

    assertThat(fast().keep(state, List.of(next("A", "log.line")))).isEmpty();
    assertThat(fast().tables()).isEqualTo(before);
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void otherHistoryAndRepeatedIdTakeTheGeneralPath(Engine engine) throws IOException {
    open(engine);

    assertThat(keep(entry("x", "A", 1, "log.line", new History("sha256:0")))).isFalse();
    assertThat(
            keep(
                entry("y", "B", 1, "log.line", History.UNKNOWN),
                entry("y", "C", 1, "log.line", History.UNKNOWN)))
        .isFalse();
    assertThat(fast().column("SELECT reason FROM parked ORDER BY flow_id"))
        .containsExactly("diverged", "id_conflict");
    assertSameTables();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void eventThatIsNotSimplyTheNextTakesTheGeneralPath(Engine engine) throws IOException {
    open(engine);
    var base =
        new Base(new FlowId("D"), Optional.of("log"), 1, FlowType.START, History.UNKNOWN, false);

    assertThat(keep(next("A", "log.line"))).isTrue();
    assertThat(keep(entry("A-3", "A", 3, "log.line", History.UNKNOWN))).isFalse();
    assertThat(keep(voided(next("B", "log.line")))).isFalse();
    assertThat(keep(plain(next("C", "log.line").event().orElseThrow(), true))).isFalse();
    assertThat(keep(plain(base.event(), false))).isFalse();
    assertSameTables();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void eventOfAFlowInAnUnknownStateOrFromANewSourceTakesTheGeneralPath(Engine engine)
      throws IOException {
    open(engine);
    assertThat(keep(next("A", "log.line"))).isTrue();

    changeAndForget("UPDATE projection SET state = '(unknown)'");
    assertThat(keep(next("A", "log.line"))).isFalse();
    changeAndForget("UPDATE source SET source = NULL");
    assertThat(keep(next("B", "log.line"))).isFalse();
    assertSameTables();
  }

  @ParameterizedTest
  @MethodSource("dev.inorder.fixtures.Engine#all")
  void mergedDataOfSeveralMegabytesTakesTheGeneralPath(Engine engine) throws IOException {
    open(engine);
    var flows = List.of("A", "B", "C", "D", "E", "F");
    flows.forEach(flow -> keep(next(flow, "door.opened")));

    changeAndForget(
        "UPDATE projection_data SET data = '{\"a\":\"%s\"}'".formatted("x".repeat(900_000)));

    assertThat(
            keep(flows.stream().map(flow -> next(flow, "door.passed")).toArray(Feed.Entry[]::new)))
        .isFalse();
    assertThat(keep(next("A", "door.passed"))).isTrue();
  }

  /** A new version makes the readers read the tables again, so that no guard fails in SQL. */
  private void changeAndForget(String sql) {
    for (var reader : readers) {
      reader.change(sql);
      reader.change("UPDATE upstream SET version = version + 1");
      reader.state();
    }
  }

  /** The event reaches the inbox by another way before the page does. */
  private void postAhead(Feed.Entry entry, List<Feed.Entry> page) {
    var event = entry.event().orElseThrow();
    readers.forEach(reader -> reader.inbox.receive(List.of(event), Map.of(), Provenance.UNKNOWN));
    page.add(entry);
  }

  private static Feed.Entry plain(Event event, boolean isOnlyIfStored) {
    return new Feed.Entry(
        event.flowId(),
        event.seq(),
        Optional.of(event),
        Optional.empty(),
        History.UNKNOWN,
        EventContext.UNKNOWN,
        Optional.empty(),
        isOnlyIfStored);
  }

  private static Feed.Entry voided(Feed.Entry entry) {
    return new Feed.Entry(
        entry.flow(),
        entry.seq(),
        entry.event(),
        Optional.of(new Signature("ann", "a test")),
        entry.history(),
        entry.context(),
        Optional.empty(),
        false);
  }
}
