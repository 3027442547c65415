package dev.inorder.consumer.progress;

import static dev.inorder.consumer.Samples.event;
import static dev.inorder.consumer.Samples.history;
import static dev.inorder.consumer.Samples.step;
import static dev.inorder.consumer.Samples.stepOfSchema2;
import static dev.inorder.consumer.Samples.steps;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inorder.consumer.ConsumerSettings.ApplyMode;
import dev.inorder.consumer.HandClock;
import dev.inorder.consumer.Reply;
import dev.inorder.consumer.RunningConsumer;
import dev.inorder.event.Payload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** GET /progress: whoever follows hears of every change, and waits where there is none. */
@Timeout(60)
@Tag("proof")
class FollowingTest {
  private static final HandClock CLOCK = new HandClock("2026-12-01T04:22:17.412125885Z");

  /** Longer than a test may take: who is answered was let go. */
  private static final String WAITING = "&wait_ms=30000";

  @TempDir Path folder;

  @Test
  void itTellsWhatIsAppliedAndWhatStandsStill() {
    try (var consumer = RunningConsumer.at(CLOCK, folder, ApplyMode.MANUAL)) {
      consumer.given(steps("A"));
      consumer.given(step("B", 1), step("B", 3), stepOfSchema2("C", 1));
      consumer.post("/apply");
      var answer = consumer.get("/progress");
      var next = next(answer);
      assertThat(answer)
          .isEqualTo(
              Reply.json(
                  200,
                  """
                  {"applied":[{"flow_id":"A","seq":3,"history":"%s"},
                              {"flow_id":"B","seq":1,"history":"%s"}],
                   "stalls":[{"flow_id":"B","seq":2,"progress":"gap","since":"2026-12-01T04:22:17.412Z"},
                             {"flow_id":"C","seq":1,"progress":"blocked","event_id":"C1",
                              "reason":"unsupported_schema","since":"2026-12-01T04:22:17.412Z"}],
                   "capabilities":["typed_events","deletion"],"next":"%s","from_start":false}
                  """
                      .formatted(
                          history(steps("A")).text(),
                          history(List.of(step("B", 1))).text(),
                          next)));
      assertThat(consumer.get("/progress?after=" + next)).isEqualTo(nothing(next));
    }
  }

  @Test
  void aPollThatWaitsIsLetGoByAnApplyInEitherMode() throws Exception {
    for (var apply : ApplyMode.values()) {
      try (var consumer = RunningConsumer.start(folder.resolve(apply + ""), apply, Set.of(1))) {
        var position = next(consumer.get("/progress"));
        for (var step : steps("A")) {
          var waiting = consumer.getting("/progress?after=" + position + WAITING);
          consumer.given(step);
          consumer.post("/apply");
          var answer = waiting.get();
          assertThat(answer.items("applied", "seq")).containsExactly(step.seq() + "");
          position = next(answer);
        }
      }
    }
  }

  @Test
  void aPollThatWaitsIsLetGoByAFlowThatComesToStandStill() throws Exception {
    try (var consumer = RunningConsumer.auto(folder)) {
      var position = next(consumer.get("/progress"));
      var waiting = consumer.getting("/progress?after=" + position + WAITING);
      consumer.given(step("A", 2));
      assertThat(waiting.get().items("stalls", "progress")).containsExactly("gap");
    }
  }

  @Test
  void aPollThatWaitsIsLetGoByTheEndOfItsTime() {
    try (var consumer = RunningConsumer.auto(folder)) {
      var position = next(consumer.get("/progress"));
      assertThat(consumer.get("/progress?wait_ms=20&after=" + position))
          .isEqualTo(nothing(position));
    }
  }

  /** Whether the stop finds the poll waiting or on its way, it does not wait for it. */
  @Test
  void aPollThatWaitsIsLetGoByAStop() throws Exception {
    try (var consumer = RunningConsumer.auto(folder)) {
      var position = next(consumer.get("/progress"));
      var waiting =
          IntStream.range(0, 20)
              .mapToObj(ignored -> consumer.getting("/progress?after=" + position + WAITING))
              .toList();
      consumer.get("/health/live");
      long start = System.nanoTime();
      consumer.stop();
      // A stop that waited for the polls would give up after ten seconds.
      assertThat(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start)).isLessThan(10);
      await().untilAsserted(() -> assertThat(waiting).allMatch(poll -> poll.isDone()));
    }
  }

  @Test
  void aPositionIsGoodAfterARestart() {
    var position = "";
    try (var consumer = RunningConsumer.manual(folder)) {
      consumer.given(step("A", 1), step("A", 3));
      consumer.post("/apply");
      position = next(consumer.get("/progress"));
    }
    try (var consumer = RunningConsumer.auto(folder)) {
      assertThat(consumer.get("/progress?after=" + position)).isEqualTo(nothing(position));
    }
  }

  @Test
  void anotherDatabaseIsAnsweredFromTheStart() {
    var position = "";
    try (var consumer = RunningConsumer.manual(folder.resolve("one"))) {
      applyAll(consumer, "A");
      position = next(consumer.get("/progress"));
    }
    try (var consumer = RunningConsumer.manual(folder.resolve("other"))) {
      assertFromStart(consumer, position);
      applyAll(consumer, "A");
      assertFromStart(consumer, position, "A");
    }
  }

  @Test
  void aDatabaseThatWasRestoredIsAnsweredFromTheStartHoweverFarItIsByThen() throws Exception {
    var file = folder.resolve("consumer.db");
    var backup = folder.resolve("backup.db");
    try (var consumer = RunningConsumer.manual(folder)) {
      applyAll(consumer, "A");
    }
    Files.copy(file, backup);
    var position = "";
    try (var consumer = RunningConsumer.manual(folder)) {
      applyAll(consumer, "B");
      position = next(consumer.get("/progress"));
    }
    restore(backup, file);
    try (var consumer = RunningConsumer.manual(folder)) {
      assertFromStart(consumer, position, "A");
      applyAll(consumer, "C");
      applyAll(consumer, "D");
      assertFromStart(consumer, position, "A", "C", "D");
    }
  }

  @Test
  void nothingIsMissedWhileManyFlowsAreAppliedAndAReaderPages() throws Exception {
    int flows = 300;
    try (var consumer = RunningConsumer.auto(folder);
        var clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < flows; i++) {
        var flow = "f" + i;
        var _ =
            clients.submit(() -> {
              consumer.receive(step(flow, 3));
              consumer.receiveBatch(step(flow, 1).body(), step(flow, 2).body());
              return consumer.receive(event(flow, 5, "reserved", 1, Payload.of("amount", 1)));
            });
      }
      var followed = new Followed();
      while (!followed.isAt(flows, 3, 4)) {
        followed.add(consumer.get("/progress?limit=7&after=" + followed.position + WAITING));
      }
      assertThat(followed.applied)
          .isEqualTo(rows(consumer, "SELECT flow_id, max(seq) FROM effect GROUP BY flow_id"));
      assertThat(followed.stalled).isEqualTo(rows(consumer, "SELECT flow_id, seq FROM stall"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "limit=0, limit",
    "limit=501, limit",
    "limit=, limit",
    "limit=1.0, limit",
    "wait_ms=-1, wait_ms",
    "wait_ms=30001, wait_ms",
    "wait_ms=99999999999, wait_ms",
    "cursor=x, cursor",
    "after=&after=, after"
  })
  void whatHasNoMeaningIsRefused(String query, String name) {
    try (var consumer = RunningConsumer.manual(folder)) {
      assertThat(consumer.get("/progress?" + query))
          .isEqualTo(Reply.problemAt(400, "invalid_request", "/" + name));
    }
  }

  /** What a reader knows that does what the protocol says. */
  private static final class Followed {
    final Map<String, String> applied = new TreeMap<>();
    final Map<String, String> stalled = new TreeMap<>();
    String position = "";

    void add(Reply answer) {
      answer.body().path("applied").forEach(flow -> put(applied, flow));
      answer.body().path("stalls").forEach(flow -> put(stalled, flow));
      position = next(answer);
    }

    boolean isAt(int flows, int applied, int stalled) {
      return this.applied.size() == flows
          && this.applied.values().stream().allMatch((applied + "")::equals)
          && this.stalled.size() == flows
          && this.stalled.values().stream().allMatch((stalled + "")::equals);
    }

    private static void put(Map<String, String> flows, JsonNode flow) {
      flows.put(flow.path("flow_id").asText(), flow.path("seq").asText());
    }
  }

  private static Map<String, String> rows(RunningConsumer consumer, String sql) {
    Map<String, String> rows = new TreeMap<>();
    for (var row : consumer.tables().rows(sql)) {
      var columns = List.of(row.split("\\|"));
      rows.put(columns.getFirst(), columns.getLast());
    }
    return rows;
  }

  private static void restore(Path backup, Path file) throws IOException {
    for (var suffix : List.of("", "-wal", "-shm")) {
      Files.deleteIfExists(Path.of(file + suffix));
    }
    Files.copy(backup, file);
  }

  private static void applyAll(RunningConsumer consumer, String flow) {
    consumer.given(steps(flow));
    consumer.post("/apply");
  }

  private static void assertFromStart(RunningConsumer consumer, String position, String... flows) {
    var answer = consumer.get("/progress?after=" + position + WAITING);
    assertThat(answer.body().path("from_start").asBoolean()).isTrue();
    assertThat(answer.items("applied", "flow_id")).containsExactly(flows);
    assertThat(consumer.get("/progress?after=" + next(answer))).isEqualTo(nothing(next(answer)));
  }

  private static Reply nothing(String position) {
    return Reply.json(
        200,
        "{\"applied\":[],\"stalls\":[],\"capabilities\":[\"typed_events\",\"deletion\"],\"next\":\"%s\",\"from_start\":false}"
            .formatted(position));
  }

  private static String next(Reply answer) {
    assertThat(answer.status()).isEqualTo(200);
    return answer.body().path("next").asText();
  }
}
