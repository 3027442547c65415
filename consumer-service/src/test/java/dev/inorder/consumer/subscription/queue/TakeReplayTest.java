package dev.inorder.consumer.subscription.queue;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Replays beside SQL workers. */
@EnabledIf("dev.inorder.fixtures.PostgresServer#isInstalled")
class TakeReplayTest extends TakeFixture {
  private final Set<Character> held = ConcurrentHashMap.newKeySet();

  @Test
  void replayWaitsForAWorkerAndARemovedKindKeepsWhatWaitsBehindIt() throws SQLException {
    queue("", logged("A", 1), logged("A", 2));
    var holder = worker();
    var other = worker();
    assertThat(take(holder, 1)).containsExactly("A1");
    holder.commit();
    assertThat(take(holder, 1)).containsExactly("A2");

    act("stock/replay", ",'force':true");
    apply(logged("A", 3));
    subscribe("stock", "\"kinds\":[\"order.*\"]");
    apply(logged("A", 4));

    assertThat(take(other, 10)).isEmpty();
    holder.commit();
    awaitStatus("stock", "/to_replay", "");
    queue("", logged("A", 5));
    eventually(() -> assertThat(take(holder, 1)).containsExactly("A1"));
    assertThat(take(other, 10)).isEmpty();
    holder.commit();
    assertThat(take(other, 10)).containsExactly("A2", "A3");
  }

  @Test
  void liveWorkersSeeEachFlowGoOnOrStartOverAndNeverShareIt() throws Exception {
    int rounds = 12;
    Map<Character, Integer> last = new ConcurrentHashMap<>();
    var isDone = new AtomicBoolean();
    try (var pool = Executors.newFixedThreadPool(3)) {
      var workers =
          Stream.of(worker(), worker(), worker())
              .map(worker -> pool.submit(() -> work(worker, last, isDone)))
              .toList();
      try {
        for (int round = 1; round <= rounds; round++) {
          int seq = round;
          apply(
              "ABCDEFGH"
                  .chars()
                  .mapToObj(flow -> logged(Character.toString(flow), seq))
                  .toArray(String[]::new));
          eventually(() ->
              assertThat(act("stock/replay", ",'force':true").path("result").asText())
                  .isEqualTo("replaying"));
        }
        awaitHandled("stock");
      } finally {
        isDone.set(true);
      }
      for (var worker : workers) {
        assertThat(worker.get()).isEmpty();
      }
    }
    assertThat(last.values()).hasSize(8).containsOnly(rounds);
  }

  /** Returns the events that came out of order, or while another worker had their flow. */
  private List<String> work(Connection worker, Map<Character, Integer> last, AtomicBoolean isDone)
      throws SQLException {
    List<String> faults = new ArrayList<>();
    while (!isDone.get()) {
      var events = take(worker, 3);
      events.forEach(event -> {
        int seq = Integer.parseInt(event.substring(1));
        if (!Objects.equals(last.put(event.charAt(0), seq), seq - 1) && seq > 1) {
          faults.add(event);
        }
      });
      var flows = events.stream().map(event -> event.charAt(0)).collect(toSet());
      flows.stream().filter(flow -> !held.add(flow)).forEach(flow -> faults.add("shared " + flow));
      query(worker, "SELECT pg_sleep(0.005)");
      held.removeAll(flows);
      worker.commit();
    }
    return faults;
  }
}
